using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Local chains whose voters deliver no update in time.</summary>
public class LateVoterTests
{
    /// <summary>About half of these phones need more than the deadline.</summary>
    private static readonly string[] City =
    [
        "environment=metro-5g", "network.mec-nodes=4", "network.devices-per-mec=20", "movement.churn=0",
        "learning.parameters=1000000", "learning.operations=150000000", "collection.deadline=45s",
        "two-layer.lmuc-committee=2", "episodes=3",
    ];

    [Theory]
    [InlineData("two-layer.early-validation=true")]
    [InlineData("two-layer.early-validation=false")]
    [InlineData("two-layer.uplink=certified")]
    [InlineData("two-layer.reference-trainer=devices")]
    [InlineData("attacks.malfunctioning-mec-nodes=1")]
    [InlineData("learning.deadline=45s")]
    [InlineData("collection.drop-out=0.2")]
    public void Every_cell_decides_every_block_with_a_full_committee(string setting)
    {
        var run = SchemeRuns.Run("two-layer", [.. City, setting]);

        var localChains = run.Run.Tasks[0].Scheme.Chains.Take(4);
        var mecNodes = run.Run.World.Options.MecNodes;
        Assert.All(run.Reports, report => Assert.True(report.Incentive.Late > 0));
        Assert.All(localChains, chain => Assert.Equal(
            [2, 2, 2], chain.Committees.Select(committee => committee!.Members.Count(node => node >= mecNodes))));
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    [Theory]
    [InlineData("two-layer.early-validation=true")]
    [InlineData("two-layer.early-validation=false")]
    public void A_substitute_waits_for_the_updates_of_the_others(string validation)
    {
        // Four of eight updates arrive. Without D2D and a reference, only a substitute adds to the downlink's traffic.
        string[] settings =
        [
            validation, "network.mec-nodes=1", "network.devices-per-mec=8", "d2d.enabled=false", "episodes=1",
            "collection.share=0.5", "two-layer.lmuc-committee=1", "two-layer.quality-check=none",
            "learning.parameters=1000000", "learning.operations=1000000000", "radio.downlink-bandwidth=1 MHz",
        ];

        var reports = Enumerable.Range(1, 8)
            .Select(seed => SchemeRuns.Run("two-layer", [.. settings, $"seed={seed}"]).First)
            .ToArray();

        // A punctual voter is sent at most four updates and the model. A late one is sent the four that arrive, its
        // substitute three of them, and then the model follows.
        var delays = reports.ToLookup(
            report => report.Effort.DownlinkBits >= 8 * 32e6, report => report.Delay.LocalChain.TotalSeconds);
        Assert.True(delays[true].Min() > delays[false].Max() + 3);
    }

    [Fact]
    public void A_cell_without_a_punctual_device_loses_its_block()
    {
        var run = SchemeRuns.Run("two-layer", "collection.deadline=1 us");

        Assert.All(run.Reports, report => Assert.Equal(3, report.Counts.Lost));
        Assert.All(run.Verdicts.Take(3), verdict => Assert.Equal(VerdictKind.NoProgress, verdict.Kind));
    }

    [Fact]
    public void Ties_do_not_always_go_to_the_same_devices()
    {
        var voters = Enumerable.Range(1, 8).Select(seed =>
        {
            var run = SchemeRuns.Run("two-layer", $"seed={seed}", "episodes=1", "two-layer.lmuc-committee=1");
            return run.Run.Tasks[0].Scheme.Chains[0].Committees[0]!.Members.Max();
        });

        Assert.True(voters.Distinct().Count() > 2);
    }
}
