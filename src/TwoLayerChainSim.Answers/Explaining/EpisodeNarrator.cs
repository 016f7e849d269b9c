using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The narrator of one task's episode in any scheme.</summary>
internal sealed class EpisodeNarrator(Recording recording, EpisodeLog log, Narration narration)
{
    private readonly bool _hasLocalChains = recording.HasLocalChains;
    private readonly bool _hasOtherTasks = recording.Milestones.Logs.Skip(1).Any();

    private Episode Episode => log.Episode;

    private SimulatedWorld World => recording.World;

    /// <summary>True if the updates are those of MEC nodes, which train on data that they buy.</summary>
    private bool MecNodesTrain => Episode.MecUpdates.Count > 0 || Episode.Clock.FindEnd(Stage.Collect) is not null;

    /// <summary>The words that tell this task from others in a scheme with local chains.</summary>
    private string OfCells =>
        _hasLocalChains && _hasOtherTasks ? $" of {ListSites(Episode.Task.Cells)}" : "";

    public void Narrate()
    {
        if (_hasLocalChains)
        {
            new TwoLayerNarrator(recording, log, narration).Narrate();
            NarrateCopying();
        }
        else
        {
            NarrateCollection();
        }

        NarrateFaultyNodes();
        NarrateLateDevices();
        NarrateRejections();
        NarrateGlobalChain();
        if (_hasLocalChains)
        {
            new ReputationNarrator(recording, log, narration).Narrate();
        }

        NarrateDownload();
    }

    private void NarrateCopying()
    {
        var copying = Episode.Clock.Parts().ToVoters;
        if (copying > SimDuration.Zero && Episode.Clock.FindEnd(Stage.Upload) is { } end)
        {
            var text = $"Training and uploads have ended. Copying the updates to the voters{OfCells} takes another "
                + $"{EstimateText.WithUnit(copying.TotalSeconds, "s")}.";
            Say(end - copying, WorkflowStep.LocalUpdate, text);
        }
    }

    private void NarrateCollection()
    {
        var start = MecNodesTrain
            ? "Devices sell data to their sites, which train on them."
            : "Devices train on their own data and send their updates.";
        Say(Episode.StartedAt, WorkflowStep.LocalUpdate, start);
        SayAtEnd(Stage.Collect, WorkflowStep.LocalUpdate, "The sites have bought their data.");
        SayAtEnd(Stage.Train, WorkflowStep.LocalUpdate, "The slowest training ends.");
        SayAtEnd(Stage.Upload, WorkflowStep.CrossChain, "The last update arrives.");
        SayAtEnd(Stage.CrossChain, WorkflowStep.CrossChain, "The updates have crossed the backbone.");
    }

    private void NarrateFaultyNodes()
    {
        var step = _hasLocalChains ? WorkflowStep.LocalChainCreation : WorkflowStep.LocalUpdate;
        var members = recording.ListChains(Episode.Task).SelectMany(chain => chain.MecNodes ?? []);
        var groups = Episode.Task.Cells.Union(members).GroupBy(FindFault);
        foreach (var group in groups.Where(group => group.Key is not null))
        {
            var (kind, state, reason) = group.Key!.Value;
            foreach (var node in group)
            {
                narration.Mark(Episode.StartedAt, node, kind, reason);
            }

            var nodes = Phrases.Capitalise(ListSites(group));
            var text = group.Count() == 1
                ? $"{nodes} is {state}: it {reason}."
                : $"{nodes} are {state}: each {reason}.";
            Say(Episode.StartedAt, step, text, involved: group);
        }
    }

    private (MarkKind Kind, string State, string Reason)? FindFault(int mecNode)
    {
        if (Episode.IsMissedBy(mecNode))
        {
            return (MarkKind.Down, "down", "misses this episode");
        }

        if (Episode.Forwarding[mecNode].Malfunctions)
        {
            return (MarkKind.Malfunctioning, "malfunctioning", "corrupts the updates and models that it passes on");
        }

        var attackers = World.MaliciousMecNodes;
        return attackers.Lies(mecNode) || attackers.PoisonsReference(mecNode)
            ? (MarkKind.Malicious, "malicious", "works for the attackers")
            : null;
    }

    private void NarrateLateDevices()
    {
        int[] late = [.. Episode.Work.Updates.Select(update => update.Device).Where(Episode.Participation.IsOut)];
        if (late.Length > 0 && (Episode.Clock.FindEnd(Stage.Upload) ?? Episode.Clock.FindEnd(Stage.Train)) is { } end)
        {
            var text = $"The episode goes on without {NodeWords.List("device", late)}, late or dropped out.";
            Say(end, WorkflowStep.LocalUpdate, text, involved: late.Select(World.NodeOfDevice));
        }
    }

    private void NarrateRejections()
    {
        var step = _hasLocalChains ? WorkflowStep.LocalUpdate : WorkflowStep.GlobalUpdate;
        foreach (var (at, rejected) in log.List<UpdatesRejected>().Where(entry => !entry.Milestone.Devices.IsEmpty))
        {
            var judge = rejected switch
            {
                { Liar: { } liar } => $"the compromised site {Number(liar)}",
                { AreOutscored: true } => "the scoring by peers",
                _ => "the update check",
            };
            var nodes = MecNodesTrain ? rejected.Devices : rejected.Devices.Select(World.NodeOfDevice);
            foreach (var node in nodes)
            {
                narration.Mark(at, node, MarkKind.Rejected, $"sent an update that {judge} rejected");
            }

            Say(at, step, $"{Phrases.Capitalise(judge)} rejects the {NameUpdates(rejected.Devices)}.", involved: nodes);
        }
    }

    private string NameUpdates(ImmutableArray<int> senders)
    {
        var noun = senders.Length == 1 ? "update" : "updates";
        if (MecNodesTrain)
        {
            return $"{noun} of {ListSites(senders)}";
        }

        var attackers = Phrases.Count([senders.Count(device => World.IsMalicious[device])], "attacker");
        return senders is [var only]
            ? $"{noun} of {NodeWords.NameDevice(World, only)}"
            : $"{noun} of {NodeWords.List("device", senders)} ({attackers})";
    }

    private void NarrateGlobalChain()
    {
        const WorkflowStep Step = WorkflowStep.GlobalUpdate;
        var localChains = recording.ListChains(Episode.Task).Where(chain => chain.Cell is not null)
            .Select(chain => chain.Chain.Name).ToHashSet();
        foreach (var (at, vote) in log.List<VoteHeld>().Where(entry => entry.Milestone.Layer == ChainLayers.Global))
        {
            var voters = Phrases.Count([vote.Members.Length], "member");
            Say(vote.StartedAt, Step, $"{NameChain(vote.Chain)} starts to vote on its next block, with {voters}.");
            if (vote.ViewChanges > 0)
            {
                var count = Phrases.Count([vote.ViewChanges], "leader");
                Say(at, Step, $"{NameChain(vote.Chain)} has replaced {count} whose proposal failed.", involved: []);
            }
        }

        var outcomes = log.List<ModelDecided>()
            .Select(entry => (entry.At, entry.Milestone.Chain, IsDecided: entry.Milestone.IsRecorded))
            .Concat(log.List<BlockEnded>().Select(
                entry => (entry.At, entry.Milestone.Chain, IsDecided: entry.Milestone.Height is not null)));
        foreach (var (at, chain, isDecided) in outcomes.Distinct().Where(one => !localChains.Contains(one.Chain)))
        {
            var outcome = isDecided ? "agrees on its block" : "reaches no decision, so its updates are lost";
            Say(at, Step, $"{NameChain(chain)} {outcome}.", involved: isDecided ? null : []);
        }

        var capturedCells = log.List<LocalBlockAgreed>().Count(entry => entry.Milestone.IsCaptured);
        foreach (var (reportedAt, model) in log.List<ModelAggregated>())
        {
            // A scheme may report its aggregate only after the download.
            var at = Episode.Clock.FindEnd(Stage.GlobalChain) is { } end && end < reportedAt ? end : reportedAt;
            Say(at, Step, $"The new global model{OfCells} combines {Phrases.Count([model.Updates], "update")}.");
            if (Episode.Counts.Captured > capturedCells)
            {
                Say(at, Step, "Attackers have chosen or forged what went into it.", involved: []);
            }
        }
    }

    private string NameChain(string ledger) =>
        _hasLocalChains ? Phrases.Capitalise(NodeWords.NameShard(ledger)) : "The chain";

    private void NarrateDownload()
    {
        if (Episode.Clock.FindEnd(Stage.Download) != Episode.Clock.FindEnd(Stage.GlobalChain))
        {
            SayAtEnd(Stage.Download, WorkflowStep.GlobalUpdate, $"The devices{OfCells} have downloaded the result.");
        }

        foreach (var (at, repeated) in log.List<DownloadRepeated>())
        {
            var text = $"The download at site {Number(repeated.Cell)} does not match the chain, so the devices fetch "
                + $"it from site {Number(repeated.Source)}.{(repeated.IsValid ? "" : " That copy is corrupt too.")}";
            Say(at, WorkflowStep.GlobalUpdate, text, involved: [repeated.Cell, repeated.Source]);
        }
    }

    private void SayAtEnd(Stage stage, WorkflowStep step, string text)
    {
        if (Episode.Clock.FindEnd(stage) is { } end)
        {
            Say(end, step, text);
        }
    }

    private void Say(SimTime at, WorkflowStep step, string text, IEnumerable<int>? involved = null)
    {
        // Shards have numbers of their own, but the chains and servers of other schemes differ only by task.
        var needsTask = !_hasLocalChains && _hasOtherTasks;
        narration.Say(at, step, needsTask ? $"Task {Episode.Task.Index}: {text}" : text, involved);
    }

    private string ListSites(IEnumerable<int> sites) => NodeWords.ListSites(World, sites);

    private string Number(int site) => World.Topology.NumberSite(site);
}
