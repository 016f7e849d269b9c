using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Tests.Model.Consensus;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Conformance;

/// <summary>
/// A random consensus run derived from a seed. Links have random delay distributions, and lose, hold and duplicate
/// messages until the network heals. At most the tolerated number of replicas is faulty, and each replica proposes its
/// own value.
/// </summary>
internal sealed record ConsensusScenario(ulong Seed, int Replicas)
{
    public int Heights { get; init; } = 1;

    public int Faulty { get; init; }

    /// <summary>The kind of faults that the faulty replicas may have.</summary>
    public FaultModel FaultModel { get; init; } = FaultModel.Byzantine;

    public double Loss { get; init; }

    public double Disorder { get; init; }

    public int HealAfterUnits { get; init; }

    public SimDuration Processing { get; init; }

    /// <summary>Runs the scenario under the checkers for agreement, validity, integrity and quorums.</summary>
    public (ConsensusOutcome Outcome, ConsensusCheckers Checkers) Judge(CommitteeProtocol protocol)
    {
        var faults = Faults();
        var checkers = new ConsensusCheckers(Replicas, protocol.Quorum(Replicas), replica => faults[replica] is null);
        var committee = new TestCommittee(Replicas)
        {
            Seed = Seed,
            Law = Law(),
            Observer = checkers,
            Protocol = protocol,
            ApplicationOf = replica => new OwnValue(replica),
            FaultOf = replica => faults[replica],
            Rules = [new Weather(this, new RandomStreams(Seed, 0).Stream("weather"))],
            Options = new()
            {
                Heights = Heights,
                CheckpointInterval = 2,
                BaseTimeout = TestCommittee.Unit * 30,
                ProcessingTime = Processing,
                MessagesMax = 1_000_000,
                FirstLeader = (int)(Seed % (ulong)Replicas),
            },
        };
        return (committee.Decide(), checkers);
    }

    private Distribution Law() => (Seed % 4) switch
    {
        0 => new NormalDistribution(2, 1.1),
        1 => new ExponentialDistribution(2),
        2 => LogNormalDistribution.FromMoments(2, 4),
        _ => new NormalDistribution(1, 0),
    };

    private IReplicaFault?[] Faults()
    {
        var stream = new RandomStreams(Seed, 0).Stream("faults");
        var order = Enumerable.Range(0, Replicas).ToArray();
        stream.Shuffle<int>(order);
        var faults = new IReplicaFault?[Replicas];
        var coalition = new Coalition();
        foreach (var replica in order.Take(Faulty))
        {
            faults[replica] = FaultModel == FaultModel.Byzantine ? Fault(stream, coalition) : Stop(stream);
        }

        return faults;
    }

    private static IReplicaFault Stop(RandomStream stream)
    {
        var start = TestCommittee.Unit * stream.NextInt(30);
        var end = SimTime.Zero + start + (TestCommittee.Unit * stream.NextInt(100));
        return stream.NextInt(3) switch
        {
            0 => new SilentReplica(FaultWindow.Always),
            1 => new CrashedReplica(start),
            _ => new CrashedReplica(new FaultWindow(SimTime.Zero + start, end), pauses: stream.NextInt(2) == 0),
        };
    }

    private static IReplicaFault Fault(RandomStream stream, Coalition coalition)
    {
        var start = SimTime.Zero + (TestCommittee.Unit * stream.NextInt(30));
        var window = new FaultWindow(start, start + (TestCommittee.Unit * stream.NextInt(100)));
        return stream.NextInt(9) switch
        {
            0 => new SilentReplica(FaultWindow.Always),
            1 => new CrashedReplica(start - SimTime.Zero),
            2 => new WrongProposal(FaultWindow.Always),
            3 => new CrashedReplica(window),
            4 => new CrashedReplica(window, pauses: true),
            5 => new WithholdingReplica(FaultWindow.Always),
            6 => new DelayedLeader(TestCommittee.Unit * stream.NextInt(60), FaultWindow.Always),
            7 => new DoubleVotingReplica(coalition, FaultWindow.Always),
            _ => new EquivocatingReplica(coalition, WrongProposal.Corrupt, FaultWindow.Always),
        };
    }

    private sealed class Weather(ConsensusScenario scenario, RandomStream stream) : IMessageRule
    {
        public MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now)
        {
            if (now >= SimTime.Zero + (TestCommittee.Unit * scenario.HealAfterUnits))
            {
                return MessageVerdict.Pass;
            }

            var fate = stream.NextDouble();
            var delay = TestCommittee.Unit * stream.NextInt(20);
            return fate < scenario.Loss ? MessageVerdict.Drop
                : fate < scenario.Loss + scenario.Disorder
                    ? new(fate * 1000 % 2 < 1 ? MessageFate.Hold : MessageFate.Duplicate, delay)
                : MessageVerdict.Pass;
        }
    }
}

/// <summary>
/// An application that proposes its own value and accepts every replica's, so that disagreement is visible.
/// </summary>
internal sealed class OwnValue(int replica) : IReplicaApplication
{
    public Proposal Propose(int height) => new(Digest.Of([(byte)replica, (byte)height]), 8000);

    public bool IsValid(int height, Proposal proposal) => true;
}
