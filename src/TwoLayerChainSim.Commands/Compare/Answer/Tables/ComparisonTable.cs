using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Formatting.ReadableUnit;

namespace TwoLayerChainSim.Commands.Compare.Answer.Tables;

/// <summary>The table under the verdict of a comparison: all designs in one deployment, the rivals first.</summary>
/// <param name="chosen">The metrics of <c>--metric</c>.</param>
internal sealed class ComparisonTable(ComparisonResult results, RankedPoint verdict, Metric[] chosen)
{
    public const string Receivers = "Receivers per update";
    public const string BetweenSites = GridTable.BetweenSites;
    public const string EpisodeTime = "Time per episode";

    private const string Consensus = "Share of consensus";
    private const string LedgerGrowth = "Ledger growth";

    private static readonly StudyFinding LedgerMeaning = new(
        "ledger-growth", Importance.Setup,
        $"{AmountText.LedgerMeaning} Storage: what the fullest site must keep so that its ledger can be audited.");

    public static readonly StudyFinding ReceiversMeaning = new(
        "seen-by", Importance.Setup, $"{Receivers}: the other devices and sites that can read a device's update.");

    private static readonly StudyFinding ConsensusMeaning = new(
        "consensus", Importance.Setup,
        $"{Consensus}: the part of an episode for sending updates to the voting devices and sites, checking them, "
            + "and voting or mining.");

    private static readonly Metric Selected = MetricCatalog.Find("devices_selected");

    private readonly PointResult _point = verdict.Point;
    private readonly bool _isCity = results.Grids.IsCity;

    /// <summary>The ids of the designs: the rivals by their delay, then the others.</summary>
    public string[] Rows =>
    [
        .. _point.Rank(Metrics.Delay).Designs.Select(design => design.Id).OrderByDescending(id =>
            _isCity ? verdict.Ranking.Contenders.Any(rival => rival.Id == id) : results.Blockchains.Contains(id))
            .Union(_point.Baselines),
    ];

    private LearningScore Score => results.Score;

    private bool HasAccuracy => _point.Designs[0].ReportsScores;

    private bool HasTable => _point.Settings.World.Learning.Table is not null && HasAccuracy;

    private bool HasOwnAllocation => _point.Designs.Any(run => run.Scenario.Settings.HasOwnAllocation);

    private (string, Func<string, ResultCell>) ScoreColumn => (Score.Heading, id => FormatMean(id, Score.Metric));

    public ResultTable Build()
    {
        var settings = _point.Settings;
        var title = _isCity
            ? $"{settings.Environment}, {Phrases.Count([settings.World.MecNodes], "site")} × "
                + $"{Phrases.Count([settings.World.DevicesPerMec], "device")}; traffic per episode, energy per update"
            : DescribeNumbers(_point.DescribeSize());
        var rows = Rows;
        static ResultCell FillIn(ResultCell cell) => cell.Text is null ? string.Empty : cell;
        Column<string>[] KeepFilled(IEnumerable<(string Name, Func<string, ResultCell> Format)> columns) =>
        [
            .. columns.Where(column => rows.Any(id => column.Format(id).Text is not null))
                .DistinctBy(column => column.Name)
                .Select(column => new Column<string>(column.Name, id => FillIn(column.Format(id)))),
        ];
        var optional = KeepFilled(ListOptionalColumns().Concat(ListRateColumns()));
        var table = ResultTable.Of<string>("answer", title, [.. KeepFilled(ListMainColumns()), .. optional], rows);
        return table with { OptionalColumns = optional.Length, ListsAskedValues = results.ListsShards };
    }

    /// <summary>Builds the tables for lists of attackers or devices, which have a column per design.</summary>
    public (ResultTable Full, ResultTable Brief) BuildForLists()
    {
        var grid = results.Grids.Main;
        ResultGrid Only(Func<PointResult, bool> isShown) => grid with { Points = [.. grid.Points.Where(isShown)] };
        ResultGrid Measuring(Metric metric) => Only(point => point.Measure(metric).Length > 0);

        var designs = new GridAxis("design", grid.NameDesign, name => name);
        var table = new GridTable([.. grid.Conditions.Reverse(), .. grid.Choices], designs, namesResults: true);
        new TargetAnswer(grid, Score).AddTo(table);
        foreach (var metric in chosen.Except([Score.Metric]))
        {
            table.AddMeans(PlainNames.NameMetric(metric), metric, Measuring(metric), hasIntervals: true);
            table.AddRate(metric, grid);
        }

        if (GridTable.NeedsBackhaul(chosen))
        {
            table.AddBackhaul(Measuring(Metrics.BytesBetweenSites), hasIntervals: true);
        }

        var attackers = ComparisonGrids.Attackers;
        var listsAttackers = grid.Conditions.Contains(attackers);
        var timed = Only(point => !listsAttackers || attackers.GetValue(point) == attackers.GetValue(_point));
        var listsSizes = timed.Points.Length > 1;
        Metric[] metrics = listsAttackers ? [Score.Metric, Metrics.Delay] : [Metrics.Delay, Score.Metric];
        foreach (var metric in metrics)
        {
            if (metric == Metrics.Delay)
            {
                table.AddMeans("time", metric, timed, hasIntervals: listsSizes);
                continue;
            }

            table.AddMeans(Score.Heading, metric, Measuring(metric), hasIntervals: false);
        }

        var brief = table.BuildBrief("Per episode");

        // Each number of shards has its own rows, which leaves room for the consensus of only one size.
        AddConsensus(table, results.ListsShards ? timed.Points[^1..] : timed.Points);
        var sites = Phrases.Count(_point.Worlds.Select(world => world.MecNodes), "site");
        var title = DescribeNumbers(listsSizes ? sites : _point.DescribeSize());
        return (table.Build("answer", title), brief);
    }

    public IEnumerable<StudyFinding> DefineColumns(ResultTable table)
    {
        bool Has(string name) => table.Columns.Any(column => column.Name == name);
        (bool IsShown, StudyFinding Meaning)[] columns =
        [
            (results.Grids.HasLists || Has(Consensus), ConsensusMeaning),
            (Has(Receivers), ReceiversMeaning),
            (Has(LedgerGrowth) && !chosen.Contains(Metrics.LedgerBytes), LedgerMeaning),
        ];
        return columns.Where(column => column.IsShown).Select(column => column.Meaning);
    }

    /// <summary>Formats the number of other devices and sites that receive a raw update; null if unknown.</summary>
    public static string? FormatExposure(PointResult point, string id) =>
        (point.FindMean(id, PrivacyMetrics.SeenByDevices) + point.FindMean(id, PrivacyMetrics.SeenByNodes)) is { } count
            ? count.ToString(count < 10 ? "0.#" : "0", CultureInfo.InvariantCulture)
            : null;

    /// <summary>Creates the cell of an amount in the last episode.</summary>
    public static ResultCell FormatLastEpisode(PointResult point, string id, Metric amount)
    {
        var result = point.CollectLastEpisode(id, amount);
        return ValueCell.AddInterval(Format(result.Mean, amount.Unit, digits: 2), result, amount);
    }

    private string DescribeNumbers(string size) =>
        $"Per episode with {size}" + (HasAccuracy ? $"; {Score.Name} after episode {_point.Settings.Episodes}" : "");

    private void AddConsensus(GridTable table, PointResult[] points)
    {
        foreach (var (point, run) in points.SelectMany(point => point.Designs, (point, run) => (point, run)))
        {
            if (FormatConsensus(point, run.Design) is { } share)
            {
                table.AddText("Consensus", run, share);
            }
        }
    }

    private (string, Func<string, ResultCell>) CreateChosenColumn(Metric metric)
    {
        bool HasValue(string id) =>
            _point.CanHave(id, metric) && (LearningScore.IsScore(metric) || !_point.Baselines.Contains(id));

        return (Swept.Title(metric), id => HasValue(id) ? FormatMean(id, metric) : ResultCell.Missing);
    }

    private IEnumerable<(string, Func<string, ResultCell>)> ListRateColumns()
    {
        foreach (var rate in chosen.Select(AmountRate.Find).OfType<AmountRate>())
        {
            yield return (rate.Heading, id => rate.Format(_point, id));
        }
    }

    private (string, Func<string, ResultCell>)[] ListMainColumns() =>
    [
        ("Design", id => results.Legend.Label(id)),
        .. chosen.Select(CreateChosenColumn),
        (EpisodeTime, id => ValueCell.CreateDelay(_point.Find(id, Metrics.Delay))),
        ("Energy", id => HasTable ? AddInterval(Format(_point.FindEnergy(id), "J", digits: 2), id, Metrics.TotalEnergy)
            : HasOwnAllocation && !_isCity ? FormatMean(id, Metrics.Energy)
            : ResultCell.Missing),
        .. _isCity ? ListCityColumns()
            : HasTable ? ListTableColumns()
            : results.Settings.HasDesigns ? [ScoreColumn] : ListChainColumns(),
    ];

    private IEnumerable<(string, Func<string, ResultCell>)> ListOptionalColumns()
    {
        yield return (Consensus, id => FormatConsensus(_point, id));
        var isPlain = !_isCity && !HasTable;
        if (!_isCity && (chosen.Contains(Metrics.BytesTotal) || (isPlain && results.Settings.HasDesigns)))
        {
            yield return (BetweenSites, id => FormatMean(id, Metrics.BytesBetweenSites, digits: 2));
            yield return (_point.Settings.World.IsWired ? "Traffic on local cables" : "Traffic by radio",
                id => Format(TrafficMetrics.WithinSites.Sum(metric => _point.FindMean(id, metric)), "B", digits: 2));
        }

        if (isPlain)
        {
            yield return (Receivers, id => FormatExposure(_point, id));
        }
    }

    private string? FormatConsensus(PointResult point, string id)
    {
        if (!results.Blockchains.Contains(id)
            || point.Find(id, Metrics.Delay) is not { Status: not DesignStatus.Stopped, Mean: > 0 } episode)
        {
            return null;
        }

        var seconds = DelayStage.OfConsensus.Sum(stage => point.MeasureStage(id, stage));
        var percent = 100 * seconds / episode.Mean;
        return percent < 10 ? $"{percent:0.0} %" : $"{percent:0} %";
    }

    private (string, Func<string, ResultCell>)[] ListCityColumns() =>
    [
        (BetweenSites, id => FormatLastEpisode(_point, id, Metrics.BytesBetweenSites)),
        ("Downlink traffic", id => FormatLastEpisode(_point, id, TrafficMetrics.Downlink)),

        // Designs train different numbers of updates.
        ("Energy", id => _point.MeasureLastEpisode(id, Selected) is > 0 and var updates
            ? Format(_point.MeasureLastEpisode(id, Metrics.Energy) / updates, "J", digits: 2)
            : null),
        ("Ledger trusts", id => _point.GetSettings(id).Trust?.Parties ?? "unknown"),
    ];

    private (string, Func<string, ResultCell>)[] ListTableColumns() =>
    [
        ScoreColumn,
        ("Score on a site's own data", id => FormatMean(id, SiteMetrics.Define(Score.Metric.Name, site: null))),
    ];

    private IEnumerable<(string, Func<string, ResultCell>)> ListChainColumns()
    {
        // The fastest design without a chain shows how long federated learning alone takes.
        var plain = _point.Rank(Metrics.Delay).Designs.FirstOrDefault(one => !results.Blockchains.Contains(one.Id));
        yield return ("Time beyond a server's", id => results.Blockchains.Contains(id)
            && _point.Find(id, Metrics.Delay)!.Status.HasTrained()
            ? Format(_point.FindMean(id, Metrics.Delay) - plain?.Mean, "s", digits: 2)
            : null);
        if (!HasAccuracy)
        {
            yield return ("Traffic", id => FormatBytes(id, Metrics.BytesTotal));
            yield return (LedgerGrowth, id => FormatBytes(id, Metrics.LedgerBytes));
            yield return ("Storage", id => FormatBytes(id, Metrics.Storage));
            yield break;
        }

        // The scores of the lowest target come first.
        if (results.Scores is [var first, ..] scores)
        {
            yield return ($"Time to {CsvNumbers.Text(first.Target)}",
                id => scores.FirstOrDefault(score => score.Scheme == id) is { } own ? $"{own.Time} s" : null);
        }

        yield return ScoreColumn;
    }

    private ResultCell FormatBytes(string id, Metric metric) =>
        _point.FindMean(id, metric) > 0 ? FormatMean(id, metric) : ResultCell.Missing;

    private ResultCell FormatMean(string id, Metric metric, int digits = 3) =>
        AddInterval(Format(_point.FindMean(id, metric), metric.Unit, digits), id, metric);

    private ResultCell AddInterval(string? text, string id, Metric metric) =>
        ValueCell.AddInterval(text, _point.Find(id, metric), metric);
}
