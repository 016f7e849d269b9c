using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The narrator of the shards, local chains and relays in one task's episode of two-layer.</summary>
internal sealed class TwoLayerNarrator(Recording recording, EpisodeLog log, Narration narration)
{
    private readonly CertifiedChain[] _shards =
        [.. recording.ListChains(log.Episode.Task).Where(chain => chain.Cell is null)];

    private Episode Episode => log.Episode;

    public void Narrate()
    {
        NarrateStart();
        NarrateLocalBlocks();
        NarrateRelays();
        NarrateExchange();
    }

    private void NarrateStart()
    {
        foreach (var shard in _shards)
        {
            var name = NodeWords.NameShard(shard.Chain.Name);
            var progress = Episode.Number == recording.Episode.Episode ? "" : $" It is in episode {Episode.Number}.";
            var validators =
                shard.MecNodes!.Count < shard.Sites.Count ? $", validated by {ListSites(shard.MecNodes)}" : "";
            var text = $"When the task was published, {ListSites(shard.Sites)} formed {name} of "
                + $"the global chain{validators}.{progress}";
            narration.Say(Episode.StartedAt, WorkflowStep.TaskPublishing, text);
        }

        var cells = ListSites(Episode.Task.Cells);
        var devices = Phrases.Count([recording.World.DevicesOf(Episode.Task).Length], "device");
        var selection = $"The task selects {Episode.Counts.Selected} of {devices} in {cells}, by reputation. Those of "
            + "each site form its local chain.";
        narration.Say(Episode.StartedAt, WorkflowStep.LocalChainCreation, selection);

        var counts = Episode.Counts;
        if (counts.Selected == 0)
        {
            return;
        }

        var links = counts.MessagesOverD2d > counts.MessagesOverCellular ? "over D2D links" : "through their site";
        var training = $"The devices of {cells} train, then share their updates, mostly {links}.";
        narration.Say(Episode.StartedAt, WorkflowStep.LocalUpdate, training);
    }

    private void NarrateLocalBlocks()
    {
        var reportedCells = new HashSet<int>();
        foreach (var (at, agreed) in log.List<LocalBlockAgreed>())
        {
            reportedCells.Add(agreed.Cell);
            var hasFailed = agreed.Block is null || agreed.IsCaptured;
            var involved = hasFailed ? agreed.Blockers.Select(recording.World.NodeOfDevice) : null;
            narration.Say(at, WorkflowStep.LocalUpdate, Describe(agreed), involved);
            foreach (var device in agreed.IsCaptured ? agreed.Block!.Rejected : [])
            {
                var node = recording.World.NodeOfDevice(device);
                narration.Mark(at, node, MarkKind.Rejected, "sent an update that attackers voted out of the block");
            }
        }

        var silentCellsByChain = recording.ListChains(Episode.Task)
            .Where(chain => chain.Cell is { } cell && !reportedCells.Contains(cell))
            .ToDictionary(chain => chain.Chain.Name, chain => chain.Cell);
        foreach (var (at, block) in log.List<BlockEnded>())
        {
            if (silentCellsByChain.TryGetValue(block.Chain, out var cell))
            {
                var text = $"Site {Number(cell!.Value)} has no block, because no device is left to vote.";
                narration.Say(at, WorkflowStep.LocalUpdate, text, involved: []);
            }
        }
    }

    private string Describe(LocalBlockAgreed agreed)
    {
        if (agreed.Block is not { } block)
        {
            var blame = agreed.Blockers.IsEmpty
                ? ""
                : $" It blames {NodeWords.List("device", agreed.Blockers)}.";
            return $"Site {Number(agreed.Cell)} has no agreement on a block, so its updates are lost.{blame}";
        }

        var all = Phrases.Count([block.Accepted.Length + block.Rejected.Length + block.Cleared.Length], "update");
        var share = $"{block.Accepted.Length} of {all} accepted";
        var cleared = block.Cleared.IsEmpty ? "" : $", and {block.Cleared.Length} passed on probation";
        return agreed.IsCaptured
            ? $"Attackers win the vote at site {Number(agreed.Cell)}: {share}, all their own."
            : $"The voters of site {Number(agreed.Cell)} agree on a block: {share}{cleared}.";
    }

    private void NarrateRelays()
    {
        static bool IsRoutine(BlockRelayed relayed) => relayed is { Device: null, IsCorrupt: false };
        var routine = log.List<BlockRelayed>().Where(entry => IsRoutine(entry.Milestone));
        foreach (var shard in routine.GroupBy(entry => NameShardOf(entry.Milestone.Cell)))
        {
            var (at, last) = shard.Last();
            var senders = ListSites(shard.Select(entry => entry.Milestone.Sender));
            var check = last.IsChecked ? "verifies each against its signed votes" : "takes them unchecked";
            narration.Say(at, WorkflowStep.CrossChain, $"{shard.Key} has the local blocks of {senders}, and {check}.");
        }

        var troubles = log.List<BlockRelayed>().Where(entry => !IsRoutine(entry.Milestone));
        foreach (var attempts in troubles.GroupBy(entry => entry.Milestone.Cell))
        {
            foreach (var (at, relayed) in attempts)
            {
                int[] involved = relayed.Device is { } device
                    ? [relayed.Sender, recording.World.NodeOfDevice(device)]
                    : [relayed.Sender];
                narration.Say(at, WorkflowStep.CrossChain, Describe(relayed, NameShardOf(relayed.Cell)), involved);
            }

            if (attempts.Last() is (var end, { IsCorrupt: true, IsChecked: true }))
            {
                var text = $"No valid copy is in reach, so the updates of site {Number(attempts.Key)} are lost.";
                narration.Say(end, WorkflowStep.CrossChain, text, involved: []);
            }
        }
    }

    private string Describe(BlockRelayed relayed, string shard) => relayed switch
    {
        { Device: { } device } =>
            $"{shard} refetches the block of site {Number(relayed.Cell)} from device {device}, through site "
            + $"{Number(relayed.Sender)}. This copy {(relayed.IsCorrupt ? "is corrupt too" : "is valid")}.",
        { IsChecked: true } =>
            $"Site {Number(relayed.Sender)} relays a corrupt block. {shard} refuses it, because it does not match "
            + "the signed votes.",
        _ => $"Site {Number(relayed.Sender)} relays a corrupt block. {shard} takes it unchecked.",
    };

    private void NarrateExchange()
    {
        foreach (var (at, exchange) in log.List<ModelsExchanged>())
        {
            var others = Phrases.Count([exchange.OtherShards], "other shard");
            var text = $"{NameShardOf(Episode.Task.Cells[0])} averages its model with {others}.";
            narration.Say(at, WorkflowStep.GlobalUpdate, text);
        }
    }

    /// <summary>Returns the name, with a capital, of the shard to which a cell relays its blocks.</summary>
    private string NameShardOf(int cell) =>
        Phrases.Capitalise(NodeWords.NameShard(_shards.First(shard => shard.Sites.Contains(cell)).Chain.Name));

    private string ListSites(IEnumerable<int> sites) => NodeWords.ListSites(recording.World, sites);

    private string Number(int site) => recording.World.Topology.NumberSite(site);
}
