using TwoLayerChainSim.Engine.Randomness;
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

    private readonly bool _partitionsDevices = plan.Faults.Any(fault => fault.PartitionsDevices);
    private readonly Dictionary<int, int> _episodeByTask = [];

    /// <summary>For each episode on shared sites, the episodes that all tasks were in when it began.</summary>
    private readonly Dictionary<(int Episode, SimTime Start), int[]> _concurrentEpisodes = [];

    /// <summary>The outages of MEC nodes that a user's simulated process causes, in addition to the plan.</summary>
    internal UnplannedOutages UnplannedOutages { get; } = new();

    /// <summary>The cut links and the partitions of sites; null if the plan has neither.</summary>
    internal LinkCuts? Cuts { get; set; }

    /// <summary>The last episode in which a fault of whole episodes, or a cut, may begin.</summary>
    internal int LastStart { get; set; } = int.MaxValue;

    /// <summary>True if any site may be down at some time.</summary>
    internal bool HasOutages => _hasOutages || Cuts is not null || !UnplannedOutages.IsEmpty;

    /// <summary>True if an outage may begin or end within an episode.</summary>
    internal bool HasTimedOutages { get; } =
        plan.Faults.Any(fault => fault.IsOutage && fault.Window != FaultWindow.Always);

    /// <summary>True if a fault ends, or begins at a time or after the second episode.</summary>
    internal bool ChangesLate => plan.Faults.Any(
        fault => !fault.IsNothing && (fault.Ends || fault.Window.Start > SimTime.Zero || fault.FirstEpisode > 2));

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
        IsDownWithoutOwnFault(mec, episode, start)
        || (_hasOutages && GetActiveFaults(MecOutage.Entry, mec, episode, start).Any());

    /// <summary>Returns true if a voter is out once all faults have begun, and those that end have ended.</summary>
    internal bool IsDownForGood(int mec, int seat) =>
        ListSilencing(mec, seat).Any(fault => fault.IsPermanent && !fault.PartitionsSites)
        || Cuts?.IsCutOffForGood(mec) == true;

    /// <summary>Lists the faults that take down, crash or cut off a site with a seat in a global chain.</summary>
    internal IEnumerable<FaultSpec> ListSilencing(int mec, int seat) => plan.Faults.Where((fault, i) =>
        (fault.Kind == MecOutage.Entry || fault.Kind == CrashedReplica.Entry || fault.PartitionsSites)
        && fault.HitsSites(mecNodes)
        && (fault.On == FaultTarget.MecNodes
            ? _victimFlags[i][mec]
            : fault.On == FaultTarget.Validators && fault.Select.Nodes.Contains(seat)));

    /// <summary>Returns true if nothing but a one-way partition keeps a site out, so that it misses no block.</summary>
    internal bool OnlyReceives(int mec, int episode, SimTime time) =>
        Cuts is not null && Cuts.OnlyReceives(mec, episode, time)
        && !UnplannedOutages.IsDown(mec, time) && !GetActiveFaults(MecOutage.Entry, mec, episode, time).Any();

    /// <summary>Returns true if a partition keeps a device out of an episode.</summary>
    internal bool IsDeviceCutOff(int device, int episode, SimTime start) => _partitionsDevices
        && plan.Faults.Where((fault, i) => fault.PartitionsDevices && _victimFlags[i][device])
            .Any(fault => CoversEpisode(fault, episode, start));

    /// <summary>Notes a task's new episode. An outage in episodes lasts while any task is in one of them.</summary>
    internal void BeginEpisode(int task, int episode, SimTime now, bool sharesSites)
    {
        if (!HasOutages)
        {
            return;
        }

        _episodeByTask[task] = episode;
        int[] episodes = [.. _episodeByTask.Values.Distinct()];
        Cuts?.SetEpisodes(episodes, LastStart);
        if (sharesSites)
        {
            _concurrentEpisodes.TryAdd((episode, now), episodes);
        }
    }

    /// <summary>Notes that a task is between two episodes, so that it keeps no outage going for the others.</summary>
    /// <param name="nextEpisode">Its cuts apply if no other task is in an episode.</param>
    internal void EndEpisode(int task, int nextEpisode)
    {
        _episodeByTask.Remove(task);
        Cuts?.SetEpisodes([.. _episodeByTask.Values.Distinct().DefaultIfEmpty(nextEpisode)], LastStart);
    }

    /// <summary>Returns true if a fault has begun or ended with the start of an episode.</summary>
    internal bool Changes(int episode) => plan.Faults.Any(
        fault => !fault.IsNothing && (fault.FirstEpisode == episode || fault.LastEpisode == episode - 1));

    /// <summary>Returns true if a timed fault begins or ends between two times.</summary>
    internal bool Changes(SimTime start, SimTime end) => plan.Faults.Any(fault => !fault.IsNothing
        && new[] { fault.Window.Start, fault.Window.End }.Any(time => time >= start && time <= end));

    /// <summary>Lists the active faults that will end.</summary>
    internal IEnumerable<FaultSpec> ListTemporaryFaults(int episode, SimTime now) =>
        plan.Faults.Where(fault => !fault.IsNothing && fault.Ends && fault.MayBeOn(episode, now, now));

    /// <summary>Counts the outages that cover an episode, and that end by another.</summary>
    internal int CountOutages(int episode, int lastEpisode, SimTime now) => plan.Faults.Count(
        fault => fault.IsOutage && fault.LastEpisode <= lastEpisode && fault.MayBeOn(episode, now, now));

    /// <summary>Returns the start of a site's current or next timed outage; null if there is none.</summary>
    internal SimTime? FindNextOutage(int site, SimTime now) => HasTimedOutages
        ? ListTimedOutages(site, now, FaultWindow.Never).Min(outage => (SimTime?)outage.Window.Start)
        : null;

    /// <summary>Returns true, and counts a hit, if a timed outage of a site overlaps a period of its work.</summary>
    /// <param name="episode">Null to count no hit.</param>
    internal bool Interrupts(int mec, int? episode, SimTime first, SimTime last)
    {
        if (!HasTimedOutages)
        {
            return false;
        }

        var isInterrupted = false;
        foreach (var (_, counter) in ListTimedOutages(mec, first, last))
        {
            if (episode is { } number)
            {
                counter?.AddHit(number);
            }

            isInterrupted = true;
        }

        return isInterrupted;
    }

    /// <summary>Returns the next time at which one of some sites is up for an episode; null for never.</summary>
    internal SimTime? FindReturn(IReadOnlyList<int> sites, int episode, SimTime now) =>
        FindReturn(sites, episode, now, areEnough: sites.Any);

    /// <param name="areEnough">Judges a time by a function that tells the sites that are up.</param>
    internal SimTime? FindReturn(
        IReadOnlyList<int> sites, int episode, SimTime now, Func<Func<int, bool>, bool> areEnough) => sites
        .SelectMany(site => ListTimedOutages(site, now, FaultWindow.Never), (_, outage) => outage.Window.End)
        .Prepend(now).Distinct()
        .Where(time => time < FaultWindow.Never && areEnough(site => !IsDown(site, episode, time)))
        .Min(time => (SimTime?)time);

    /// <summary>Returns the next start of a timed outage at one of some sites; null if there is none.</summary>
    internal SimTime? FindNextOutage(IEnumerable<int> sites, SimTime now) => sites
        .SelectMany(site => ListTimedOutages(site, now, FaultWindow.Never), (_, outage) => outage.Window.Start)
        .Where(time => time > now).Min(time => (SimTime?)time);

    /// <summary>Counts the cut links and the partitions that were active in an episode that has ended.</summary>
    internal void CountCuts(int episode, SimTime start, SimTime end)
    {
        foreach (var (i, fault) in Cuts is null ? [] : plan.Faults.Index())
        {
            var cuts = fault.Kind == LinkOutage.Entry || Cuts!.Partitions.Faults.Contains(fault);
            if (cuts && fault.MayBeOn(episode, start, end))
            {
                _counters[i].AddHit(episode);
            }
        }
    }

    /// <summary>Counts the partitions that keep any of a task's devices out of an episode.</summary>
    internal void CountDevicesCutOff(IEnumerable<int> devices, int episode, SimTime start)
    {
        foreach (var (i, fault) in _partitionsDevices ? plan.Faults.Index() : [])
        {
            var isActive = fault.PartitionsDevices && CoversEpisode(fault, episode, start);
            if (isActive && devices.Any(device => _victimFlags[i][device]))
            {
                _counters[i].AddHit(episode);
            }
        }
    }

    /// <summary>Counts the episode-long faults that hit any of the sites or devices at work in an episode.</summary>
    /// <param name="kind">Says whether the nodes are MEC nodes or devices.</param>
    internal void CountEpisodeHits(FaultTarget kind, IEnumerable<int> nodes, int episode, SimTime start)
    {
        foreach (var (i, fault) in plan.Faults.Index())
        {
            var isActive = fault.Kind.LastsEpisodes && fault.On == kind && CoversEpisode(fault, episode, start);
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
                ? CoversEpisode(fault, scene.Episode, scene.EpisodeStart)
                : fault.MayBeOn(scene.Episode, scene.Now, scene.LatestEnd);
            if (!isActive || (fault.Layers & scene.Layer) == 0 || fault.CutsBackhaul)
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

        foreach (var (replica, fault, counter) in HasOutages ? ListOtherOutages(wiring, scene) : [])
        {
            applied.Add(new FaultScene(fault, [replica], scene, coalition, wiring, streams) { Counter = counter });
            wiring = applied[^1].Play();
        }

        return wiring;
    }

    /// <summary>Returns the outages of members that no fault <c>mec-down</c> covers from the episode's start.</summary>
    private IEnumerable<(int Replica, FaultSpec Fault, FaultCounter? Counter)> ListOtherOutages(
        CommitteeWiring wiring, CommitteeScene scene)
    {
        foreach (var (replica, member) in wiring.Members.Index())
        {
            var node = member.Node;
            if (node < mecNodes
                && (IsDownWithoutOwnFault(node, scene.Episode, scene.EpisodeStart) || scene.IsBehind(node)))
            {
                yield return (replica, new FaultSpec { Kind = MecOutage.Entry, On = FaultTarget.MecNodes }, null);
                continue;
            }

            var site = scene.GetSite(node);
            if (!HasTimedOutages || site < 0 || site >= mecNodes)
            {
                continue;
            }

            var outages = ListTimedOutages(site, scene.Now, scene.LatestEnd, scene.Layer).ToArray();
            foreach (var (window, counter) in outages.Where(outage => outage.Window.Start > scene.EpisodeStart))
            {
                // A member must not recover between two outages that touch or overlap.
                var end = outages.Select(outage => outage.Window).OrderBy(other => other.Start)
                    .Aggregate(window.End, (last, other) => other.Start <= last ? SimTime.Max(last, other.End) : last);
                var crash = new FaultSpec { Kind = CrashedReplica.Entry, Window = new(window.Start, end) };
                yield return (replica, crash, counter);
            }
        }
    }

    /// <summary>Returns true if a user's process, a cut or a partition has taken a site down for an episode.</summary>
    private bool IsDownWithoutOwnFault(int mec, int episode, SimTime start) =>
        UnplannedOutages.IsDown(mec, start) || (Cuts is not null
            && ListConcurrent(episode, start).Prepend(episode).Any(one => Cuts.IsCutOff(mec, one, start)));

    /// <summary>Returns the timed outages of a site that overlap a period. A cut link counts its own hits.</summary>
    private IEnumerable<(FaultWindow Window, FaultCounter? Counter)> ListTimedOutages(
        int mec, SimTime first, SimTime last, ChainLayers layers = ChainLayers.All)
    {
        var ofFaults =
            from entry in plan.Faults.Index()
            let fault = entry.Item
            where fault.Kind == MecOutage.Entry && fault.Window != FaultWindow.Always && !fault.IsNothing
                && _victimFlags[entry.Index][mec] && (fault.Layers & layers) != 0
            select (fault.Window, Counter: (FaultCounter?)_counters[entry.Index]);
        var ofCuts = Cuts?.ListOutages(mec).Select(window => (Window: window, Counter: (FaultCounter?)null)) ?? [];
        return ofFaults.Concat(ofCuts).Where(outage => outage.Window.Start <= last && outage.Window.End > first);
    }

    /// <summary>
    /// Returns the episode-long faults of one kind that affect the device or MEC node with the given index in an
    /// episode.
    /// </summary>
    private IEnumerable<FaultSpec> GetActiveFaults(MisbehaviourEntry kind, int index, int episode, SimTime start) =>
        plan.Faults.Where(
            (fault, faultIndex) =>
                fault.Kind == kind && CoversEpisode(fault, episode, start) && _victimFlags[faultIndex][index]);

    private bool CoversEpisode(FaultSpec fault, int episode, SimTime start)
    {
        var others = fault.Kind == MecOutage.Entry ? ListConcurrent(episode, start) : [];
        return fault.FirstEpisode <= LastStart && others.Prepend(episode).Any(one => fault.MayBeOn(one, start, start));
    }

    /// <summary>Lists the episodes that tasks on shared sites were in when an episode began, or are in now.</summary>
    private IEnumerable<int> ListConcurrent(int episode, SimTime start) =>
        _concurrentEpisodes.TryGetValue((episode, start), out var atStart) ? atStart.Union(_episodeByTask.Values) : [];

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
