using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>The part of <see cref="SampleExperiment"/> that the crash tests repeat for every disk step.</summary>
/// <remarks>
/// It has six runs and one figure, which cover every kind of journal line and file. More would only repeat these steps.
/// </remarks>
internal static class CrashSample
{
    /// <summary>Two replications of both schemes over episodes, and one run of each with a swept key.</summary>
    public static IReadOnlyList<ReplicationResult> Results { get; } =
    [
        .. SampleExperiment.Results().Where(result =>
            result.Run is { Swept: [], Replication: < 2 } or { Swept: [{ Value: "2" }], Replication: 0 }),
    ];

    public static ResultPlan Plan { get; } =
        new("sample", "name: sample\n", [SampleExperiment.Key], [.. Results.Select(result => result.Run)]);

    public static void Run(
        IResultStore store, bool force = false, bool resume = false, IEnumerable<ReplicationResult>? results = null,
        Action<ReplicationResult>? appended = null) =>
        SampleExperiment.Run(
            store, force, resume, results ?? Results, appended, Plan, BuildOneFigure,
            SampleExperiment.Facts with { Version = ToolVersion.Text });

    private static ReportContent BuildOneFigure(MetricTable table, IReadOnlyList<SummaryRow> summary)
    {
        var content = SampleExperiment.BuildContent(table, summary);
        return content with { Figures = [.. content.Figures.Take(1)] };
    }
}
