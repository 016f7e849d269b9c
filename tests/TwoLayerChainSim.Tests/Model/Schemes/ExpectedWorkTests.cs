using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Work and energy of processors, counted by hand or drawn.</summary>
public class ExpectedWorkTests
{
    private static readonly SimulatedWorld World = SchemeRuns.World(
        "time-unit=100 ms", "consensus.processing=0.05 t", "devices.cpu-min=1 GHz", "devices.cpu-max=3 GHz");

    /// <summary>
    /// Of 4 members the leader proposes to 3, the 3 others answer to 3 each, and all 4 vote to 3 each (Castro and
    /// Liskov 1999): 24 messages, 6 for each member, of 5 ms at 2 GHz.
    /// </summary>
    [Fact]
    public void The_work_of_a_committee_member_follows_from_its_received_messages() =>
        Assert.Equal(6 * 0.005 * 2e9, ExpectedWork.OfMessages(World, "pbft", 4), 1e-3);

    [Fact]
    public void A_mining_race_ends_with_the_first_block_found()
    {
        const int races = 4_000;
        var draws = new RandomStreams(1, 0).Stream("races");
        var seconds = Enumerable.Range(0, races)
            .Select(_ => Enumerable.Range(0, 5).Min(_ => draws.NextExponential() / 0.25)).Average();

        // An exponential time has a standard deviation as large as its mean.
        Assert.InRange(((seconds * 2e9 / ExpectedWork.OfRace(World, 0.25, 5)) - 1) * Math.Sqrt(races), -3, 3);
    }

    /// <summary>
    /// A chip that draws 0.8 W at 2 GHz, for 3 s and for 5 s; at half the frequency it draws an eighth.
    /// </summary>
    [Fact]
    public void Energy_is_power_times_time()
    {
        var devices = new DeviceOptions { CpuMinHz = 1e9, CpuMaxHz = 3e9, EnergyCoefficient = 0.8 / 8e27 };
        var meter = new EnergyMeter(new WorldOptions { Devices = devices });
        meter.Process(deviceSeconds: 3, mecSeconds: 5);
        Assert.Equal((2.4, 4.0), (Math.Round(meter.DeviceJoules, 9), Math.Round(meter.MecJoules, 9)));

        meter.Compute(device: 0, cycles: 3 * 2e9, frequencyHz: 2e9, fullSpeedHz: 2e9);
        Assert.Equal(4.8, meter.DeviceJoules, 1e-9);

        meter.Compute(device: 0, cycles: 3 * 1e9, frequencyHz: 1e9, fullSpeedHz: 2e9);
        Assert.Equal(5.1, meter.DeviceJoules, 1e-9);
    }
}
