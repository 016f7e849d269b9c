using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of the command <c>stress</c>: consensus failures and accuracy under attack.</summary>
internal static class StressReport
{
    /// <summary>
    /// Builds the figures, the answer (the findings in words) and the verdict from the rows of summary.csv.
    /// </summary>
    /// <param name="attacks">The attack of the malicious devices, which the verdict names.</param>
    public static ReportContent Build(IReadOnlyList<SummaryRow> summary, Legend legend, AttackOptions attacks)
    {
        // A section that fails is replaced by its fallback, so that the rest of the report is still written. LeftOut
        // has one sentence about each such section.
        var optional = new OptionalSections();
        var results = StressResults.From(summary) with { Legend = legend };
        var figures = optional.TryBuild("the figures", () => StressFigures.From(results), fallback: []);
        var answer = optional.TryBuild("the answer in words", () => StressAnswer.Describe(results), fallback: []);
        var conclusion = optional.TryBuild(
            "the verdict", () => StressConclusion.Build(results, attacks), fallback: null);
        return new ReportContent(figures, [.. StudyFinding.From("stress", Importance.Verdict, answer)])
        {
            Conclusion = conclusion,
            LeftOut = optional.LeftOut,
        };
    }
}
