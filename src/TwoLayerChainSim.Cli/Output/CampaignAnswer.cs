using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Studies.Tables;
using static System.FormattableString;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The short answer of the command <c>campaign</c>: whether any consensus protocol failed.</summary>
/// <remarks>
/// A protocol fails a scenario if it ends worse than the injected faults can explain. A stall or a safety violation
/// under more faults than the protocol tolerates is expected, and is no failure.
/// </remarks>
internal static class CampaignAnswer
{
    /// <summary>The verdicts that count as failures. <c>Limit</c> means that a simulation had to be cut off.</summary>
    private static readonly SwarmVerdict[] Failures =
        [SwarmVerdict.Violation, SwarmVerdict.NotLive, SwarmVerdict.Limit, SwarmVerdict.Crash];

    private static readonly SwarmVerdict[] ExpectedProblems =
        [SwarmVerdict.StalledAsExpected, SwarmVerdict.BrokenAsExpected];

    public static StudyAnswer Build(CampaignReport report, ulong seed, bool isInterrupted)
    {
        string[] failed =
            [.. report.Verdicts.Where(entry => Count(entry.Value, Failures) > 0).Select(entry => entry.Key)];
        var scenarios = Invariant($"{report.Scenarios:N0} {(report.Scenarios == 1 ? "scenario" : "scenarios")}");
        var verdict = failed.Length == 0
            ? $"No protocol failed in {scenarios} with random faults."
            : Invariant(
                $"{string.Join(", ", failed)} failed in {report.Unexpected:N0} of {scenarios} with random faults.");
        var table = ResultTable.Of(
            "answer",
            title: string.Empty,
            [
                new("Protocol", entry => entry.Key),
                new("Failed", entry => Count(entry.Value, Failures)),
                new("Safe and live", entry => Count(entry.Value, SwarmVerdict.SafeLive)),
                new("Too many faults", entry => Count(entry.Value, ExpectedProblems)),
                new("Inconclusive", entry => Count(entry.Value, SwarmVerdict.Unknown)),
            ],
            report.Verdicts.OrderByDescending(entry => Count(entry.Value, Failures)));
        StudyFinding[] caveats = [.. Caveat.From(CaveatKind.CoverageGap, ListGaps(report, isInterrupted))];

        var setup = Invariant($"Simulated: {report.Events:N0} events with seed {seed}; hash {report.TraceHash:x16}.");
        return new StudyAnswer(verdict, table) { ShowsExplanation = true }
            .With([.. caveats, new StudyFinding(StudyAnswer.SetupId, Importance.Setup, setup)]);
    }

    /// <summary>Lists the reasons why the campaign may have missed a bug.</summary>
    private static IEnumerable<string> ListGaps(CampaignReport report, bool isInterrupted)
    {
        if (isInterrupted)
        {
            yield return "Interrupted: the remaining scenarios were not run.";
        }

        if (report.UnknownShare > 0)
        {
            var percent = EstimateText.Significant(100 * report.UnknownShare, digits: 2);
            yield return $"{percent} % of the scenarios tested nothing, because no replica decided.";
        }

        var missedProbes = report.Probes.Count(probe => probe.Count == 0);
        if (missedProbes > 0)
        {
            yield return $"{missedProbes} of the {report.Probes.Length} rare situations in which bugs are likely "
                + "never occurred.";
        }
    }

    private static long Count(long[] scenariosByVerdict, params SwarmVerdict[] verdicts) =>
        verdicts.Sum(verdict => scenariosByVerdict[(int)verdict]);
}
