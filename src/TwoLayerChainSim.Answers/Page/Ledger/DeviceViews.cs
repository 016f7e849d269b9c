using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Answers.Page.Ledger;

/// <summary>The path of each followed device's updates through the ledger, episode by episode.</summary>
internal sealed class DeviceViews
{
    private static readonly ViewCell Empty = new("");

    private readonly LedgerExcerpt _excerpt;

    /// <summary>The block with the update of a device or a whole site, by task, episode and node.</summary>
    private readonly Dictionary<(int? Task, int? Episode, int Node), RecordedBlock> _updates = [];

    private readonly Dictionary<(int? Episode, int Device), ViewCell> _opinions = [];

    public DeviceViews(LedgerExcerpt excerpt)
    {
        _excerpt = excerpt;
        foreach (var block in excerpt.Ledger.Blocks.Where(block => block.Episode <= excerpt.Episodes))
        {
            var (good, bad) = (new ViewCell("good", excerpt.FindId(block)), new ViewCell("bad", excerpt.FindId(block)));
            foreach (var entry in block.Entries)
            {
                if (entry.Kind == LedgerWords.Update || entry.Verdict is not null)
                {
                    _updates[(entry.Task, entry.Episode, entry.Sender)] = block;
                }

                Array.ForEach(entry.Passed ?? [], device => _opinions[(entry.Episode, device)] = good);
                Array.ForEach(entry.Failed ?? [], device => _opinions[(entry.Episode, device)] = bad);
            }
        }
    }

    public IEnumerable<LedgerView> List(Func<string, string> reword)
    {
        var devices = _excerpt.Ledger.Devices;
        var showsPay = devices.Any(device => device.Payment != 0);
        string[] columns =
        [
            "Episode", "Update", _excerpt.HasLocalChains ? "Local block" : "Block", "Anchor in global block",
            "Opinion", "Reputation", "Pay (tokens)",
        ];
        foreach (var episodes in devices.GroupBy(device => device.Device).OrderBy(device => device.Key))
        {
            var first = episodes.First();
            var title = reword($"Device {first.Device}") + (first.Name.Length > 0 ? $": {first.Name}" : "");
            var used = episodes.Count(episode => episode.Update == "used");
            yield return new LedgerView(
                LedgerExcerpt.GetDeviceId(first.Device),
                first.IsMalicious ? $"{title} (attacker)" : title,
                $"Its update was used in {used} of {Phrases.Count([episodes.Count()], "episode")}.")
            {
                Columns = columns,
                Rows = [.. episodes.Select(episode => CreateRow(episode, showsPay))],
            };
        }
    }

    private ViewCell[] CreateRow(RecordedDevice device, bool showsPay)
    {
        var block = FindBlock(device);
        var global = block is null ? null : _excerpt.AnchoringBlocks.GetValueOrDefault(block.Digest);
        return
        [
            new($"{device.Episode}"),
            new(device.IsKeptOut ? "kept out" : device.Update.Replace('-', ' ')),
            block is null ? LinkStall(device) : Link(block),
            global is null ? Empty : Link(global),
            _opinions.GetValueOrDefault((device.Episode, device.Device), Empty),
            device.Reputation is { } reputation ? new(Narration.FormatReputation(reputation)) : Empty,
            showsPay ? new(device.Payment.ToString("0.######", CultureInfo.InvariantCulture)) : Empty,
        ];
    }

    /// <summary>Finds the block with a device's update, or with the mean of its site that contains it.</summary>
    private RecordedBlock? FindBlock(RecordedDevice device)
    {
        var own = _updates.GetValueOrDefault((device.Task, device.Episode, _excerpt.Ledger.Sites + device.Device));
        return own is null && device.Update == "used"
            ? _updates.GetValueOrDefault((device.Task, device.Episode, device.Site))
            : own;
    }

    private ViewCell Link(RecordedBlock block) =>
        _excerpt.FindId(block) is { } id ? new($"block {block.Height}", id) : new(BlockViews.Name(block));

    /// <summary>Links to the stall of a local chain that has lost the device's update, if there is one.</summary>
    private ViewCell LinkStall(RecordedDevice device)
    {
        var stall = Array.Find(_excerpt.Stalls, one => (one.Task, one.Episode) == (device.Task, device.Episode)
            && _excerpt.Chains.Any(chain => chain.Name == one.Chain && chain.Site == device.Site));
        return stall is not null && device.Update == "unused" ? new("stalled", _excerpt.GetId(stall)) : Empty;
    }
}
