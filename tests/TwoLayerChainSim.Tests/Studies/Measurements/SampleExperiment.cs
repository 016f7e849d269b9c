using System.Globalization;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>
/// A small experiment with fixed numbers: two curves over episodes and two over a swept key, three replications.
/// </summary>
internal static class SampleExperiment
{
    public const string Key = "network.devices-per-mec";

    private static readonly string[] Schemes = ["flchain", "two-layer"];

    public static string Folder { get; } = Path.GetFullPath(Path.Combine(Path.GetTempPath(), "tlcs", "out"));

    public static ExperimentFacts Facts { get; } = new()
    {
        Title = "Sample",
        Version = "0.1.0",
        DataSet = "generated digits",
        DataSetSha256 = new string('a', 64),
        Verdicts =
            [new Verdict("two-layer is more accurate than FLchain", "held", true, "difference 0.05, CI [0.04, 0.06]")],
        Notes = ["ergodic rates replace long transfers"],
        Limitations = ["signatures are not computed"],
    };

    public static ResultPlan Plan { get; } =
        new("sample", "name: sample\n", [Key], [.. Results().Select(result => result.Run)]);

    public static MetricTable Table { get; } = new([Key], Results().SelectMany(result => result.Rows()));

    public static IReadOnlyList<ReplicationResult> Results()
    {
        var results = new List<ReplicationResult>();
        foreach (var scheme in Schemes)
        {
            var offset = scheme == "two-layer" ? 0.05 : 0;
            for (var replication = 0; replication < 3; replication++)
            {
                var wobble = 0.01 * (replication - 1);
                results.Add(ReplicationResult.Finished(
                    new RunKey("sample", scheme, [], replication, 42),
                    [.. Enumerable.Range(0, 4).Select(episode => new Measurement(
                        Metrics.Accuracy, 0.9 + offset - (0.4 / (episode + 1)) + (wobble * (1 + (0.1 * episode))),
                        episode, "digits"))]));
                foreach (var devices in (int[])[2, 10, 50])
                {
                    results.Add(ReplicationResult.Finished(
                        new RunKey(
                            "sample", scheme, [new SweptValue(Key, devices.ToString(CultureInfo.InvariantCulture))],
                            replication, 42),
                        [new Measurement(Metrics.Delay, (1.5 + (devices * (0.3 - offset))) * (1 + wobble))]));
                }
            }
        }

        return results;
    }

    /// <summary>Does what a command does: creates the folder, appends the missing runs and publishes.</summary>
    /// <param name="results">The runs that finish; null for all.</param>
    /// <param name="appended">A callback for each run that the journal has accepted.</param>
    /// <param name="plan">The planned runs; null for <see cref="Plan"/>.</param>
    /// <param name="buildContent">The builder of the report; null for the full comparison.</param>
    public static void Run(
        IResultStore store, bool force = false, bool resume = false, IEnumerable<ReplicationResult>? results = null,
        Action<ReplicationResult>? appended = null, ResultPlan? plan = null, ContentBuilder? buildContent = null,
        ExperimentFacts? facts = null)
    {
        plan ??= Plan;
        var location = new ResultLocation { Output = Folder, Force = force, Resume = resume };
        using var folder = ResultFolder.Create(location, plan, store, new FixedClock());
        if (folder.Finished is not null)
        {
            return;
        }

        foreach (var result in (results ?? Results()).Where(result => !folder.Holds(result.Run)))
        {
            folder.Append(result);
            appended?.Invoke(result);
        }

        facts = (facts ?? Facts) with { IsInterrupted = plan.Runs.Any(run => !folder.Holds(run)) };
        Publish(folder, facts, buildContent ?? BuildContent);
    }

    public static ReportContent BuildContent(MetricTable table, IReadOnlyList<SummaryRow> summary) =>
        ComparisonReport.BuildCurves(
            table, summary, Legend.OfSchemes, ComparisonFigures.Accuracy, ComparisonFigures.Delay);

    public static Figure[] DrawCurves(IReadOnlyList<SummaryRow> summary) =>
        [.. ComparisonFigures.Accuracy.Draw(summary), .. ComparisonFigures.Delay.Draw(summary)];

    public static ReportContent Publish(ResultFolder folder, ExperimentFacts facts, ContentBuilder buildContent)
    {
        var publication = new Publication(folder, facts);
        return publication.Finish(publication.WriteFigures(buildContent(publication.Table, publication.SummaryRows)));
    }

    /// <summary>A clock that stands at 13:15 on 20 November 2026.</summary>
    internal sealed class FixedClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => new(2026, 11, 20, 13, 15, 0, TimeSpan.Zero);
    }
}
