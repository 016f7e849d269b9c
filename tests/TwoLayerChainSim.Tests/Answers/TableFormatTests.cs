using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Tests.Answers;

public class TableFormatTests
{
    [Theory]
    [InlineData("csv", "=1+1", "'=1+1,0.123456789")]
    [InlineData("md", @"a\|b", @"| a\\\|b | 0.1235 |")]
    [InlineData("md", "<b>[x](y)\n*z*", @"| \<b>[x\](y) \*z\* | 0.1235 |")]
    [InlineData("tex", "2 × 3 ± 5 % & $", @"2 × 3 ± 5 \% \& \$ & 0.1235 \\")]
    [InlineData("tex", "[1]\n\n--set", @"{}[1] -{}-set & 0.1235 \\")]
    [InlineData("tex", @"\input{x}", @"\textbackslash{}input\{x\} & 0.1235 \\")]
    public void A_users_text_stays_text(string extension, string name, string row)
    {
        var table = new ResultTable("answer", "Title", ["Design", "Accuracy"], [[name, (double?)0.123456789]]);

        var file = AnswerTableFiles.ListFormats(table).Single(format => format.Extension == extension);

        Assert.Contains(row, file.Content.Split('\n'));
    }
}
