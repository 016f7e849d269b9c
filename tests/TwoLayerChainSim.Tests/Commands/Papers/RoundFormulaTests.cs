using TwoLayerChainSim.Commands.Papers.Kim2018;
using TwoLayerChainSim.Commands.Papers.Survey2021;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>Closed forms of queues and of rounds that fork, against independently computed values.</summary>
public class RoundFormulaTests
{
    [Fact]
    public void Erlang_queues_have_the_reference_values()
    {
        foreach (var row in ReferenceData.Load("s2_queue.json").At("mmc").EnumerateArray())
        {
            var queue = new ErlangQueue(row.Number("lam"), row.Number("mu"), (int)row.Number("c"));
            Assert.Equal(row.Number("P_wait"), queue.WaitProbability, 1e-12);
            Assert.Equal(row.Number("Wq"), queue.WaitSeconds, 1e-12);
            Assert.Equal(row.Number("W"), queue.TotalSeconds, 1e-12);
        }
    }

    [Fact]
    public void Eq_3_of_the_survey_has_the_reference_values()
    {
        foreach (var row in ReferenceData.Load("s2_queue.json").At("survey_eq3").EnumerateArray())
        {
            var after = row.Number("tau_global") + row.Number("tau_gdn");
            Assert.Equal(
                row.Number("T_n"), Eq3.Round(row.Number("tau_out") + row.Number("T_g"), row.Number("p_fork"), after),
                1e-12);
        }
    }

    [Fact]
    public void Rounds_of_synchronous_FLchain_have_the_reference_values()
    {
        foreach (var row in ReferenceData.Load("s2_queue.json").At("sflchain").EnumerateArray())
        {
            // At 0 dB a link carries as many bits per second as it has Hz.
            var chain = new BlockFlDelayModel
            {
                Devices = (int)row.Number("K"),
                Miners = (int)row.Number("M"),
                BandwidthHz = row.Number("C_P2P"),
                SnrDb = 0,
                UpdateBits = row.Number("S_tr"),
                HeaderBits = row.Number("S_h"),
            };
            var attempt = row.Number("d_bf") + row.Number("d_bg") + chain.BlockTransferSeconds;
            var after = row.Number("d_agg") + row.Number("d_bd_at_1Mbps");
            var fork = chain.ForkProbability(row.Number("lam"));
            Assert.Equal(row.Number("p_fork"), fork, 1e-12);
            Assert.Equal(1, Eq3.Round(attempt, fork, after) / row.Number("T_iter"), 1e-9);
        }
    }
}
