using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The part of <c>--assumptions</c> that says who wins how many worlds, and which settings decide.</summary>
internal sealed class WorldAnswer(WorldSearch search, Legend legend)
{
    private const int MaxDeciding = 3;

    /// <summary>The winner's id in a world in which no design leads by more than the margin.</summary>
    private const string Tie = "tie";

    /// <summary>The worlds of each winner, the most frequent design first and the ties last.</summary>
    private readonly IGrouping<string, DrawnWorld>[] _wins =
    [
        .. search.Ranked.GroupBy(entry => entry.Ranking.Leader ?? Tie, entry => entry.World)
            .OrderBy(wins => wins.Key == Tie)
            .ThenByDescending(wins => wins.Count()),
    ];

    public ReportContent AddTo(ReportContent content)
    {
        var failed = search.Results.Where(entry => entry.Result.Ranking is null).ToArray();
        var failures = failed.Length == 0
            ? ""
            : $"{failed.Length} of {search.Results.Length} worlds have no result; in the first, "
                + $"{failed[0].Result.Problem}.";
        content = content with
        {
            Answer = content.Answer.With(Caveat.From(CaveatKind.NotTried, failures)),
            Tables = content.Tables with { Exact = [.. content.Tables.Exact, BuildCsvTable()] },
        };
        if (_wins.Length == 0)
        {
            return content;
        }

        var settings = search.RankSettings(_wins[0].Key == Tie ? search.Question.Designs.Values[0] : _wins[0].Key);
        Figure[] scatter = settings is [var x, var y, ..] ? [DrawScatter(x.Index, y.Index)] : [];
        return content with
        {
            Figures = [.. scatter, .. content.Figures],
            Answer = (content.Answer with { Explanation = [DescribeShares() + DescribeDeciding(settings)] })
                .With(StudyFinding.From("world-ranges", Importance.Detail, DescribeRanges())),
        };
    }

    private string DescribeShares()
    {
        var counts = _wins.Select(wins => $"{(wins.Key == Tie ? "nobody" : legend.Label(wins.Key))} in {wins.Count()}");
        return $"Of {search.Ranked.Count()} worlds that change {search.Ranges.Length} settings together, the fastest "
            + $"is {Phrases.Join(counts)}; these shares depend on our ranges.";
    }

    private string DescribeDeciding(DecidingSetting[] settings)
    {
        string[] changes =
        [
            .. from setting in settings.Where(setting => setting.IsClear).Take(MaxDeciding)
               let range = search.Ranges[setting.Index]
               let isCount = ScenarioKeys.Get(range.Key).Dimension is null
               let direction = (isCount, setting.IsHigherBetter) switch
               {
                   (true, true) => "more",
                   (true, false) => "fewer",
                   (false, true) => "a higher",
                   (false, false) => "a lower",
               }
               select $"{direction} {range.Title}",
        ];
        return changes.Length == 0 ? "" : $" {legend.Label(_wins[0].Key)} gains most from {Phrases.Join(changes)}.";
    }

    private string DescribeRanges()
    {
        var ranges = search.Ranges.Select(range =>
            $"{range.Key} from {SettingText.Format(range.Key, range.Low)} to "
                + SettingText.Format(range.Key, range.High));
        return $"The worlds draw {Phrases.Join(ranges)}, each on a logarithmic scale.";
    }

    private Figure DrawScatter(int xIndex, int yIndex)
    {
        var (x, xUnit) = CreateAxis(search.Ranges[xIndex]);
        var (y, yUnit) = CreateAxis(search.Ranges[yIndex]);
        CurvePoint Locate(DrawnWorld world) => new(
            world.Values[xIndex].Number / xUnit, Estimate.OfMean([world.Values[yIndex].Number / yUnit]), Censored: 0);
        var curves = _wins.Select(wins => new Curve(wins.Key, [.. wins.Select(Locate).OrderBy(point => point.X)])
        {
            Style = wins.Key == Tie
                ? new PlotStyle($"Within {Ranking.DefaultMargin} %", PlotStyle.Black, "", Marker.Diamond, IsOpen: true)
                : legend.Style(wins.Key),
            HasLine = false,
        });
        const string Description = "Each marker is one world, at its values of the two settings that decide most. "
            + "It shows the fastest design in one run of each. The other settings vary too.";
        return CurveChart.Create("worlds", "The fastest design in each world", Description, x, y, curves) with
        {
            HasSummaryTable = false,
        };
    }

    /// <summary>Returns a setting's axis, and the size of its unit in SI units.</summary>
    private static (FigureAxis Axis, double UnitSize) CreateAxis(WorldRange range)
    {
        var (unit, size) = Swept.GetUnit(range.Key) switch
        {
            "bit/s" => ("Mbit/s", 1e6),
            "Hz" => ("MHz", 1e6),
            "s" => ("ms", 1e-3),
            var other => (other, 1.0),
        };
        var column = range.Title.Replace(' ', '_');
        return (new FigureAxis(column, Phrases.Capitalise(range.Title), unit, IsLogarithmic: true), size);
    }

    private ResultTable BuildCsvTable() => ResultTable.Of<(DrawnWorld World, ProbeResult Result)>(
        "worlds",
        "Worlds, in which settings change together",
        [
            new("world", "integer", "Its number, which is also the replication of its runs.", row => row.World.Number),
            .. search.Ranges.Select((range, index) => new Column<(DrawnWorld World, ProbeResult Result)>(
                range.Key, "number", $"{Phrases.Capitalise(range.Title)}, in SI units.",
                row => row.World.Values[index].Number)),
            .. search.Question.Designs.Values.Select(id => new Column<(DrawnWorld World, ProbeResult Result)>(
                $"delay_{id}", "number", $"Delay of {legend.Label(id)} in s.",
                row => row.Result.Ranking?.Find(id).Mean)),
            new("winner", "string", $"The fastest design, or {Tie} if its lead is within the margin.",
                row => row.Result.Ranking is { } ranking ? ranking.Leader ?? Tie : null),
            new("lead", "number", "Its lead over the second, in percent of the longer delay.",
                row => row.Result.Ranking?.ComputeLead(row.Result.Ranking.Designs[0].Id)),
            new("problem", "string", "Why the world has no result.",
                row => AssumptionAnswer.AvoidQuoting(row.Result.Problem)),
        ],
        search.Results);
}
