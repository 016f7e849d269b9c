using TwoLayerChainSim.Answers.Figures.Formats;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>Labels in any script become source that pdflatex compiles.</summary>
public class LatexTextTests
{
    [Theory]
    [InlineData("ε = 1", @"$\varepsilon$ = 1")]
    [InlineData("f ≤ 3", @"f $\leq$ 3")]
    [InlineData("50 % of a_b", @"50 \% of a\_b")]
    [InlineData("Zürich, Łódź", "Zürich, Łódź")]
    [InlineData("Ж", @"\ifdefined\Umathchar Ж\else Zh\fi{}")]
    [InlineData("ę", @"\ifdefined\Umathchar ę\else e\fi{}")]
    [InlineData("北", @"\ifdefined\Umathchar 北\else {[5317]}\fi{}")]
    [InlineData("🚀", @"\ifdefined\Umathchar 🚀\else {[1F680]}\fi{}")]
    public void A_character_that_pdflatex_lacks_is_replaced(string label, string source) =>
        Assert.Equal(source, LatexText.Escape(label));
}
