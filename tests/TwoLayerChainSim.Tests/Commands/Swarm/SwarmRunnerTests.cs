using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Tests.Commands.Swarm;

/// <summary>The verdicts of single scenarios, the liveness deadline, and explicitly listed message faults.</summary>
public class SwarmRunnerTests
{
    private static readonly CommitteeProtocol Pbft = ConsensusCatalog.FindCommittee("pbft");

    public static TheoryData<string> Protocols => [.. SwarmGenerator.AllProtocols];

    [Theory]
    [MemberData(nameof(Protocols))]
    public void A_record_without_faults_is_safe_and_live(string protocol) =>
        Assert.Equal(SwarmVerdict.SafeLive, SwarmRunner.Run(new() { Protocol = protocol }).Verdict);

    [Fact]
    public void A_quorum_that_is_missing_from_the_beginning_stalls()
    {
        var record = new SwarmRecord { Faults = [new(0, CrashedReplica.Entry), new(1, SilentReplica.Entry)] };
        var result = SwarmRunner.Run(record);
        Assert.Equal((SwarmVerdict.StalledAsExpected, 0), (result.Verdict, result.Decisions));
    }

    [Fact]
    public void A_minority_that_is_cut_off_for_ever_does_not_keep_the_rest_from_deciding()
    {
        var record = new SwarmRecord { Partitions = [new(0, PartitionPeriod.Never, false, 0b0001)] };
        var result = SwarmRunner.Run(record);
        Assert.Equal((SwarmVerdict.SafeLive, 3), (result.Verdict, result.Decisions));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_single_replica_that_starts_crashed_decides_after_it_recovers(bool pause) => Assert.Equal(
        SwarmVerdict.SafeLive,
        SwarmRunner.Run(new()
        {
            Replicas = 1,
            Faults = [new(0, CrashedReplica.Entry) { StopUs = 200_000, Pause = pause }],
        }).Verdict);

    [Fact]
    public void A_quorum_of_2f_is_a_violation() => Assert.Contains(
        Enumerable.Range(0, 50),
        seed =>
            SwarmRunner.Run(new() { Seed = (ulong)seed, Faults = [new(0, TwinReplica.Entry) { Variant = 1 }] }, new()
            {
                ProtocolOverride = Pbft with { Quorum = n => 2 * BftQuorum.Faults(n) },
            }) is
            {
                Verdict: SwarmVerdict.Violation,
                Signature: "prepared: a correct replica votes to commit what no quorum has prepared"
            });

    [Fact]
    public void Timers_that_never_grow_are_not_live()
    {
        // Views that are shorter than the delays need growing timers.
        var record = new SwarmRecord { BaseTimeoutUs = 50_000 };
        var planted = Pbft with
        {
            Create = (settings, context, application) => new Pbft(settings, new Impatient(context), application),
        };
        Assert.Equal(
            (SwarmVerdict.SafeLive, SwarmVerdict.NotLive),
            (SwarmRunner.Run(record).Verdict, SwarmRunner.Run(record, new() { ProtocolOverride = planted }).Verdict));
    }

    [Fact]
    public void Code_that_throws_is_a_crash()
    {
        var planted = Pbft with
        {
            Create = (settings, context, application) => new Pbft(settings, new Broken(context), application),
        };
        var result = SwarmRunner.Run(new(), new() { ProtocolOverride = planted });
        Assert.Equal((SwarmVerdict.Crash, "InvalidOperationException: planted"), (result.Verdict, result.Reason));
    }

    [Fact]
    public void An_endless_message_exchange_reaches_the_limit()
    {
        var planted = Pbft with { Create = (settings, context, application) => new Echo(context) };
        var record = new SwarmRecord { MeanDelayUs = 0 };
        Assert.Equal(SwarmVerdict.Limit, SwarmRunner.Run(record, new() { ProtocolOverride = planted }).Verdict);
    }

    [Fact]
    public void A_run_that_depends_on_the_runs_before_it_is_a_violation()
    {
        var runs = 0;
        var planted = Pbft with
        {
            Create = (settings, context, application) => new Pbft(
                settings with { BaseTimeout = settings.BaseTimeout + new SimDuration(++runs) },
                context,
                application),
        };
        CampaignOptions options =
            new() { Scenarios = 20, RepeatOneIn = 1, Threads = 1, ProtocolOverride = planted, Protocols = ["pbft"] };
        var report = new SwarmCampaign(options).Run(stop: TestContext.Current.CancellationToken);
        Assert.Contains(
            report.Failures, failure => failure.Result.Signature == "determinism: two runs of one record differ");
    }

    [Fact]
    public void The_deadline_covers_the_timeouts_of_the_faulty_leaders_and_one_correct_leader()
    {
        // Largest timer 40 s, longer than what 20 hops take; f = 1: the running view, two bad leaders, a good one; 3
        // hops.
        var record = new SwarmRecord { HealUs = 7_000_000 };
        var clock = new LivenessClock(record, faults: 1);
        clock.Watch(new Sink(), 2).SetTimer(0, SimDuration.FromSeconds(40));
        clock.Restart(default, 0);
        Assert.Equal(7 + (40 * (1 + 2 + 4 + 8)) + (3 * 0.4), clock.Deadline.TotalSeconds, 9);
    }

    [Fact]
    public void Listing_the_drawn_message_faults_gives_the_same_run()
    {
        var generator = new SwarmGenerator(["pbft"]);
        for (var seed = 0UL; seed < 200; seed++)
        {
            var drawn = generator.Draw(seed);
            var result = SwarmRunner.Run(drawn, new() { ListMessageFaults = true });
            var frozen = SwarmRunner.Freeze(drawn, result);
            Assert.Equal(result.TraceHash, SwarmRunner.Run(frozen).TraceHash);
        }
    }

    [Fact]
    public void More_byzantine_replicas_than_tolerated_cause_a_detected_violation()
    {
        var report = new SwarmCampaign(new() { Scenarios = 4000, Seed = 5, Protocols = ["pbft"] })
            .Run(stop: TestContext.Current.CancellationToken);
        Assert.True(report.Count(SwarmVerdict.BrokenAsExpected) > 0, "no violation was noticed above the bound");
    }

    /// <summary>A faulty protocol that answers every message with a broadcast.</summary>
    private sealed class Echo(IReplicaContext context) : IConsensusProtocol
    {
        public void Start() => context.Broadcast(new(MessageKind.Request, 0, 0, default));

        public void Receive(in ConsensusMessage message) => context.Broadcast(message);

        public void TimerExpired(int timer)
        {
        }
    }

    private sealed class Sink : IReplicaContext
    {
        public void Send(int receiver, in ConsensusMessage message)
        {
        }

        public void Broadcast(in ConsensusMessage message)
        {
        }

        public void SetTimer(int timer, SimDuration delay)
        {
        }

        public void CancelTimer(int timer)
        {
        }

        public void Commit(Decision decision)
        {
        }
    }

    private sealed class Impatient(IReplicaContext inner) : ReplicaContextDecorator(inner)
    {
        public override void SetTimer(int timer, SimDuration delay) =>
            base.SetTimer(timer, new(50_000_000));
    }

    private sealed class Broken(IReplicaContext inner) : ReplicaContextDecorator(inner)
    {
        public override void Commit(Decision decision) => throw new InvalidOperationException("planted");
    }
}
