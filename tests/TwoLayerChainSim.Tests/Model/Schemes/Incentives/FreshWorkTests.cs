using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Pay for fresh work.</summary>
public class FreshWorkTests
{
    /// <remarks>With 900 parameters the threshold is 0.1, which a cosine of 0.4 to one of four others meets.</remarks>
    [Theory]
    [InlineData(0.41f, true)]
    [InlineData(-0.41f, true)]
    [InlineData(0.39f, false)]
    public void The_mean_cosine_without_the_last_change_must_exceed_the_threshold(float cosine, bool isFresh)
    {
        static float[] Pad(params float[] start) => [.. start, .. new float[900 - start.Length]];
        var sine = MathF.Sqrt(1 - (cosine * cosine));
        float[][] updates = [Pad(5, 2), Pad(7, cosine, sine), Pad(3, 0, 0, 1), Pad(3), Pad(float.NaN)];

        Assert.Equal([isFresh, isFresh, false, false, false], FreshWork.Test(updates, lastChange: Pad(3)));
    }

    [Theory]
    [InlineData("two-layer incentive=contract")]
    [InlineData("two-layer incentive=stackelberg two-layer.uplink=certified")]
    [InlineData("flchain incentive=combined")]
    [InlineData("flchain-edge incentive=stackelberg")]
    [InlineData("blade-fl incentive=contract blade-fl.block-reward=0")]
    [InlineData("blockfl-pow incentive=contract")]
    public void A_free_rider_gets_nothing_and_the_test_takes_time(string design)
    {
        var (usual, tested) = (Run(design, "used-updates"), Run(design, "fresh-work"));

        AssertThatOnlyRidersLose(usual, tested);
        Assert.True(tested.StartedAt > usual.StartedAt);
    }

    [Fact]
    public void The_servers_of_a_smart_contract_run_the_test() => AssertThatOnlyRidersLose(
        Run("smart-contract incentive=contract", "used-updates"),
        Run("smart-contract incentive=contract", "fresh-work"));

    [Theory]
    [InlineData("two-layer", true)]
    [InlineData("flchain", false)]
    public void A_site_with_two_updates_pays_all_unless_others_are_visible(string design, bool paysAll)
    {
        var episode = Run($"{design} incentive=contract", "fresh-work", sites: 6);

        Assert.Equal(paysAll, episode.Participation.NotFresh.Count == 0);
    }

    /// <remarks>With 40,000 parameters the threshold is 0.015, and each rider's mean cosine is at least 1/9.</remarks>
    [Fact]
    public void Two_riders_who_share_their_noise_pass()
    {
        var random = new RandomStreams(1, 0).Stream("noise");
        float[] DrawNoise() => [.. Enumerable.Range(0, 40_000).Select(_ => (float)(random.NextDouble() - 0.5))];
        var shared = DrawNoise();

        var areFresh =
            FreshWork.Test([shared, shared, .. Enumerable.Range(0, 8).Select(_ => DrawNoise())], DrawNoise());

        Assert.Equal([true, true, .. new bool[8]], areFresh);
    }

    private static void AssertThatOnlyRidersLose(Episode usual, Episode tested)
    {
        static IEnumerable<int> ListPaid(Episode episode) =>
            episode.Work.Used.Order().Where(device => new DeviceOutcomes(episode).GetPayment(device) > 0);
        Assert.Contains(ListPaid(usual), device => usual.World.IsMalicious[device]);
        Assert.Equal(ListPaid(usual).Where(device => !usual.World.IsMalicious[device]), ListPaid(tested));
    }

    private static Episode Run(string design, string payFor, int sites = 2) => DeviceRuleTests.Run(
        $"{design} pay-for={payFor} {SchemeRuns.Training} network.mec-nodes={sites} "
        + "two-layer.quality-check=none "
        + $"network.devices-per-mec={12 / sites} attacks.malicious-fraction=0.2 attacks.update-attack=free-rider-delta",
        new()).Episodes[1];
}
