using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The faults of a plan in one replication. It chooses their victims and applies them to committees.</summary>
/// <param name="mecNodes">Number of MEC nodes. Node numbers start with the MEC nodes, followed by the devices.</param>
/// <param name="deviceIds">The stable id of each device, which keys its random draws.</param>
/// <param name="streams">The random streams of the replication. Each fault has its own, named after it.</param>
public sealed class FaultSchedule(FaultPlan plan, int mecNodes, IReadOnlyList<long> deviceIds, RandomStreams streams)
{
    /// <summary>For each fault, a flag per device or MEC node; empty if victims are chosen per committee.</summary>
    private readonly ImmutableArray<bool[]> _chosen =
        [.. plan.Faults.Select(fault => fault.On switch
        {
            FaultTarget.Devices =>
                fault.Select.Choose(deviceIds.Count, device => deviceIds[device], CreateDraw(streams, fault)),
            FaultTarget.MecNodes => fault.Select.Choose(mecNodes, mec => -1 - mec, CreateDraw(streams, fault)),
            _ => [],
        })];

    private readonly bool _slowsDevices = plan.Faults.Any(fault => fault.Kind == SlowDevice.Entry);

    /// <summary>Returns the factor by which a device computes more slowly in an episode; 1 without a fault.</summary>
    public double Slowness(int device, int episode, SimTime start) => !_slowsDevices
        ? 1
        : GetActiveFaults(SlowDevice.Entry, device, episode, start)
            .Aggregate(1.0, (slowness, fault) => slowness * fault.Factor);

    /// <summary>Returns true if a MEC node is down in an episode.</summary>
    public bool IsDown(int mec, int episode, SimTime start) =>
        GetActiveFaults(MecOutage.Entry, mec, episode, start).Any();

    /// <summary>Returns the committee with all applicable faults; the same instance if none applies.</summary>
    public CommitteeWiring Apply(CommitteeWiring wiring, CommitteeScene scene)
    {
        var coalition = new Coalition();
        for (var i = 0; i < _chosen.Length; i++)
        {
            var fault = plan.Faults[i];
            var isActive = fault.Kind.LastsEpisodes
                ? fault.MayBeOn(scene.Episode, scene.EpisodeStart, scene.EpisodeStart)
                : fault.MayBeOn(scene.Episode, scene.Now, scene.LatestEnd);
            if (!isActive || (fault.Layers & scene.Layer) == 0)
            {
                continue;
            }

            var replicas = ChooseVictims(fault, _chosen[i], wiring, scene);
            if (!replicas.IsEmpty || fault.On == FaultTarget.Links)
            {
                wiring = new FaultScene(fault, replicas, scene, coalition, wiring, streams).Play();
            }
        }

        return wiring;
    }

    /// <summary>Returns the episode-long faults of one kind that affect a device or MEC node in an episode.</summary>
    private IEnumerable<FaultSpec> GetActiveFaults(MisbehaviourEntry kind, int index, int episode, SimTime start) =>
        plan.Faults.Where(
            (fault, i) => fault.Kind == kind && fault.MayBeOn(episode, start, start) && _chosen[i][index]);

    /// <summary>
    /// Returns a function from a candidate's id to its random draw, independent of the other candidates.
    /// </summary>
    private static Func<long, double> CreateDraw(RandomStreams streams, FaultSpec fault, long part = 0) =>
        id => streams.Stream("fault-choice:" + fault.Name, id, part).NextDouble();

    /// <summary>Returns the indices of the replicas that a fault affects.</summary>
    private ImmutableArray<int> ChooseVictims(
        FaultSpec fault, bool[] chosen, CommitteeWiring wiring, CommitteeScene scene)
    {
        var members = wiring.Members;
        var ledgerKey = (long)(StableHash.Of(scene.Ledger) >> 1);
        var isVictim = fault.On switch
        {
            FaultTarget.MecNodes => [.. members.Select(member => member.Node < mecNodes && chosen[member.Node])],
            FaultTarget.Devices =>
                [.. members.Select(member => member.Node >= mecNodes && chosen[member.Node - mecNodes])],
            FaultTarget.Validators => fault.Select.Choose(
                members.Count, replica => GetStableId(members[replica].Node), CreateDraw(streams, fault, ledgerKey)),

            // These two targets choose by rank instead of at random: by reputation, or in leader order.
            FaultTarget.BestReputed =>
                fault.Select.Choose(members.Count, replica => replica, replica => -members[(int)replica].Reputation),
            FaultTarget.Leaders => fault.Select.Choose(members.Count, GetLeaderTurn, _ => 0),
            FaultTarget.MaliciousDevices => ChooseMisbehaving(member => member.Node >= mecNodes),
            FaultTarget.MalfunctioningMecNodes => ChooseMisbehaving(member => member.Node < mecNodes),
            _ => new bool[members.Count],
        };
        return [.. Enumerable.Range(0, members.Count).Where(replica => isVictim[replica])];

        long GetLeaderTurn(int replica) => (replica - scene.FirstLeader + members.Count) % members.Count;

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

    /// <summary>Returns a negative id for a MEC node and the device's id for a device.</summary>
    private long GetStableId(int node) => node < mecNodes ? -1 - node : deviceIds[node - mecNodes];
}
