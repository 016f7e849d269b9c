using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict and the table of <c>compare.trade-off</c>.</summary>
/// <remarks>The verdict compares the rows in pairs: the first with the second, the third with the fourth.</remarks>
internal sealed class TradeOffAnswer(ComparisonResult results)
{
    private const int MaxPairs = 2;

    /// <summary>The lead in percent below which two designs are about as fast.</summary>
    private const double SimilarLead = 5;

    private readonly Legend _legend = new(results.Settings.TradeOff);
    private readonly string[] _designs = [.. results.Settings.TradeOff.Select(design => design.Id)];

    private StudyResult[] Timed => field ??= ListColumns(Metrics.Delay);

    private StudyResult[] Trained => field ??= ListColumns(Metrics.Accuracy);

    /// <summary>Puts the trade-off in the place of a comparison's verdict, unless a column lacks results.</summary>
    public StudyAnswer? Replace(StudyAnswer? answer)
    {
        var isComplete = results.List(StudyKind.TradeOff, StudyKind.TradeOffBaseline)
            .All(column => column.Points is [var point] && _designs.All(point.Has));
        if (answer is null || !isComplete || Timed is [] || _designs.Length < 2)
        {
            return answer;
        }

        var pairs = _designs.Chunk(2).Where(pair => pair.Length == 2).Take(MaxPairs);
        var tradeOff = string.Join(' ', pairs.Select((pair, index) => DescribePair(pair[0], pair[1], index == 0)));
        var paper = PaperVerdict.Describe(results);
        return answer with
        {
            Verdict = paper is "" ? tradeOff : paper,
            Explanation = paper is "" ? [] : [tradeOff],
            Table = BuildTable(),
            IsTableWhole = true,
            Findings =
            [
                .. StudyFinding.From(StudyAnswer.LocalChainsId, Importance.Caveat, DescribeLocalChains()),
                new(StudyAnswer.SetupId, Importance.Setup, DescribeSetup()),
                .. StudyFinding.From("other-sizes", Importance.Detail,
                    [$"In {results.Find(results.Plan.VerdictKind)!.Study.Grid.Base.Settings.Environment}: "
                        + answer.Verdict, .. answer.Explanation]),
                .. results.Settings.TradeOff.Select(
                    design => new StudyFinding("variant", Importance.Detail, $"{design.Name}: {design.Settings}.")),
                .. answer.Findings.Select(finding => finding with { Importance = Importance.Detail }),
            ],
        };
    }

    private StudyResult[] ListColumns(Metric metric) =>
        [.. results.List(StudyKind.TradeOff).Where(column => column.Study.Metric == metric)];

    private string DescribePair(string one, string other, bool namesMechanism)
    {
        var outcomes = Timed.GroupBy(column => CompareDelays(column.Points[0], one, other), column => column.Study.Name)
            .ToArray();
        var speed = Phrases.Join(
            outcomes.Select(same => outcomes.Length == 1 ? same.Key : $"{same.Key} with {string.Join(" or ", same)}"));
        var movesTraffic = namesMechanism && 2 * MeasureBackbone(one) < MeasureBackbone(other)
            && MeasureRadio(one) > MeasureRadio(other);
        var mechanism = movesTraffic ? " moves traffic from the backbone to the radio: it" : "";
        var survival = Trained.Select(column => (Survives(column, one), Survives(column, other)) switch
        {
            (true, true) => $" Both survive {column.Study.Name}.",
            (false, false) => $" Neither survives {column.Study.Name}.",
            var (isFirst, _) => $" Only {_legend.Label(isFirst ? one : other)} survives {column.Study.Name}.",
        });
        return $"Compared with {_legend.Label(other)}, {_legend.Label(one)}{mechanism} is {speed}."
            + string.Concat(survival);
    }

    private static string CompareDelays(PointResult point, string one, string other)
    {
        var ranking = point.Rank(Metrics.Delay, [one, other]);
        var best = ranking.Designs[0].Id;
        return ranking.ComputeLead(best) < SimilarLead
            ? "about as fast"
            : (best == one ? "faster" : "slower") + (ranking.Winner is null ? " (unconfirmed)" : "");
    }

    private double MeasureBackbone(string id) => Timed[0].Points[0].MeasureLastEpisode(id, ComparisonTable.Backbone);

    private double MeasureRadio(string id) =>
        ComparisonTable.InCells.Sum(metric => Timed[0].Points[0].MeasureLastEpisode(id, metric));

    private (double? Attacked, double? Baseline) MeasureAccuracy(StudyResult column, string id) => (
        column.Points[0].FindMean(id, Metrics.Accuracy),
        results.List(StudyKind.TradeOffBaseline).First(baseline => baseline.Study.Name == column.Study.Name)
            .Points[0].FindMean(id, Metrics.Accuracy));

    private bool Survives(StudyResult column, string id) => MeasureAccuracy(column, id) is var (attacked, baseline)
        && baseline - attacked <= results.Plan.Scenario.Settings.Stress.MaxAccuracyLoss;

    private ResultTable BuildTable() => ResultTable.Of(
        "answer",
        $"Per episode with {Timed[0].Points[0].Size}; traffic with {Timed[0].Study.Name}",
        [
            new("Design", id => _legend.Label(id)),
            .. Timed.Select(column => new Column<string>(
                Phrases.Capitalise(column.Study.Name),
                id => ComparisonTable.Format(column.Points[0].FindMean(id, Metrics.Delay), "s")!)),
            new("Backbone", id => ComparisonTable.Format(MeasureBackbone(id), "B", digits: 2)!),
            new("Radio", id => ComparisonTable.Format(MeasureRadio(id), "B", digits: 2)!),
            .. Trained.Select(column => new Column<string>(
                Phrases.Capitalise(column.Study.Name),
                id => $"{MeasureAccuracy(column, id).Attacked:0.00} of {MeasureAccuracy(column, id).Baseline:0.00}")),
        ],
        _designs);

    /// <summary>Names the costs of local chains that the table does not show.</summary>
    private string DescribeLocalChains()
    {
        var point = Timed[0].Points[0];
        if (_designs.FirstOrDefault(id => point.GetSettings(id).Scheme == TwoLayerScheme.Entry.Name) is not { } design)
        {
            return string.Empty;
        }

        var runs = Timed[0].Runs.Select(run => run.Key).Where(run => run.Scheme == design).ToHashSet();
        var stalled = results.Ledgers.Count(row => runs.Contains(row.Run) && row.Verdict.Stalls > 0) / runs.Count;
        return $"In {_legend.Label(design)}, each voting device sees its neighbours' raw updates."
            + (stalled > 1 ? $" About {stalled} chains stall at least once, which the timed episodes may hide." : "");
    }

    private string DescribeSetup()
    {
        var run = Timed[0].Points[0].Designs[0];
        var warmUp = run.WarmUpEpisodes > 0 ? $", from episode {run.WarmUpEpisodes + 1} on" : "";
        var share = 100 * run.Scenario.Settings.World.Attacks.MaliciousFraction;
        return $"Timed with {share:0.#} % malicious devices{warmUp}." + string.Concat(Trained.Select(column =>
            $" {Phrases.Capitalise(column.Study.Name)}: accuracy with and without attackers among "
            + $"{column.Points[0].Size}."));
    }
}
