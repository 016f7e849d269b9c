using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The small table in the answer of the attack suite, with a row per design.</summary>
internal sealed class SuiteSummary(
    SuitePlan suite, SuiteDecision decision, ImmutableArray<DesignBaseline> baselines, Legend legend,
    LearningScore score)
{
    private const string NoBreak = "-";

    /// <param name="format">Formats the accuracy and the delay.</param>
    public ResultTable Build(Func<double, string> format)
    {
        string FormatMean(string design, Func<DesignBaseline, double?> getValue, string unit = "") =>
            baselines.Where(baseline => baseline.Design == design).Average(getValue) is { } mean
                ? format(mean) + unit
                : string.Empty;
        Column<string>[] accuracy =
            [new(score.Heading, design => FormatMean(design, baseline => baseline.Accuracy))];
        return ResultTable.Of(
            "answer",
            "Breaking points in % (random / placed), and results without attack",
            [
                new("Design", design => legend.Label(design)),
                .. ListColumnsByAttacker(),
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

    private Column<string> CreateColumn(string heading, Func<string, string> format) =>
        new(heading, design => decision.IsAttacked(design) ? format(design) : DesignStatus.Unattacked.ToWords());

    private IEnumerable<BreakingPoint> GetPoints(string design) =>
        decision.Points.Where(point => point.Case.Design == design);
}
