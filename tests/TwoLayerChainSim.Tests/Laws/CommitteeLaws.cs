using static TwoLayerChainSim.Tests.Laws.RunFiles;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws of who proposes and signs blocks.</summary>
internal static class CommitteeLaws
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(Certificates_have_a_quorum, "signers", ""),
        new(Quorums_overlap_safely, "quorum", "0"),
        new(Only_members_propose_and_sign, "proposer", "9999"),
        new(A_dead_site_proposes_nothing, (run, block) => block["proposer"] = $"{ListDead(run, block, "time_ns")[0]}"),
        new(A_dead_site_signs_nothing, (run, block) => block["signers"] = $"{ListDead(run, block, "time_ns")[0]}"),
        new(A_dead_site_serves_nobody, (run, device) => device["cell"] = $"{ListAbsent(run, device.Round)[0]}"),
        new(A_shared_site_is_down_for_all_tasks,
            (run, device) => device["cell"] = $"{ListDownForOthers(run, device.Round)[0]}"),
        new(A_chain_of_sites_decides_under_tolerated_faults, "stalls", "1"),
        new(Only_attackers_propose_captured_local_blocks, "proposer", "9999"),
        new(An_elected_leader_stays_until_a_view_changes, "proposer", "9999"),
    ];

    private static IEnumerable<Instance> Certificates_have_a_quorum(RunFiles run) =>
        from block in run.Blocks
        where block.Has("quorum")
        let signers = block.ReadList("signers").Distinct().Count()
        select new Instance(block, signers == block.ReadInt("signatures") && signers >= block.ReadInt("quorum"));

    private static IEnumerable<Instance> Quorums_overlap_safely(RunFiles run) =>
        from block in ListVotedBlocks(run)
        let protocol = run.GetProtocol(IsLocal(block))
        let voters = CountVoters(protocol, ListMembers(run, block).Length)
        let overlap = (2 * block.ReadInt("quorum")) - voters
        select new Instance(block, overlap > CountTolerated(protocol, voters, mayLie: true));

    private static IEnumerable<Instance> Only_members_propose_and_sign(RunFiles run) =>
        from block in ListVotedBlocks(run)
        let actors = block.ReadList("signers").Append(block.ReadInt("proposer"))
        select new Instance(block, !actors.Except(ListMembers(run, block)).Any());

    private static IEnumerable<Instance> A_dead_site_proposes_nothing(RunFiles run) =>
        from block in run.ReportedBlocks
        let dead = ListDead(run, block, "time_ns")
        where dead.Length > 0
        let models = run.ListEntries(block).Where(entry => entry["kind"] == "aggregate")
        let authors = models.Where(_ => run.HasChainOfSites && !IsLocal(block)).Select(entry => entry.ReadInt("sender"))
        select new Instance(block, !authors.Append(block.ReadInt("proposer")).Intersect(dead).Any());

    private static IEnumerable<Instance> A_dead_site_signs_nothing(RunFiles run) =>
        from block in ListVotedBlocks(run)
        let dead = ListDead(run, block, "time_ns").Intersect(ListDead(run, block, "decided_ns")).ToArray()
        where dead.Length > 0
        select new Instance(block, !block.ReadList("signers").Intersect(dead).Any());

    private static IEnumerable<Instance> A_dead_site_serves_nobody(RunFiles run) =>
        from devices in run.Devices.Where(device => device.Has("cell")).GroupBy(device => device.Round)
        let absent = ListAbsent(run, devices.Key)
        where absent.Length > 0 && !run.IgnoresFaults
        from device in devices
        select new Instance(device, !absent.Contains(device.ReadInt("cell")));

    private static IEnumerable<Instance> A_shared_site_is_down_for_all_tasks(RunFiles run) =>
        from devices in run.Devices.Where(device => device.Has("cell")).GroupBy(device => device.Round)
        let down = ListDownForOthers(run, devices.Key)
        where down.Length > 0 && !run.IgnoresFaults
        from device in devices
        select new Instance(device, !down.Contains(device.ReadInt("cell")));

    private static IEnumerable<Instance> A_chain_of_sites_decides_under_tolerated_faults(RunFiles run) =>
        from verdict in run.Verdicts
        where run.HasChainOfSites && !verdict["ledger"].StartsWith("lmuc", StringComparison.Ordinal)
        where ToleratesFaults(run, verdict["ledger"])
        select new Instance(verdict, verdict["stalls"] == "0" && verdict["verdict"] == "safe-and-live");

    private static IEnumerable<Instance> Only_attackers_propose_captured_local_blocks(RunFiles run) =>
        from block in run.ReportedBlocks
        where IsLocal(block) && block.IsSet("captured")
        let mayBeCompromised = block["proposer"] == block["site"] && run.Keys["attacks.malicious-mec-nodes"] != "0"
        let isMaliciousDevice = run.FindNode(block, block.ReadInt("proposer"))?.IsSet("malicious") == true
        select new Instance(block, isMaliciousDevice || mayBeCompromised);

    private static IEnumerable<Instance> An_elected_leader_stays_until_a_view_changes(RunFiles run) =>
        from pair in BlockLaws.PairWithParents(ListVotedBlocks(run))
        where KeepsElectedLeader(run, pair.Block)
        where pair.Block.ReadInt("episode") == pair.Parent.ReadInt("episode") + 1
        where new[] { pair.Parent, pair.Block }.All(block => run.FindMetric(run.GetRound(block), "view_changes") == 0)
        where ListCertainVoters(run, pair.Block).Contains(pair.Parent.ReadInt("proposer"))
        select new Instance(pair.Block, pair.Block["proposer"] == pair.Parent["proposer"]);

    /// <summary>PoS draws its leaders, and chained protocols rotate them among the blocks of several tasks.</summary>
    private static bool KeepsElectedLeader(RunFiles run, Row block) =>
        run.HasChainOfSites && run.Keys["consensus.leader"].Trim('"') == "elected"
        && run.GetProtocol(IsLocal(block)) != "pos" && (IsLocal(block) || run.Keys["load.tasks"] is "0" or "1");

    private static bool ToleratesFaults(RunFiles run, string chain)
    {
        var (protocol, validators) = (run.GetProtocol(isLocal: false), run.Sites.ListValidators(chain));
        var listed = run.Sites.ListVictims().Intersect(validators).Count();
        var liars = int.Parse(run.Keys["attacks.malicious-mec-nodes"])
            + int.Parse(run.Keys["attacks.malfunctioning-mec-nodes"]);
        var mayLie = liars > 0 || run.Sites.Faults.Any(fault => fault.Lies);
        return listed + liars <= CountTolerated(protocol, CountVoters(protocol, validators.Length), mayLie);
    }

    private static int CountVoters(string protocol, int members) =>
        protocol is "dpos" or "rbft-reduced" ? Math.Min(members, Math.Max(4, (members / 6 * 3) + 1)) : members;

    private static int CountTolerated(string protocol, int voters, bool mayLie)
    {
        if (protocol != "raft")
        {
            return (voters - 1) / 3;
        }

        return mayLie ? 0 : (voters - 1) / 2;
    }

    private static IEnumerable<Row> ListVotedBlocks(RunFiles run) =>
        run.ReportedBlocks.Where(block => block.Has("quorum"));

    /// <summary>Lists the members or, in a protocol in which only some of them vote, the signers.</summary>
    private static int[] ListCertainVoters(RunFiles run, Row block)
    {
        var members = ListMembers(run, block);
        var doAllVote = CountVoters(run.GetProtocol(IsLocal(block)), members.Length) == members.Length;
        return doAllVote ? members : block.ReadList("signers");
    }

    private static int[] ListMembers(RunFiles run, Row block)
    {
        if (run.HasChainOfSites && !IsLocal(block))
        {
            return run.Sites.ListValidators(block["chain"]);
        }

        var devices =
            from device in run.ListDevices(run.GetRound(block))
            where device.IsSet("voter") && (!IsLocal(block) || device["cell"] == block["site"])
            select run.Sites.Count + device.ReadInt("device");
        var doesSiteVote = IsLocal(block) && run.Keys["two-layer.uplink"] != "certified";
        return doesSiteVote ? [.. devices, block.ReadInt("site")] : [.. devices];
    }

    /// <summary>Lists the sites that are down when an episode begins, and so miss all of it.</summary>
    private static int[] ListAbsent(RunFiles run, (int Task, int Episode) round) =>
    [
        .. from fault in run.Sites.Faults
           where fault.Kind == "mec-down" && fault.IsActive(round.Episode, run.GetStartSeconds(round))
           from site in fault.Sites
           select site,
    ];

    /// <summary>Lists the sites that are down for another task when an episode begins.</summary>
    private static int[] ListDownForOthers(RunFiles run, (int Task, int Episode) round) =>
    [
        .. from fault in run.Sites.Faults
           where fault.Kind == "mec-down" && run.HasSeveralTasks
           let start = run.GetStartSeconds(round)
           from other in run.ListSeries("delay").Select(delay => delay.Round)
           where other.Task != round.Task && fault.IsActive(other.Episode, start)
           where run.GetStartSeconds(other) < start - 1e-9 && start + 1e-9 < run.GetEndSeconds(other)
           from site in fault.Sites
           select site,
    ];

    /// <summary>Lists the sites that are dead at one of a block's times. A crash hits only committees.</summary>
    private static int[] ListDead(RunFiles run, Row block, string timeColumn) =>
    [
        .. ListAbsent(run, run.GetRound(block)),
        .. from fault in run.Sites.Faults
           where fault.Kind == "mec-down" || (fault.Kind == "crash" && block.Has("quorum"))
           where fault.IsActive(run.GetRound(block).Episode, block.ReadNumber(timeColumn) / 1e9)
           from site in fault.Sites
           select site,
    ];
}
