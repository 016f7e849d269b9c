using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>The selection and the layout of the answer that fits one screen.</summary>
public class AnswerTextTests
{
    [Fact]
    public void Oversized_parts_are_cut_to_one_screen_and_the_table_keeps_rows()
    {
        var longText = string.Join(' ', Enumerable.Repeat("[word]", 200));
        var columns = Enumerable.Range(0, 30).Select(i => new Column<int>($"column {i}", row => row));
        var table = ResultTable.Of<int>("table", "Title", [.. columns], Enumerable.Range(0, 100));
        var answer = new StudyAnswer(longText, table)
            .With(Caveat.From(CaveatKind.Reversal, Enumerable.Range(0, 5).Select(i => $"{i} {longText}")))
            .With(new StudyFinding(StudyAnswer.SetupId, Importance.Setup, longText));

        var (lines, caveats) = AnswerText.Format(answer, "report.html");

        Assert.InRange(lines.Count, 20, 28);
        Assert.All(lines, line => Assert.InRange(line.Length, 0, 80));
        Assert.Contains(lines, line => line.EndsWith("of 100 rows)", StringComparison.Ordinal));
        Assert.Equal(caveats.Count, lines.Count(line => line.StartsWith('!')));
        Assert.Contains($"Add --verbose for {5 - caveats.Count} more caveats and the details.", lines);
    }

    [Fact]
    public void Twelve_rows_stay_whole_beside_a_long_verdict()
    {
        var longText = string.Join(' ', Enumerable.Repeat("[word]", 200));
        var table = ResultTable.Of<int>("table", "Title", [new("Row", row => $"row-{row}")], Enumerable.Range(0, 12));

        var (lines, _) = AnswerText.Format(new StudyAnswer(longText, table) { Explanation = [longText] }, report: null);

        Assert.Equal(12, lines.Count(line => line.Contains("row-", StringComparison.Ordinal)));
    }

    [Fact]
    public void An_optional_column_and_its_definition_give_way_to_a_name()
    {
        const string Name = "A name of twenty letters";
        var numbers = Enumerable.Range(0, 5).Select(i => new Column<int>($"column-{i}", row => row)).ToArray();
        var table = ResultTable.Of<int>("table", "Title", [new("Design", _ => Name), .. numbers], [1]);
        var answer = new StudyAnswer("verdict", table with { OptionalColumns = 2 }).With(numbers[3..].Select((_, i) =>
            new StudyFinding("id", Importance.Setup, "Long.") { Brief = $"{i}.", Column = $"column-{3 + i}" }));

        var (lines, _) = AnswerText.Format(answer, report: null);

        Assert.Contains(lines, line => line.Contains(Name, StringComparison.Ordinal));
        Assert.Equal("0.", lines[^2]);
        Assert.Equal(["Long.", "Long."], answer.Setup);
    }

    [Theory]
    [InlineData(false, "Title")]
    [InlineData(true, "Title (first 3 of 9 columns)")]
    public void The_title_says_if_columns_of_a_figure_are_cut(bool isOfFigure, string title)
    {
        var columns = Enumerable.Range(0, 10).Select(i => new Column<int>($"a-rather-wide-{i}", row => row));
        var table = ResultTable.Of<int>("table", "Title", [.. columns], [1]) with { IsOfFigure = isOfFigure };

        Assert.Contains(title, AnswerText.Format(new StudyAnswer("verdict", table), report: null).Lines);
    }

    [Fact]
    public void The_setup_loses_its_line_breaks_before_a_caveat_is_dropped()
    {
        var answer = new StudyAnswer("verdict")
            .With(Caveat.From(CaveatKind.Capture, "first", "second"))
            .With(StudyFinding.From("setup", Importance.Setup, Enumerable.Repeat("Short.", 25)));

        var (lines, caveats) = AnswerText.Format(answer, report: null);

        Assert.Equal(2, caveats.Count);
        Assert.Equal(25, lines.SelectMany(line => line.Split(' ')).Count(word => word == "Short."));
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
}
