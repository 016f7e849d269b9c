using FsCheck;
using FsCheck.Fluent;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

public class BackboneNetworkTests
{
    private static readonly DelayDistribution Random =
        new(new NormalDistribution(2, 1.1), SimDuration.FromMilliseconds(100));

    [Fact]
    public void A_message_is_stored_and_forwarded_on_every_hop()
    {
        // 3 hops of 1000 bit / 1 Mbit/s = 1 ms sending and 7 ns propagation each.
        var probe = new BackboneProbe(BackboneProbe.Line(4, 1e6, BackboneProbe.Fixed(7)));

        probe.Network.Send(0, 3, 1000, probe, 1);
        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(new SimTime(3 * 1_000_007), probe.TimeOf(1));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    public void Packets_of_one_message_are_pipelined_over_the_hops(int packets)
    {
        // k packets over h hops end after (k + h − 1) sendings of one packet.
        var probe = new BackboneProbe(BackboneProbe.Line(4, 1e6, DelayDistribution.None));
        for (var i = 0; i < packets; i++)
        {
            probe.Network.Send(0, 3, 8000 / packets, probe, i);
        }

        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(new SimTime((packets + 2) * (8_000_000L / packets)), probe.Delivered[^1].At);
    }

    [Fact]
    public void A_link_queues_the_sending_of_messages_and_not_their_propagation()
    {
        // Ten messages of 1 ms sending over a link of 1 s propagation: 1.001, 1.002, ... and not 1, 2, 3 s.
        var probe = new BackboneProbe(BackboneProbe.Line(2, 1e6, BackboneProbe.Fixed(1_000_000_000)));
        for (var i = 0; i < 10; i++)
        {
            probe.Network.Send(0, 1, 1000, probe, i);
        }

        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(
            Enumerable.Range(1, 10).Select(i => 1_000_000_000 + (i * 1_000_000L)),
            probe.Delivered.Select(entry => entry.At.Nanoseconds));
    }

    [Fact]
    public void The_two_directions_of_a_link_do_not_wait_for_each_other()
    {
        var probe = new BackboneProbe(BackboneProbe.Line(2, 1e6, DelayDistribution.None));

        probe.Network.Send(0, 1, 1000, probe, 1);
        probe.Network.Send(1, 0, 1000, probe, 2);
        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(probe.TimeOf(1), probe.TimeOf(2));
    }

    [Fact]
    public void Twice_the_rate_halves_the_sending_and_leaves_the_propagation()
    {
        SimTime End(double rate)
        {
            var probe = new BackboneProbe(BackboneProbe.Line(3, rate, Random));
            probe.Network.Send(0, 2, 1000, probe, 1);
            probe.Simulator.Run();
            return probe.TimeOf(1);
        }

        Assert.Equal(2 * 500_000, (End(1e6) - End(2e6)).Nanoseconds);
    }

    [Fact]
    public void A_message_to_the_sending_node_arrives_at_once_but_through_the_calendar()
    {
        var probe = new BackboneProbe(BackboneProbe.Line(2, 1e6, Random));

        probe.Network.Send(1, 1, 1000, probe, 1);
        Assert.Empty(probe.Delivered);
        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(SimTime.Zero, probe.TimeOf(1));
    }

    [Fact]
    public void An_idle_node_changes_no_delay_of_the_others()
    {
        // mec3 has links to all, its own streams and no traffic.
        var three = new BackboneProbe(BackboneGraph.FullMesh(3, new()));
        var four = new BackboneProbe(BackboneGraph.FullMesh(4, new()));
        foreach (var probe in new[] { three, four })
        {
            Exchange(probe, 3);
        }

        Assert.Equal(three.Delivered, four.Delivered);
    }

    [Fact]
    public void Renumbered_nodes_with_the_same_names_have_the_same_delays()
    {
        // Streams belong to names.
        var plain = new BackboneProbe(BackboneProbe.Line(3, 1e6, Random));
        var mirrored = new BackboneProbe(new(
            [new("n2"), new("n1"), new("n0")], [new(0, 1, 1e6, Random), new(2, 1, 1e6, Random)]));

        plain.Network.Send(0, 2, 1000, plain, 1);
        mirrored.Network.Send(2, 0, 1000, mirrored, 1);
        plain.Simulator.Run(cancellation: TestContext.Current.CancellationToken);
        mirrored.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(plain.Delivered, mirrored.Delivered);
    }

    [Fact]
    public void Writing_the_ends_of_the_links_the_other_way_round_changes_nothing()
    {
        // The undirected links transposed.
        var graph = BackboneGraph.FullMesh(4, new());
        var plain = new BackboneProbe(graph);
        var transposed = new BackboneProbe(new(
            graph.Nodes, [.. graph.Links.Select(link => link with { From = link.To, To = link.From })]));
        Exchange(plain, 4);
        Exchange(transposed, 4);

        Assert.Equal(plain.Delivered, transposed.Delivered);
    }

    [Fact]
    public void Every_message_arrives_exactly_once_whatever_links_lose()
    {
        var sends = from at in Gen.Choose(0, 400_000_000)
                    from origin in Gen.Choose(0, 4)
                    from target in Gen.Choose(0, 4)
                    select (At: at, From: origin, To: target);
        Prop.ForAll(sends.ListOf().ToArbitrary(), Gen.Choose(0, 8).ToArbitrary(), (list, tenths) =>
        {
            var line = BackboneProbe.Line(5, 1e6, Random);
            var probe = new BackboneProbe(new(
                line.Nodes, [.. line.Links.Select(link => link with { LossProbability = tenths / 10.0 })]));
            foreach (var (index, (at, from, to)) in list.Index())
            {
                probe.Simulator.After(new(at), () => probe.Network.Send(from, to, 1000, probe, index));
            }

            probe.Simulator.Run();
            return Enumerable.Range(0, list.Count)
                .SequenceEqual(probe.Delivered.Select(entry => (int)entry.Token).Order());
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void A_lossy_link_loses_its_share_and_each_loss_costs_a_second()
    {
        var graph = new BackboneGraph(
            BackboneProbe.Nodes(2), [new(0, 1, 1e9, DelayDistribution.None) { LossProbability = 0.25 }]);
        var probe = new BackboneProbe(graph);
        for (var i = 0; i < 4000; i++)
        {
            probe.Network.Send(0, 1, 1, probe, i);
        }

        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        // Losses until 4000 successes of probability 3/4: mean 1333, deviation 42; 4.9 deviations are 207.
        Assert.InRange(probe.Delivered.Sum(entry => (int)entry.At.TotalSeconds), 1333 - 207, 1333 + 207);
        Assert.Equal(4000, probe.Delivered.Count);
    }

    /// <summary>Every node sends three messages to every other.</summary>
    private static void Exchange(BackboneProbe probe, int nodes)
    {
        for (var i = 0; i < 3 * nodes * nodes; i++)
        {
            var (from, to) = (i % nodes, i / nodes % nodes);
            probe.Network.Send(from, to, 100_000, probe, i);
        }

        probe.Simulator.Run();
    }

    [Theory]
    [InlineData(1_000_000, 2.1, 4.1)] // 1 Mbit per round trip of 0.2 s.
    [InlineData(1_000_000_000, 0.12, 0.13)] // The links bind.
    public void Messages_share_the_window_of_their_connection(long windowBits, double first, double second)
    {
        var graph = BackboneProbe.Line(3, 1e9, BackboneProbe.Fixed(50_000_000));
        var probe = new BackboneProbe(graph);
        var network = new BackboneNetwork(probe.Simulator, graph, new(1, 0)) { WindowBits = windowBits };
        network.Send(0, 2, 10_000_000, probe, 1);
        network.Send(0, 2, 10_000_000, probe, 2);
        network.Send(2, 0, 10_000_000, probe, 3);
        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(
            [first, second, first], ((long[])[1, 2, 3]).Select(id => Math.Round(probe.TimeOf(id).TotalSeconds, 9)));
        Assert.Equal(first, network.SampleTime(0, 2, 10_000_000, new RandomStream(1)).TotalSeconds, precision: 9);
    }
}
