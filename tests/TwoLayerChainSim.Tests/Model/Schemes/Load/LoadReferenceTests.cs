using System.Text.Json;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>
/// The schemes on shared MEC nodes against an independent simulation of the load model (load.json): the same stations,
/// and a stand-in for what happens in the cells.
/// </summary>
[Trait("Category", "Soak")]
public class LoadReferenceTests
{
    /// <summary>The reference has five replications; that is the t quantile of their interval.</summary>
    private const double Replications = 5, Quantile = 2.776;

    private static readonly JsonElement Reference = ReferenceData.Load("load.json");

    private static readonly Dictionary<string, Func<LoadReport, double>> Measured = new()
    {
        ["delay_mean_s"] = report => report.Delays.Average(delay => delay.TotalSeconds),
        ["delay_p95_s"] = report => report.DelaySeconds(0.95),
        ["episodes_per_s"] = report => report.EpisodesPerSecond,
        ["parts_per_block"] = report => (double)report.Chains.Parts / report.Chains.Blocks,
        ["parts_per_task"] = report => (double)report.Parts / report.Delays.Length,
        ["crossing_bytes_per_episode"] = report => report.CrossingBits / 8.0 / report.Delays.Length,
        ["use_chain"] = report => report.Busy[(int)StationKind.Chain],
        ["use_processor"] = report => report.Busy[(int)StationKind.Processor],
        ["use_store"] = report => report.Busy[(int)StationKind.Store],
    };

    /// <summary>Cases that add no coverage and take twice as long as all others together.</summary>
    private static readonly string[] LeftOut =
    [
        "near, T=12, S=3", "near, T=12, S=12", "near, T=6, S=2", "near, T=6, S=6", "near, T=24, S=4", "far, T=12, S=2",
        "everywhere, T=4, S=6", "digests, near, T=12, S=6", "chain a task, T=48, m=10", "30 devices, T=12, S=6",
    ];

    public static TheoryData<string> Systems =>
        [
            .. Reference.At("configurations").EnumerateArray().Select(system => system.At("name").GetString()!)
                .Except(LeftOut),
        ];

    [Theory]
    [MemberData(nameof(Systems))]
    public void Shared_nodes_behave_as_in_an_independent_simulation(string name)
    {
        var system =
            Reference.At("configurations").EnumerateArray().Single(system => system.At("name").GetString() == name);
        var (changes, expected) = (system.At("changes"), system.At("expected"));
        var seconds = (changes.TryGetProperty("horizon", out var horizon)
            ? horizon
            : Reference.At("defaults", "horizon")).GetDouble();

        var report = LoadCase.Of(changes).Run((int)(seconds / expected.Number("delay_mean_s", "mean"))).Load!;

        var wrong = Measured.Select(one => Difference(expected.Mean(one.Key), one.Value(report))).OfType<string>();
        Assert.Equal("", string.Join("; ", wrong));
    }

    /// <summary>One replication has the same variance as a reference replication of equal length.</summary>
    private static string? Difference(ReferenceMean expected, double actual)
    {
        var (ours, theirs) = (expected.Ci95 * Math.Sqrt(Replications) / Quantile, expected.Ci95 / 1.96);
        var tolerance = (3 * Math.Sqrt((ours * ours) + (theirs * theirs))) + (0.01 * expected.Mean);
        return Math.Abs(actual - expected.Mean) <= tolerance
            ? null
            : FormattableString.Invariant($"{expected.What} is {actual:g4}, not {expected.Mean:g4} ± {tolerance:g2}");
    }
}
