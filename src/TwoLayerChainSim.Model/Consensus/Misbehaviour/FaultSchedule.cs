using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The faults of a plan in one replication. It chooses their victims and applies them to committees.</summary>
/// <param name="plan">The list of all faults of the run.</param>
/// <param name="mecNodes">Number of MEC nodes. Node numbers start with the MEC nodes, followed by the devices.</param>
/// <param name="deviceIds">The stable id of each device, which keys its random draws.</param>
/// <param name="streams">The random streams of the replication. Each fault has its own, named after it.</param>
public sealed class FaultSchedule(FaultPlan plan, int mecNodes, IReadOnlyList<long> deviceIds, RandomStreams streams)
{
    /// <summary>
    /// For each fault of the plan, a flag per device or per MEC node that is true for a victim. The array is empty for
    /// a fault whose victims are chosen per committee.
    /// </summary>
    private readonly ImmutableArray<bool[]> _victimFlags =
        [.. plan.Faults.Select(fault => fault.On switch
        {
            FaultTarget.Devices =>
                fault.Select.Choose(deviceIds.Count, idOf: device => deviceIds[device], CreateDraw(streams, fault)),
            // MEC nodes have negative ids, as in GetStableId.
            FaultTarget.MecNodes => fault.Select.Choose(mecNodes, idOf: mec => -1 - mec, CreateDraw(streams, fault)),
            _ => [],
        })];

    private readonly ImmutableArray<FaultCounter> _counters = [.. plan.Faults.Select(_ => new FaultCounter())];

    private readonly bool _slowsDevices = plan.Faults.Any(fault => fault.Kind == SlowDevice.Entry);
    private readonly bool _hasOutages = plan.Faults.Any(fault => fault.Kind == MecOutage.Entry);

    /// <summary>The outages of MEC nodes that a user's simulated process causes, in addition to the plan.</summary>
    internal UnplannedOutages UnplannedOutages { get; } = new();

    /// <summary>What each fault of the plan has hit so far.</summary>
    internal IEnumerable<FaultHits> Hits => plan.Faults.Select((fault, i) => new FaultHits(
        fault.Name, _counters[i].FirstEpisode, _counters[i].LastEpisode,
        HasVictims: _victimFlags[i].Length == 0 || _victimFlags[i].Contains(true)));

    /// <summary>Returns the factor by which a device computes more slowly in an episode; 1 without a fault.</summary>
    /// <param name="start">The start time of the episode.</param>
    public double Slowness(int device, int episode, SimTime start) => !_slowsDevices
        ? 1
        : GetActiveFaults(SlowDevice.Entry, device, episode, start)
            .Aggregate(1.0, (slowness, fault) => slowness * fault.Factor);

    /// <summary>Returns true if a MEC node is down in an episode.</summary>
    /// <param name="start">The start time of the episode.</param>
    public bool IsDown(int mec, int episode, SimTime start) =>
        UnplannedOutages.IsDown(mec, start)
        || (_hasOutages && GetActiveFaults(MecOutage.Entry, mec, episode, start).Any());

    /// <summary>Counts the episode-long faults that hit any of the sites or devices at work in an episode.</summary>
    /// <param name="kind">Says whether the nodes are MEC nodes or devices.</param>
    internal void CountEpisodeHits(FaultTarget kind, IEnumerable<int> nodes, int episode, SimTime start)
    {
        foreach (var (i, fault) in plan.Faults.Index())
        {
            var isActive = fault.Kind.LastsEpisodes && fault.On == kind && fault.MayBeOn(episode, start, start);
            if (isActive && nodes.Any(node => _victimFlags[i][node]))
            {
                _counters[i].AddHit(episode);
            }
        }
    }

    /// <summary>Returns the committee with all applicable faults; the same instance if none applies.</summary>
    /// <param name="scene">The circumstances of the committee's run, such as its chain, episode and time.</param>
    public CommitteeWiring Apply(CommitteeWiring wiring, CommitteeScene scene) => Apply(wiring, scene, applied: []);

    /// <inheritdoc cref="Apply(CommitteeWiring, CommitteeScene)"/>
    /// <param name="applied">Receives the applied faults, which must be told when the consensus run has ended.</param>
    internal CommitteeWiring Apply(CommitteeWiring wiring, CommitteeScene scene, List<FaultScene> applied)
    {
        var coalition = new Coalition();
        for (var i = 0; i < _victimFlags.Length; i++)
        {
            var fault = plan.Faults[i];

            // For a fault that lasts whole episodes, only the episode's start counts; for any other fault, the whole
            // duration of the committee's run.
            var isActive = fault.Kind.LastsEpisodes
                ? fault.MayBeOn(scene.Episode, scene.EpisodeStart, scene.EpisodeStart)
                : fault.MayBeOn(scene.Episode, scene.Now, scene.LatestEnd);
            if (!isActive || (fault.Layers & scene.Layer) == 0)
            {
                continue;
            }

            var replicas = ChooseVictims(fault, _victimFlags[i], wiring, scene);
            if (!replicas.IsEmpty || fault.On == FaultTarget.Links)
            {
                applied.Add(new FaultScene(fault, replicas, scene, coalition, wiring, streams)
                {
                    Counter = _counters[i],
                });
                wiring = applied[^1].Play();
            }
        }

        return UnplannedOutages.IsEmpty ? wiring : ApplyUnplannedOutages(wiring, scene, coalition);
    }

    /// <summary>Applies the fault <c>mec-down</c> to the members that have an unplanned outage.</summary>
    private CommitteeWiring ApplyUnplannedOutages(CommitteeWiring wiring, CommitteeScene scene, Coalition coalition)
    {
        var members = wiring.Members;
        ImmutableArray<int> replicas = [.. Enumerable.Range(0, members.Count)
            .Where(replica => UnplannedOutages.IsDown(members[replica].Node, scene.EpisodeStart))];
        var fault = new FaultSpec { Kind = MecOutage.Entry, On = FaultTarget.MecNodes };
        return replicas.IsEmpty ? wiring : new FaultScene(fault, replicas, scene, coalition, wiring, streams).Play();
    }

    /// <summary>
    /// Returns the episode-long faults of one kind that affect the device or MEC node with the given index in an
    /// episode.
    /// </summary>
    private IEnumerable<FaultSpec> GetActiveFaults(MisbehaviourEntry kind, int index, int episode, SimTime start) =>
        plan.Faults.Where(
            (fault, faultIndex) =>
                fault.Kind == kind && fault.MayBeOn(episode, start, start) && _victimFlags[faultIndex][index]);

    /// <summary>
    /// Returns a function from a candidate's id to its random draw, independent of the other candidates.
    /// </summary>
    /// <param name="subKey">A further number that selects other draws for the same fault and candidate.</param>
    private static Func<long, double> CreateDraw(RandomStreams streams, FaultSpec fault, long subKey = 0) =>
        id => streams.Stream("fault-choice:" + fault.Name, id, subKey).NextDouble();

    /// <summary>Returns the indices of the replicas that a fault affects.</summary>
    private ImmutableArray<int> ChooseVictims(
        FaultSpec fault, bool[] chosen, CommitteeWiring wiring, CommitteeScene scene)
    {
        var members = wiring.Members;

        // The hash of the chain's name gives each chain its own random choice of victims among its validators.
        // The shift makes the unsigned hash fit into a long.
        var ledgerKey = (long)(StableHash.Of(scene.Ledger) >> 1);
        var isVictim = fault.On switch
        {
            FaultTarget.MecNodes => [.. members.Select(member => member.Node < mecNodes && chosen[member.Node])],
            FaultTarget.Devices =>
                [.. members.Select(member => member.Node >= mecNodes && chosen[member.Node - mecNodes])],
            FaultTarget.Validators => fault.Select.Choose(
                members.Count, replica => GetStableId(members[replica].Node), CreateDraw(streams, fault, ledgerKey)),

            // The draw is the negated reputation, so the highest comes first.
            FaultTarget.BestReputed =>
                fault.Select.Choose(
                    members.Count, idOf: replica => replica, draw: replica => -members[(int)replica].Reputation),

            // All draws are 0 and the id is the replica's turn as leader, so the earliest leaders come first.
            FaultTarget.Leaders => fault.Select.Choose(members.Count, idOf: GetLeaderTurn, draw: _ => 0),
            FaultTarget.MaliciousDevices => ChooseMisbehaving(member => member.Node >= mecNodes),
            FaultTarget.MalfunctioningMecNodes => ChooseMisbehaving(member => member.Node < mecNodes),
            _ => new bool[members.Count],
        };
        return [.. Enumerable.Range(0, members.Count).Where(replica => isVictim[replica])];

        long GetLeaderTurn(int replica) => (replica - scene.FirstLeader + members.Count) % members.Count;

        // Chooses among the members of one kind (devices or MEC nodes) that attack or malfunction in this episode.
        bool[] ChooseMisbehaving(Func<CommitteeMember, bool> isOfKind)
        {
            int[] candidates = [.. Enumerable.Range(0, members.Count)
                .Where(replica => isOfKind(members[replica]) && scene.Misbehaves(members[replica].Node))];
            var taken = fault.Select.Choose(
                candidates.Length, candidate => GetStableId(members[candidates[candidate]].Node),
                CreateDraw(streams, fault));
            return [.. Enumerable.Range(0, members.Count).Select(
                replica => Array.IndexOf(candidates, replica) is >= 0 and var candidate && taken[candidate])];
        }
    }

    /// <summary>Returns the MEC nodes or devices that the fault with an index in the plan has chosen.</summary>
    internal IEnumerable<int> ListVictims(int fault) =>
        Enumerable.Range(0, _victimFlags[fault].Length).Where(node => _victimFlags[fault][node]);

    /// <summary>Returns a negative id for a MEC node and the device's id for a device.</summary>
    private long GetStableId(int node) => node < mecNodes ? -1 - node : deviceIds[node - mecNodes];
}
