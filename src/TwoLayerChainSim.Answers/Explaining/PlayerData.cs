using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The JSON object from which the player's script draws one episode. types.d.ts declares its fields.</summary>
internal sealed class PlayerData(Recording recording, Vocabulary vocabulary)
{
    /// <summary>
    /// The number of equal time steps into which each episode is divided. The JSON data give every time as a whole
    /// number of these ticks since the episode's start.
    /// </summary>
    private const int Ticks = 1_000_000;

    /// <summary>
    /// The number of straight segments (legs) that approximate the path of a moving device in one episode.
    /// </summary>
    private const int Legs = 24;

    /// <param name="events">The recording's events.</param>
    public JsonObject Create(RecordedEvent[] events, Narration narration)
    {
        var world = recording.World;
        var snapshots = world.DevicePositions.AreFixed ? 1 : Legs + 1;
        var maliciousNodes = world.IsMalicious.Index()
            .Where(device => device.Item)
            .Select(device => world.NodeOfDevice(device.Index));
        var marks = narration.Marks.Select(mark => new JsonArray(ToTick(mark.At), mark.Node, mark.Kind.ToString()));
        var reputations = narration.Reputations.Select(
            change => new JsonArray(ToTick(change.At), change.Node, Narration.FormatReputation(change.Value)));
        return new JsonObject
        {
            ["label"] = recording.Label,
            ["seconds"] = recording.Episode.Delay.Total.TotalSeconds,
            ["ticks"] = Ticks,
            ["cells"] = world.Options.MecNodes,
            ["cellWord"] = vocabulary.Reword("Site"),
            ["cellNames"] = new JsonArray(
                [.. world.Topology.Cells.Select(cell => JsonValue.Create(world.Topology.NumberSite(cell.Id)))]),
            ["nodesTitle"] = vocabulary.Reword(recording.Chains.Any() ? "Other sites" : "Sites, no chain"),
            ["cellsTitle"] = recording.HasLocalChains ? "Local chains" : vocabulary.Reword("Devices"),
            ["radius"] = world.Options.Placement.CellRadiusMetres,
            ["places"] = new JsonArray([.. Enumerable.Range(0, snapshots).Select(EncodePositions)]),
            ["homes"] = ToJsonArray(recording.Milestones.DeviceCells),
            ["malicious"] = ToJsonArray(maliciousNodes),
            ["chains"] = new JsonArray([.. EncodeChains()]),
            ["marks"] = new JsonArray([.. marks]),
            ["reputations"] = new JsonArray([.. reputations]),
            ["path"] = new JsonArray([.. EncodeCriticalPath()]),
            ["events"] = ToJsonArray(EncodeEvents(events.Concat(recording.VotingPeriods).OrderBy(one => one.Begin))),
        };
    }

    public int ToTick(SimTime time)
    {
        var episodeNanoseconds = Math.Max(1, recording.Episode.Delay.Total.Nanoseconds);
        return (int)Math.Round((double)(time - recording.Start).Nanoseconds / episodeNanoseconds * Ticks);
    }

    private IEnumerable<JsonObject> EncodeChains()
    {
        var hasLocalChains = recording.HasLocalChains;
        var hasSeveral = recording.Chains.Skip(1).Any();
        var votes = recording.Milestones.Votes.ToLookup(held => held.Vote.Chain);
        var blocks = recording.Milestones.Blocks.ToLookup(ended => ended.Block.Chain);
        foreach (var (task, ledger) in recording.Chains)
        {
            var name = ledger.Chain.Name;
            var periods = votes[name].Select(
                held => ToJsonArray([ToTick(recording.Clip(held.Vote.StartedAt)), ToTick(recording.Clip(held.At))]));
            var title = hasLocalChains ? $"Global chain, {NodeWords.NameShard(name)}"
                : hasSeveral ? $"The chain of task {task.Index}"
                : "The chain";
            yield return new JsonObject
            {
                ["title"] = ledger.Cell is null ? title : null,
                ["cell"] = ledger.Cell,
                ["nodes"] = ToJsonArray(ledger.Cell is null ? ledger.MecNodes ?? task.Cells : []),
                ["votes"] = new JsonArray([.. periods]),
                ["blocks"] = new JsonArray([.. EncodeBlocks(ledger, [.. blocks[name]])]),
            };
        }
    }

    /// <summary>
    /// Returns [tick, number] for the latest earlier blocks and those of the episode. Blocks are numbered from 1, and a
    /// lost one has 0. An earlier block has the tick -1.
    /// </summary>
    private IEnumerable<JsonArray> EncodeBlocks(CertifiedChain ledger, (SimTime At, BlockEnded Block)[] ended)
    {
        const int MaxEarlier = 8;
        var appendedAt = ended.Where(one => one.Block.Height is not null)
            .ToDictionary(one => one.Block.Height!.Value, one => one.At);

        // A block without a milestone, such as that of a contract's chain, exists from its time stamp on.
        var blocks = ledger.Chain.Blocks.Select(block => block.Header)
            .Select(header => (At: appendedAt.GetValueOrDefault(header.Height, header.Time), Number: header.Height + 1))
            .Concat(ended.Where(one => one.Block.Height is null).Select(lost => (lost.At, Number: 0L)))
            .Where(block => block.At <= recording.Episode.EndedAt)
            .OrderBy(block => block.At)
            .ToLookup(block => block.At > recording.Start);
        return blocks[false].TakeLast(MaxEarlier).Select(block => new JsonArray(-1, block.Number))
            .Concat(blocks[true].Select(block => new JsonArray(ToTick(block.At), block.Number)));
    }

    /// <summary>
    /// Returns [x, y] in metres of each base station, then of each device, at the time when the fraction <c>leg /
    /// Legs</c> of the episode has passed.
    /// </summary>
    private JsonArray EncodePositions(int leg)
    {
        var world = recording.World;
        var time = recording.Start + recording.Episode.Delay.Total.Scale((double)leg / Legs);
        var stations = world.Topology.Cells.Select(cell => cell.BaseStation);
        var devices = world.Topology.Devices.Select(device => world.DevicePositions.At(device.Id, time));
        return new JsonArray([.. stations.Concat(devices).Select(EncodePosition)]);
    }

    private static JsonArray EncodePosition(Position position) =>
        new(Math.Round(position.XMetres, 1), Math.Round(position.YMetres, 1));

    /// <summary>Returns [end tick, description] for each segment of the critical path.</summary>
    private IEnumerable<JsonArray> EncodeCriticalPath()
    {
        var end = recording.Start;
        foreach (var segment in recording.Path?.Segments ?? [])
        {
            end += segment.Time;
            yield return new JsonArray(
                ToTick(end), vocabulary.Reword(ExplanationText.DescribeSegment(segment, recording.Names)));
        }
    }

    /// <summary>
    /// Returns five numbers per event: start, duration, activity, source node and target node. The start is relative to
    /// the previous event's start, which keeps the numbers short.
    /// </summary>
    private IEnumerable<int> EncodeEvents(IEnumerable<RecordedEvent> events)
    {
        var previousStart = 0;
        foreach (var recorded in events)
        {
            var start = ToTick(recorded.Begin);
            yield return start - previousStart;
            yield return ToTick(recorded.End) - start;
            yield return (int)recorded.Activity;
            yield return recorded.From;
            yield return recorded.To;
            previousStart = start;
        }
    }

    private static JsonArray ToJsonArray(IEnumerable<int> numbers) =>
        new([.. numbers.Select(number => JsonValue.Create(number))]);
}
