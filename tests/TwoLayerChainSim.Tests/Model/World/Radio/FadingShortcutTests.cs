using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.World.Radio;

/// <summary>The shortcuts of block fading give exactly the results of the plain computation.</summary>
public class FadingShortcutTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(64)]
    [InlineData(301)]
    public void The_worst_ratio_of_a_multicast_is_the_minimum_over_its_links(int receivers)
    {
        var draws = new RandomStream((ulong)receivers);
        var path = new RadioPath(
        [
            .. Enumerable.Range(0, receivers)
                .Select(i => new RadioLink(StableHash.Mix((ulong)i), 1e7 * Math.Exp(5 * draws.NextDouble()), 1e5)),
        ]);

        for (var block = 0; block < 500; block++)
        {
            var bandwidthHz = block % 3 == 0 ? 1e6 : 2e6;
            Assert.Equal(
                path.Links.Min(link => link.MeanSnr(bandwidthHz) * BlockFading.PowerGain(link.Key, block)),
                path.WorstSnr(bandwidthHz, block));
        }
    }

    [Theory]
    [InlineData(Contention.EqualShare)]
    [InlineData(Contention.Fifo)]
    [InlineData(Contention.Dedicated)]
    public void Looking_ahead_saves_events_and_changes_no_time(Contention contention)
    {
        for (var seed = 0UL; seed < 20; seed++)
        {
            // A channel whose causes are recorded has an event for each block.
            var (plain, plainUnsent) = RunBusyChannel(contention, seed, new CauseRecorder(new LadderCalendar()));
            var (ahead, aheadUnsent) = RunBusyChannel(contention, seed, new LadderCalendar());

            Assert.Equal(plain.Ended, ahead.Ended);
            Assert.Equal(plain.Airtime, ahead.Airtime);
            Assert.Equal(plainUnsent, aheadUnsent);
            Assert.True(2 * ahead.Simulator.ExecutedEvents < plain.Simulator.ExecutedEvents);
        }
    }

    /// <summary>Starts and aborts transfers and lends bandwidth, half of the time exactly at a block's end.</summary>
    private static (ChannelProbe Probe, List<long> UnsentBits) RunBusyChannel(
        Contention contention, ulong seed, IEventCalendar calendar)
    {
        var probe = new ChannelProbe(new() { BandwidthHz = 1e6, Contention = contention }, calendar: calendar);
        var draws = new RandomStream(seed);
        var unsentBits = new List<long>();
        SimDuration DrawTime() => SimDuration.FromMilliseconds(5 * draws.NextInt(4000));
        for (var i = 0; i < 12; i++)
        {
            var sender = draws.NextInt(6);
            var path = ChannelProbe.Path(snr: 20, key: (ulong)i);
            probe.StartAt(DrawTime(), sender, path, sizeBits: 1 + draws.NextInt(i == 0 ? 30_000_000 : 4_000_000), i);
            if (i % 3 == 2)
            {
                probe.Simulator.After(DrawTime(), () => probe.Channel.Lend(0.1));
                probe.Simulator.After(
                    DrawTime(), () => unsentBits.Add(probe.Channel.Abort(transfer => transfer.Sender == sender)));
            }
        }

        probe.Simulator.Run();
        return (probe, unsentBits);
    }
}
