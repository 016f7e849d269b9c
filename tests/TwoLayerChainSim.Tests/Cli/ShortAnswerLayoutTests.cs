using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>The selection and the layout of the answer that fits one screen.</summary>
public class ShortAnswerLayoutTests
{
    private static readonly ResultTable Table =
        ResultTable.Of<int>("table", "Title", [new("Row", row => $"row-{row}")], [1, 2]);

    [Fact]
    public void The_parts_keep_their_order_and_the_rest_is_counted()
    {
        var answer = new StudyAnswer("The result.", Table) { Explanation = ["An explanation."] }
            .With(Caveat.From(CaveatKind.Reversal, "First.", "Second.", "Third.", "Fourth."))
            .With(new StudyFinding("definition", Importance.Setup, "A definition."))
            .With(new StudyFinding(StudyAnswer.SetupId, Importance.Setup, "Simulated: little."));

        var lines = LayOut(answer, Path.Combine("folder", "report.html"));

        Assert.Equal(["The result.", "", "Title"], lines[..3]);
        Assert.Equal(
            [
                " row-2", "", "! First.", "! Second.", "", "Simulated: little. --verbose has 2 more warnings.",
                $"Report: {Path.Combine("folder", "report.html")}",
            ],
            lines[^7..]);
    }

    [Fact]
    public void The_headline_has_the_whole_sentences_that_fit_two_lines()
    {
        var sentence = $"As in Fig. 5 of Feng et al. 2022, {string.Join(' ', Enumerable.Repeat("word", 7))}.";
        var answer = new StudyAnswer($"{sentence} {sentence} The last one does not fit into the second line.");

        Assert.Equal($"{sentence} {sentence}", answer.Headline);
        Assert.Equal(["The last one does not fit into the second line."], answer.AfterHeadline);
    }

    [Fact]
    public void An_unused_input_is_named_however_many_warnings_precede_it()
    {
        var answer = new StudyAnswer("verdict")
            .With(Caveat.From(CaveatKind.Reversal, "reversal"))
            .With(Caveat.From(CaveatKind.CapturedBlocks, "captured"))
            .With(Caveat.From(CaveatKind.InactiveSetting, "first", "second"));

        Assert.Equal(["reversal", "first", "second"], answer.Warnings.Select(caveat => caveat.Text));
    }

    [Theory]
    [InlineData("12 s")]
    [InlineData("30 %")]
    [InlineData("100 Mbit/s")]
    [InlineData("6.65 MB")]
    public void No_line_breaks_between_a_number_and_its_unit(string amount) => Assert.All(
        Enumerable.Range(65, 15),
        length => Assert.Contains(amount, string.Join('\n', LayOut(new($"{new string('a', length)} {amount} on.")))));

    [Theory]
    [InlineData(false, 12)]
    [InlineData(true, 20)]
    public void A_long_table_says_how_many_rows_it_shows(bool listsAskedValues, int rows)
    {
        var table = ResultTable.Of<int>("table", "Title", [new("Row", row => $"row-{row}")], Enumerable.Range(0, 100));

        var lines = LayOut(new("verdict", table with { ListsAskedValues = listsAskedValues }));

        Assert.Equal(rows, lines.Count(line => line.Contains("row-", StringComparison.Ordinal)));
        Assert.StartsWith($"Title (first {rows} of 100 rows", lines[2], StringComparison.Ordinal);
    }

    [Fact]
    public void An_optional_column_gives_way_to_a_name()
    {
        const string Name = "A name of twenty letters";
        var numbers = Enumerable.Range(0, 5).Select(i => new Column<int>($"column-{i}", row => row)).ToArray();
        var table = ResultTable.Of<int>("table", "Title", [new("Design", _ => Name), .. numbers], [1]);

        var text = string.Join('\n', LayOut(new("verdict", table with { OptionalColumns = 2 })));

        Assert.Contains(Name, text, StringComparison.Ordinal);
        Assert.DoesNotContain("column-4", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "Title")]
    [InlineData(true, "Title (first 3 of 9 columns)")]
    public void The_title_says_if_columns_of_a_figure_are_cut(bool isOfFigure, string title)
    {
        var columns = Enumerable.Range(0, 10).Select(i => new Column<int>($"a-rather-wide-{i}", row => row));
        var table = ResultTable.Of<int>("table", "Title", [.. columns], [1]) with { IsOfFigure = isOfFigure };

        Assert.Contains(title, LayOut(new("verdict", table)));
    }

    [Fact]
    public void Styles_add_emphasis_to_the_same_text()
    {
        var answer = new StudyAnswer("A [red]result[/].", Table) { FollowUps = [new("run", new string('x', 100))] }
            .With(Caveat.From(CaveatKind.Reversal, "A warning."));

        var styled = LayOut(answer, "folder/report.html", hasStyles: true);

        Assert.Equal("\e[1mA [red]result[/].\e[0m", styled[0]);
        Assert.Contains("\e[33m! A warning.\e[0m", styled);
        Assert.StartsWith("\e[2mTry it:", styled[^2], StringComparison.Ordinal);
        Assert.Equal(
            LayOut(answer, "folder/report.html"), styled.Select(line => Regex.Replace(line, @"\e\[\d+m", "")));
    }

    [Fact]
    public void Failed_runs_come_first_and_one_kind_of_caveat_cannot_hide_another()
    {
        StudyFinding[] findings =
        [
            .. Caveat.From(CaveatKind.Reversal, "reversal 1", "reversal 2", "reversal 3"),
            new Caveat(CaveatKind.Assumption, "other"),
            new("evidence", Importance.Detail, "detail"),
            new Caveat(CaveatKind.UnequalChecks, "unequal"),
            new Caveat(CaveatKind.FailedRuns, "failed"),
        ];

        var answer = new StudyAnswer("verdict").With(findings);

        Assert.Equal(
            ["failed", "unequal", "reversal 1", "other", "reversal 2", "reversal 3"],
            answer.Caveats.Select(caveat => caveat.Text));
    }

    private static string[] LayOut(StudyAnswer answer, string? report = null, bool hasStyles = false)
    {
        var output = new StringWriter { NewLine = "\n" };
        new Terminal(output, TextWriter.Null) { HasStyles = hasStyles }.WriteShortAnswer(answer, report);
        return output.ToString().TrimEnd().Split('\n');
    }
}
