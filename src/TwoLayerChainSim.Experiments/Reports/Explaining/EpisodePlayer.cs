using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>Recorded episodes side by side on one clock: the markup and the data that player.js brings to life.</summary>
/// <param name="setting">What sets these runs apart from the others of a study; may be empty.</param>
internal sealed class EpisodePlayer(IReadOnlyList<Recording> recordings, string setting = "")
{
    /// <summary>Per episode, on a page of its own.</summary>
    public const int MostEvents = 200_000, MostDevices = 10_000;

    /// <summary>Times are whole numbers: this many make an episode.</summary>
    private const int Ticks = 1_000_000;

    /// <summary>Straight legs in which the way of a moving device is drawn.</summary>
    private const int Legs = 24;

    /// <summary>Marked as character data, so that the page is XML too.</summary>
    public static Markup Script { get; } = new($"//<![CDATA[\n{ReadScript()}//]]>");

    public static long DevicesOf(ResolvedScenario scenario) =>
        (long)scenario.Settings.World.Tasks * scenario.Settings.World.CellsPerTask * scenario.Settings.World.DevicesPerMec;

    public void AddSection(Html html)
    {
        html.Add($"<section class=\"player\" data-activities=\"{string.Join(' ', Enum.GetNames<Activity>())}\">")
            .Add($"<h2>Episode {recordings[0].Episode.Episode}, step by step</h2>")
            .Add($"<p class=\"soft\">One replication, timed without training{(setting.Length > 0 ? $" ({setting})" : "")}.")
            .Add($"■&#160;MEC node, ●&#160;device, ▲&#160;malicious device, ◆&#160;block at its proposer.</p>")
            .Add($"<noscript>The player needs JavaScript.</noscript><div class=\"episodes\">");
        foreach (var recording in recordings)
        {
            RecordedEvent[] events = [.. recording.Events];
            html.Add($"<div class=\"episode\" data-episode=\"{Data(recording, events).ToJsonString()}\">")
                .Add($"<h3>{recording.Label}: {EstimateText.Significant(recording.Episode.Delay.Total.TotalSeconds, 3)} s</h3>");
            if (events.Length < recording.Seen)
            {
                html.Add($"<p class=\"soft\">Shows {events.Length} of {recording.Seen} events; the most frequent are thinned out.</p>");
            }

            html.Add($"</div>");
        }

        html.Add($"</div><script>{Script}</script></section>");
    }

    private static JsonObject Data(Recording recording, RecordedEvent[] events)
    {
        var (world, total, reached) = (recording.World, recording.Episode.Delay.Total, recording.Start);
        int Tick(SimTime at) => (int)Math.Round((double)(at - recording.Start).Nanoseconds / Math.Max(1, total.Nanoseconds) * Ticks);
        JsonArray Places(int leg) => Metres(world.Topology.Cells.Select(cell => cell.BaseStation).Concat(world.Topology.Devices.Select(
            device => world.DevicePositions.At(device.Id, recording.Start + total.Scale((double)leg / Legs)))));
        return new()
        {
            ["label"] = recording.Label,
            ["seconds"] = total.TotalSeconds,
            ["ticks"] = Ticks,
            ["cells"] = world.Options.MecNodes,
            ["radius"] = world.Options.Placement.CellRadiusMetres,
            ["places"] = new JsonArray([.. Enumerable.Range(0, world.DevicePositions.AreFixed ? 1 : Legs + 1).Select(Places)]),
            ["malicious"] = Numbers(world.IsMalicious.Index().Where(one => one.Item).Select(one => world.NodeOfDevice(one.Index))),
            ["blocks"] = new JsonArray([.. recording.Blocks.Select(block => Numbers([Tick(block.Time), block.Proposer]))]),
            ["path"] = new JsonArray([.. (recording.Path?.Segments ?? []).Select(
                segment => new JsonArray(Tick(reached += segment.Time), ExplanationText.Deed(segment, recording.Names)))]),

            // Five numbers each; the first counts from the event before, which keeps it short.
            ["events"] = Numbers(events.SelectMany((one, i) => new[]
            {
                Tick(one.Begin) - (i == 0 ? 0 : Tick(events[i - 1].Begin)), Tick(one.End) - Tick(one.Begin),
                (int)one.Activity, one.From, one.To,
            })),
        };
    }

    private static JsonArray Metres(IEnumerable<Position> places) =>
        new([.. places.Select(at => new JsonArray(Math.Round(at.XMetres, 1), Math.Round(at.YMetres, 1)))]);

    private static JsonArray Numbers(IEnumerable<int> numbers) => new([.. numbers.Select(number => JsonValue.Create(number))]);

    private static string ReadScript()
    {
        using var reader = new StreamReader(typeof(EpisodePlayer).Assembly.GetManifestResourceStream("player.js")!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
