using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>
/// A point at which the command <c>stress</c> estimates the failure probability of consensus. A trial simulates one
/// decision of a committee that may have Byzantine members.
/// </summary>
/// <param name="Committee">The kind of committee, a constant of <see cref="TrialCommittees"/>.</param>
/// <param name="MaliciousDevices">The number of malicious devices in the network; affects only local chains.</param>
/// <param name="Trials">The number of independent trials.</param>
internal sealed record TrialPoint(
    string Committee, MisbehaviourEntry Misbehaviour, int ByzantineMecNodes, int MaliciousDevices, int Trials)
{
    public const string MisbehavioursKey = "stress.misbehaviours";

    /// <summary>
    /// Limits the committee <see cref="TrialCommittees.Gmuc"/> to this many MEC nodes. They are the first ones, and the
    /// first of them are Byzantine. Default: no limit.
    /// </summary>
    public int? Members { get; init; }

    /// <summary>The outcomes of local chains that this point shares with others; null for none.</summary>
    public LocalTrialCache? LocalOutcomes { get; init; }

    /// <summary>
    /// Creates the point from the scenario's <c>stress</c> section. The study has already narrowed each list that it
    /// varies to this point's value, so the first item of each list is used.
    /// </summary>
    public static TrialPoint Create(string committee, ScenarioSettings settings)
    {
        var stress = settings.Stress;
        var world = settings.World;

        return new TrialPoint(
            committee,
            MisbehaviourCatalog.OfTrials.Single(entry => entry.Verb == stress.Misbehaviours[0]),
            stress.ByzantineMecNodes[0],
            Rounding.Nearest(stress.MaliciousDevices[0] / 100.0 * world.CountDevicesOfFirst(world.MecNodes)),
            stress.Trials);
    }
}

/// <summary>The kinds of committee in trials, as named in the result column <c>scheme</c>.</summary>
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
/// <param name="twoLayer">The options of the two-layer scheme, whose committees the trials simulate.</param>
/// <param name="seed">Seed of the experiment; trial i has the streams of replication i.</param>
internal sealed class TrialRunner(WorldOptions options, TwoLayerOptions twoLayer, ulong seed)
{
    private readonly bool _hasLocalCommittees = ConsensusCatalog.Find(twoLayer.LocalConsensus).Committee is not null;

    /// <summary>Runs all trials of a point and counts their outcomes.</summary>
    public TrialReport Run(TrialPoint point, Action trialDone, CancellationToken cancellation)
    {
        var committeeTrials = new CommitteeTrials(options, twoLayer, point.Misbehaviour);
        var outcomeCounts = new int[Enum.GetValues<TrialEnd>().Length];
        for (var trial = 0; trial < point.Trials; trial++)
        {
            cancellation.ThrowIfCancellationRequested();
            outcomeCounts[(int)RunTrial(committeeTrials, point, new RandomStreams(seed, trial))]++;
            trialDone();
        }

        var sites = point.Committee == TrialCommittees.Gmuc ? options.MecNodes : options.ShardSize;
        var size = point.Members ?? twoLayer.Gmuc.CountValidators(sites);
        var (voters, minimumHarmful) = CountMinimumHarmful(twoLayer.Gmuc.Consensus, size, point.Misbehaviour);

        // The closed form is the probability that randomly drawn voters include enough Byzantine nodes to make the
        // committee fail. It applies to a single committee only.
        var isSingleCommittee = point.Committee != TrialCommittees.Episode;
        return new TrialReport
        {
            Trials = point.Trials,
            NoProgress = outcomeCounts[(int)TrialEnd.NoProgress],

            Captured = outcomeCounts[(int)TrialEnd.Captured],
            Diverged = outcomeCounts[(int)TrialEnd.Diverged],
            Size = isSingleCommittee ? size : null,
            Tolerated = isSingleCommittee ? minimumHarmful - 1 : null,
            ClosedForm = isSingleCommittee && point.Members is null
                ? new HypergeometricLaw(options.MecNodes, point.ByzantineMecNodes, voters).AtLeast(minimumHarmful)
                : null,
        };
    }

    /// <summary>
    /// Returns the number of voters in a committee and the minimum number of Byzantine voters that can make it fail.
    /// </summary>
    /// <remarks>
    /// Some protocols let only a part of the members vote. With v voters and a quorum of Q, v - Q + 1 Byzantine voters
    /// can block every quorum. Two quorums overlap in at least 2Q - v voters, so that many equivocating voters can
    /// cause conflicting decisions.
    /// </remarks>
    internal static (int Voters, int Harmful) CountMinimumHarmful(
        string protocol, int members, MisbehaviourEntry misbehaviour)
    {
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var voters = committee.Voters(members);
        var quorum = committee.Quorum(members);
        var neededToBlock = voters - quorum + 1;
        var neededToConflict = Math.Max(1, (2 * quorum) - voters);
        var equivocates = misbehaviour == EquivocatingReplica.Entry;
        return (voters, equivocates ? Math.Min(neededToBlock, neededToConflict) : neededToBlock);
    }

    /// <summary>Runs one trial. For an episode, returns the worst outcome of its committees.</summary>
    private TrialEnd RunTrial(CommitteeTrials trials, TrialPoint point, RandomStreams streams)
    {
        if (point.Members is { } members)
        {
            return trials.OfMecNodes(streams, [.. Enumerable.Range(0, members)], mec => mec < point.ByzantineMecNodes);
        }

        var draw = new TrialDraw(options, streams);
        bool IsByzantine(int mec) => draw.IsByzantineMec(mec, point.ByzantineMecNodes);
        var sites = point.Committee == TrialCommittees.Gmuc ? [.. Enumerable.Range(0, options.MecNodes)] : draw.Shard;
        var validators = ShardLayout.SelectValidators(sites, twoLayer.Gmuc.Validators);
        var worst = trials.OfMecNodes(streams, validators, IsByzantine);
        if (point.Committee == TrialCommittees.Episode && _hasLocalCommittees)
        {
            foreach (var cell in draw.Shard)
            {
                TrialEnd Simulate() => trials.OfCell(
                    streams, cell, IsByzantine, device => draw.IsMaliciousDevice(device, point.MaliciousDevices));
                var trial = new LocalTrial(streams.Replication, cell, IsByzantine(cell), point.MaliciousDevices);
                var outcome = point.LocalOutcomes?.GetOrAdd(trial, Simulate) ?? Simulate();
                worst = (TrialEnd)Math.Max((int)worst, (int)outcome); // TrialEnd is ordered from best to worst.
            }
        }

        return worst;
    }
}
