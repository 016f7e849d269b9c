using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>The observer of a run that turns its <see cref="LedgerLog"/> into a <see cref="RecordedLedger"/>.</summary>
internal sealed class LedgerRecorder
{
    /// <summary>The most rows of blocks.csv and entries.csv together, which take about 30 MB.</summary>
    public const int MaxRows = 200_000;

    private readonly SchemeRun _run;
    private readonly SimulatedWorld _world;
    private readonly LedgerLog _log;
    private readonly FollowedDevices _followed;

    /// <summary>For each concurrent task, its last episode that ended before the log was full.</summary>
    private readonly int[] _completeEpisodes;

    /// <summary>For each concurrent task, the number of logged blocks at the end of that episode.</summary>
    private readonly int[] _seenBlocks;

    /// <summary>The verdicts of each episode by device, for the chains that record updates unchecked.</summary>
    private readonly Dictionary<TaskEpisode, Dictionary<int, string>> _verdicts = [];

    /// <summary>Starts to record a run.</summary>
    /// <param name="deviceNames">The user's name of each device; empty for none.</param>
    public LedgerRecorder(SchemeRun run, string[] deviceNames, int maxRows = MaxRows)
    {
        (_run, _world) = (run, run.World);
        _log = _world.LedgerLog = new LedgerLog(_world.Simulator, maxRows);
        _followed = new FollowedDevices(run, deviceNames);
        _completeEpisodes = new int[run.Tasks.Count];
        _seenBlocks = new int[run.Tasks.Count];
        run.EpisodeSettled += EndEpisode;
    }

    public RecordedLedger Finish()
    {
        var episodes = _completeEpisodes.Min();
        var ledgers = NameLedgers();
        var blocks =
            from logged in SelectBlocks(episodes)
            where ledgers.ContainsKey(logged.Chain)
            select Record(logged, ledgers[logged.Chain].Name, ledgers[logged.Chain].Chain);
        var stalls =
            from stall in _log.Stalls
            where stall.DueIn.Episode <= episodes && ledgers.ContainsKey(stall.Chain)
            select new RecordedStall(
                ledgers[stall.Chain].Name, stall.DueIn.Task, stall.DueIn.Episode, stall.At.Nanoseconds);
        var chains = _run.Tasks.SelectMany(task => RecordChains(task.Scheme.Chains, chain => ledgers[chain].Name));
        return new RecordedLedger(
            episodes, IsCut: episodes < _run.Episodes, _world.Options.MecNodes,
            [.. chains.DistinctBy(chain => chain.Name)], [.. blocks], [.. stalls],
            [.. _followed.Rows.Where(row => row.Episode <= episodes)]);
    }

    private static int GetEpisode(LoggedBlock logged) =>
        logged.Origins.Append(logged.DecidedIn).Min(origin => origin.Episode);

    private Dictionary<Blockchain, (string Name, CertifiedChain Chain)> NameLedgers()
    {
        var named = new Dictionary<Blockchain, (string, CertifiedChain)>();
        foreach (var namesakes in _run.ListLedgers().DistinctBy(one => one.Chain.Chain).GroupBy(one => one.Name))
        {
            // A user's design may give the chains of all its tasks one name.
            foreach (var (task, (name, chain)) in namesakes.Index())
            {
                named[chain.Chain] = (task == 0 ? name : $"{name}-task-{task}", chain);
            }
        }

        return named;
    }

    private void EndEpisode(Episode episode)
    {
        AddBlocksOfOwnChains(episode);
        if (_log.IsFull)
        {
            return;
        }

        var task = episode.Task.Index;
        var senders = _log.Blocks.Skip(_seenBlocks[task]).SelectMany(logged => logged.Block.Transactions)
            .Select(entry => FindDevice(entry.Sender)).OfType<int>().ToHashSet();
        var verdicts = _verdicts[episode.Key] = [];
        foreach (var device in episode.Work.Refused.Where(senders.Contains))
        {
            verdicts[device] = LedgerWords.Rejected;
        }

        foreach (var device in episode.Work.Used.Where(senders.Contains))
        {
            verdicts[device] = LedgerWords.Accepted;
        }

        _seenBlocks[task] = _log.Blocks.Count;
        _completeEpisodes[task] = episode.Number;
    }

    /// <summary>Logs the blocks that a user's design has appended to a chain that it keeps itself.</summary>
    private void AddBlocksOfOwnChains(Episode episode)
    {
        var chains = _log.IsFull ? [] : _run.Tasks.Last(entry => entry.Task == episode.Task).Scheme.Chains;
        foreach (var chain in chains.Select(certified => certified.Chain))
        {
            foreach (var block in chain.Blocks.Skip(_log.CountBlocks(chain)))
            {
                _log.AddBlock(chain, block, episode.Key);
            }
        }
    }

    /// <summary>Selects the blocks of the first episodes, and all blocks that they link to or anchor.</summary>
    /// <remarks>On a shared chain, those include later episodes of a faster task.</remarks>
    private Stack<LoggedBlock> SelectBlocks(int episodes)
    {
        var selected = new Stack<LoggedBlock>();
        var referenced = new HashSet<Digest>();
        foreach (var logged in Enumerable.Reverse(_log.Blocks))
        {
            if (GetEpisode(logged) <= episodes || referenced.Contains(logged.Block.Digest))
            {
                selected.Push(logged);
                referenced.Add(logged.Block.Header.Previous);
                var anchors = logged.Block.Transactions.Where(entry => entry.Kind == TransactionKind.RelayedBlock);
                referenced.UnionWith(anchors.Select(anchor => anchor.PayloadDigest));
            }
        }

        return selected;
    }

    private IEnumerable<RecordedChain> RecordChains(
        IReadOnlyList<CertifiedChain> ofTask, Func<Blockchain, string> getName)
    {
        var shardsBySite = ofTask.SelectMany(chain => chain.Sites, (chain, site) => (chain.Chain, Site: site))
            .ToLookup(member => member.Site, member => getName(member.Chain));
        foreach (var chain in ofTask)
        {
            var recorded = new RecordedChain(getName(chain.Chain), chain.Chain.Name, chain.Cell, null, null);
            yield return chain.Cell is { } site
                ? recorded with { SiteName = DeviceCsv.FindSiteName(_world, site), Shard = shardsBySite[site].First() }
                : recorded;
        }
    }

    private RecordedBlock Record(LoggedBlock logged, string name, CertifiedChain chain)
    {
        var (header, transactions, certificate) = logged.Block;
        var entries = Enumerable.Range(0, transactions.Length)
            .Select(index => RecordEntry(logged, index, isLocal: chain.Cell is not null));
        return new RecordedBlock(
            name, header.Height, GetEpisode(logged), header.Time.Nanoseconds, logged.At.Nanoseconds, header.Proposer,
            header.Previous.ToString(), header.MerkleRoot.ToString(), logged.Block.Digest.ToString(),
            certificate?.Signers.ToArray(), chain.Committees.ElementAtOrDefault((int)header.Height)?.Quorum,
            logged.IsCaptured, [.. entries]);
    }

    private RecordedEntry RecordEntry(LoggedBlock logged, int index, bool isLocal)
    {
        var (kind, sender, bits, digest) = logged.Block.Transactions[index];
        var origin = logged.FindOrigin(index);
        var entry = new RecordedEntry(LedgerWords.Format(kind), sender, bits, digest.ToString())
        {
            Task = origin?.Task,
            Episode = origin?.Episode,
            Device = FindDevice(sender),
        };
        if (_log.FindPayment(digest) is { } payment)
        {
            var (number, payer, payee, amount) = payment;
            entry.Payment = new(number, LedgerWords.Format(payer), LedgerWords.Format(payee), amount.ToString());
            entry.Device = payee.Owner == AccountOwner.Device ? payee.Number : entry.Device;
        }
        else if (_log.FindOpinions(digest) is { } opinions)
        {
            entry.Passed = [.. opinions.Keys.Where(device => opinions[device]).Order()];
            entry.Failed = [.. opinions.Keys.Where(device => !opinions[device]).Order()];
        }
        else if (entry.Device is { } device)
        {
            entry.Verdict = isLocal ? GetLocalVerdict(logged, kind, device) : FindVerdict(origin, kind, device);
        }

        return entry;
    }

    private static string GetLocalVerdict(LoggedBlock logged, TransactionKind kind, int device)
    {
        if (kind == TransactionKind.LocalUpdate)
        {
            return LedgerWords.Accepted;
        }

        return logged.OnProbation.Contains(device) ? LedgerWords.Probation : LedgerWords.Rejected;
    }

    private string? FindVerdict(TaskEpisode? origin, TransactionKind kind, int device) =>
        kind == TransactionKind.LocalUpdate && _verdicts.TryGetValue(origin!, out var verdicts)
            ? verdicts.GetValueOrDefault(device, LedgerWords.Unused)
            : null;

    private int? FindDevice(int node)
    {
        var device = node - _world.Options.MecNodes;
        return device >= 0 && device < _world.Topology.Devices.Length ? device : null;
    }
}
