using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer.Tables;

/// <summary>The table of a comparison with lists of attackers or devices, which has a column per design.</summary>
/// <param name="own">The deployment of the verdict.</param>
internal sealed class ListedValueTable(ComparisonResult results, PointResult own)
{
    private readonly PointResult[] _shares = [.. results.Shares.Select(share => share.Result.Points[0])];
    private readonly PointResult[] _sizes = results.ListedSizes;

    /// <summary>Builds the table; null if the user listed neither.</summary>
    public ResultTable? Build()
    {
        if (_shares.Length + _sizes.Length == 0)
        {
            return null;
        }

        var chosen = new ChosenMetrics(results, own).Chosen.Except([results.Score.Metric]).SelectMany(ListChosen);

        // The verdict's own runs take the place of the untrained ones of their size.
        PointResult[] timed = [.. _sizes.Prepend(own).OrderBy(point => point.Settings.World.DeviceCount)];
        var times = ListMeans("Time (s)", timed, Metrics.Delay, new ReadableUnit("s", 1));
        times = _sizes.Length > 0 ? times : times.Select(cell => cell.WithoutInterval());
        var main = _shares.Length > 0 ? ListScores().Concat(times) : times.Concat(ListScores());

        // Each number of shards has its own rows, which leaves room for the consensus of only one size.
        ValueCell[] cells = [.. chosen, .. main, .. ListConsensus(results.ListsShards ? [timed[^1]] : timed)];
        var size = _sizes.Length > 0 ? Phrases.Count(own.Worlds.Select(world => world.MecNodes), "site") : own.Size;
        var scored = own.Designs[0].Trains ? $"; {results.Score.Name} after episode {own.Settings.Episodes}" : "";
        string[] headings = [ValueTable.Result, .. ListKeys(own.Designs[0]).Select(key => key.Heading)];
        return ValueTable.Build("answer", $"Per episode with {size}{scored}", headings, cells);
    }

    private IEnumerable<ValueCell> ListChosen(Metric metric)
    {
        // The sizes do not train, so they lack some metrics.
        var measured = _sizes.Where(point => point.Measure(metric).Length > 0).DefaultIfEmpty(own);
        PointResult[] points = [.. _shares, .. measured];
        var largest = points.SelectMany(point => point.Measure(metric)).Max(design => (double?)design.Mean);
        var unit = ReadableUnit.Choose(metric.Unit, largest ?? 0);
        return ListMeans(unit.FormatHeading(PlainNames.NameMetric(metric)), points, metric, unit);
    }

    private IEnumerable<ValueCell> ListScores()
    {
        var (score, unit) = (results.Score, new ReadableUnit("1", 1));
        var trained = _shares.DefaultIfEmpty(results.Trained).OfType<PointResult>();
        return ListMeans(score.Heading, trained, score.Metric, unit)
            .Concat(ListMeans(AddedCheckText.NameScore(score.Heading), results.WithoutAddedCheck, score.Metric, unit))
            .Select(cell => cell.WithoutInterval());
    }

    private IEnumerable<ValueCell> ListConsensus(PointResult[] points) =>
        from point in points
        from run in point.Designs
        let share = ComparisonTable.FormatConsensus(results, point, run.Key.Scheme)
        where share is not null
        select new ValueCell(Identify("Consensus", run), NameColumn(run), share);

    private IEnumerable<ValueCell> ListMeans(
        string name, IEnumerable<PointResult> points, Metric metric, ReadableUnit unit) =>
        from point in points
        from run in point.Designs
        select ValueCell.Create(Identify(name, run), NameColumn(run), point.Find(run.Key.Scheme, metric), metric, unit);

    private string NameColumn(PlannedRun run) => results.Legend.Family(AddedCheck.GetDesign(run));

    private string[] Identify(string name, PlannedRun run) => [name, .. ListKeys(run).Select(key => key.Value)];

    private IEnumerable<(string Heading, string Value)> ListKeys(PlannedRun run)
    {
        var world = run.Scenario.Settings.World;
        if (_shares.Length > 0)
        {
            yield return ("Attackers", $"{100 * world.Attacks.MaliciousFraction:0.##} %");
        }

        if (_sizes.Length > 0)
        {
            yield return ("Devices", $"{world.DeviceCount}");
        }

        if (results.ListsShards)
        {
            yield return ("Shards", $"{world.Shards}");
        }
    }
}
