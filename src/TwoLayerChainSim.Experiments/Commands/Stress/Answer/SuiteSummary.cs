using TwoLayerChainSim.Experiments.Commands.Stress.Suite;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Commands.Stress.Answer;

/// <summary>The small table in the answer of the attack suite, with a row per design.</summary>
internal sealed class SuiteSummary(
    SuitePlan suite, SuiteDecision decision, ImmutableArray<DesignBaseline> baselines, Legend legend,
    LearningScore score)
{
    private const string NoBreak = "-";

    /// <param name="format">Formats the accuracy and the delay.</param>
    public ResultTable Build(Func<double, string> format)
    {
        var (title, columns) = suite.EstimatesProbabilities
            ? ("Breaking points in % (random / placed), and results without attack", ListColumnsByAttacker())
            : ($"Worst and median attack; {score.Name} and delay without attack", ListColumnsOfVersion1());
        string FormatMean(string design, Func<DesignBaseline, double?> getValue, string unit = "") =>
            baselines.Where(baseline => baseline.Design == design).Average(getValue) is { } mean
                ? format(mean) + unit
                : string.Empty;
        Column<string>[] accuracy =
            [new(score.Heading, design => FormatMean(design, baseline => baseline.Accuracy))];
        return ResultTable.Of(
            "answer",
            title,
            [
                new("Design", design => legend.Label(design)),
                .. columns,
                .. suite.Series.Any(series => series.Baseline.ReportsScores) ? accuracy : [],
                new("Delay", design => FormatMean(design, baseline => baseline.DelaySeconds, unit: " s")),
            ],
            suite.Designs);
    }

    private static string GetAttackerHeading(SuiteAttack attack) =>
        attack.Question == SuiteQuestion.Poisoning ? "Poisoners" : attack.UsesMecNodes ? "Sites" : "Voters";

    private static string FormatWeakest(BreakingPoint[] some)
    {
        var weakest = new WeakestPoint(some);
        return (weakest.Point is { } point ? $"{point.Result.Percent}" : NoBreak)
            + (weakest.IsUncertain ? SuiteWords.UncertainMark : string.Empty);
    }

    private IEnumerable<Column<string>> ListColumnsByAttacker() => suite.Attacks.GroupBy(GetAttackerHeading).Select(
        attacks => CreateColumn(attacks.Key, design =>
        {
            // Attackers who may choose their places can also stay where they are.
            BreakingPoint[] all = [.. GetPoints(design).Where(point => attacks.Contains(point.Case.Attack))];
            BreakingPoint[] random = [.. all.Where(point => !point.Case.Attack.IsPlaced)];
            return random.Length == all.Length ? FormatWeakest(all)
                : random.Length == 0 ? $"/ {FormatWeakest(all)}"
                : $"{FormatWeakest(random)} / {FormatWeakest(all)}";
        }));

    private IEnumerable<Column<string>> ListColumnsOfVersion1()
    {
        BreakingPoint? FindWeakest(string design) => new WeakestPoint(GetPoints(design)).Point;
        return
        [
            CreateColumn("Attack", design => FindWeakest(design)?.Case.Attack.Label ?? NoBreak),
            CreateColumn("At", design => FindWeakest(design) is { } point ? $"{point.Result.Percent} %" : NoBreak),
            CreateColumn("Median", FormatMedianBreak),
        ];
    }

    private Column<string> CreateColumn(string heading, Func<string, string> format) =>
        new(heading, design => decision.IsAttacked(design) ? format(design) : DesignStatus.Unattacked.ToWords());

    private IEnumerable<BreakingPoint> GetPoints(string design) =>
        decision.Points.Where(point => point.Case.Design == design);

    /// <summary>
    /// Formats the median over the attacks of a design's breaking share; of two middle values, the lower.
    /// </summary>
    private string FormatMedianBreak(string design)
    {
        var breaks = GetPoints(design).GroupBy(point => point.Case.Attack)
            .Select(ofAttack => new WeakestPoint(ofAttack).Point?.Result.Percent)
            .OrderBy(share => share ?? int.MaxValue);
        return breaks.ElementAt((suite.Attacks.Length - 1) / 2) is { } median ? $"{median} %" : NoBreak;
    }
}
