using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A point of the failure probability of consensus: which committees are tried, how often, with how many Byzantine.</summary>
/// <param name="Committee">A name of <see cref="TrialCommittees"/>.</param>
/// <param name="MaliciousDevices">Malicious devices among all; matters for local chains only.</param>
internal sealed record TrialPoint(
    string Committee, MisbehaviourEntry Misbehaviour, int ByzantineMecNodes, int MaliciousDevices, int Trials)
{
    /// <summary>The point that a scenario stands for: the first of each list of the verb stress.</summary>
    public static TrialPoint Of(string committee, ScenarioSettings settings)
    {
        var (stress, world) = (settings.Stress, settings.World);
        return new(
            committee,
            MisbehaviourCatalog.OfTrials.Single(entry => entry.Verb == stress.Misbehaviours[0]),
            stress.ByzantineMecNodes[0],
            Rounding.Nearest(stress.MaliciousDevices[0] / 100.0 * (world.MecNodes * world.DevicesPerMec)),
            stress.Trials);
    }
}

/// <summary>The committees that are tried, as they stand in the column of schemes.</summary>
internal static class TrialCommittees
{
    /// <summary>A shard drawn at random.</summary>
    public const string Shard = "shard";

    /// <summary>All MEC nodes in one committee.</summary>
    public const string Gmuc = "gmuc";

    /// <summary>All committees of an episode: a shard drawn at random and the local chains of its MEC nodes.</summary>
    public const string Episode = "episode";
}

/// <summary>Runs the trials of a point.</summary>
/// <param name="seed">Seed of the experiment; trial i has the streams of replication i.</param>
internal sealed class TrialRunner(WorldOptions options, TwoLayerOptions schemes, ulong seed)
{
    private readonly bool _hasLocalCommittees = ConsensusCatalog.Find(schemes.LocalConsensus).Committee is not null;

    /// <summary>How the trials of a point ended.</summary>
    public TrialReport Try(TrialPoint point, Action trialDone, CancellationToken cancellation)
    {
        var trials = new CommitteeTrials(options, schemes, point.Misbehaviour);
        var ends = new int[Enum.GetValues<TrialEnd>().Length];
        for (var trial = 0; trial < point.Trials; trial++)
        {
            cancellation.ThrowIfCancellationRequested();
            ends[(int)Try(trials, point, new(seed, trial))]++;
            trialDone();
        }

        var size = point.Committee == TrialCommittees.Gmuc ? options.MecNodes : options.ShardSize;
        var (voters, harmful) = LeastHarmful(schemes.Gmuc.Consensus, size, point.Misbehaviour);
        var isOne = point.Committee != TrialCommittees.Episode;
        return new()
        {
            Trials = point.Trials,
            NoProgress = ends[(int)TrialEnd.NoProgress],
            Captured = ends[(int)TrialEnd.Captured],
            Diverged = ends[(int)TrialEnd.Diverged],
            Size = isOne ? size : null,
            Tolerated = isOne ? harmful - 1 : null,
            ClosedForm = isOne ? new HypergeometricLaw(options.MecNodes, point.ByzantineMecNodes, voters).AtLeast(harmful) : null,
        };
    }

    /// <summary>
    /// How many of n members vote, v, and the least number of Byzantine ones among them that can do harm. Without their votes
    /// there is no quorum from v-Q+1 on; two quorums can share only them from 2Q-v on.
    /// </summary>
    internal static (int Voters, int Harmful) LeastHarmful(string protocol, int members, MisbehaviourEntry misbehaviour)
    {
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var (voters, quorum) = (committee.Voters(members), committee.Quorum(members));
        var stalls = voters - quorum + 1;
        return (voters, misbehaviour == EquivocatingReplica.Entry ? Math.Min(stalls, Math.Max(1, (2 * quorum) - voters)) : stalls);
    }

    private TrialEnd Try(CommitteeTrials trials, TrialPoint point, RandomStreams streams)
    {
        var draw = new TrialDraw(options, streams);
        bool IsByzantine(int mec) => draw.IsByzantineMec(mec, point.ByzantineMecNodes);
        if (point.Committee == TrialCommittees.Gmuc)
        {
            return trials.OfMecNodes(streams, [.. Enumerable.Range(0, options.MecNodes)], IsByzantine);
        }

        var worst = trials.OfMecNodes(streams, draw.Shard, IsByzantine);
        if (point.Committee == TrialCommittees.Episode && _hasLocalCommittees)
        {
            foreach (var cell in draw.Shard)
            {
                var end = trials.OfCell(
                    streams, cell, IsByzantine, device => draw.IsMaliciousDevice(device, point.MaliciousDevices));
                worst = (TrialEnd)Math.Max((int)worst, (int)end);
            }
        }

        return worst;
    }
}
