using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>
/// The section of an HTML page that animates recorded episodes side by side on one clock. This class writes the text
/// and the data; the scripts in the folder Player draw them.
/// </summary>
/// <param name="introduction">The sentences that say which runs of a study these are; may be empty.</param>
internal sealed class EpisodePlayer(IReadOnlyList<Recording> recordings, string introduction = "")
{
    /// <summary>The maximum number of events per episode when the player has a page of its own.</summary>
    public const int MaximumEvents = 200_000;

    /// <summary>The maximum number of devices per episode when the player has a page of its own.</summary>
    public const int MaximumDevices = 10_000;

    /// <summary>The maximum number of rows in the table of marked nodes.</summary>
    private const int MaxMarkRows = 100;

    public static Markup Script { get; } = Markup.EmbedScripts("layout.js", "scene.js", "player.js");

    /// <summary>The words of the texts that the script shows.</summary>
    public Vocabulary Vocabulary { get; init; } = Vocabulary.Mobile;

    /// <summary>Returns the number of devices in all tasks of a scenario, including sybil identities.</summary>
    public static long CountDevices(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        return (long)Math.Round(world.DeviceCount * world.IdentitiesPerDevice);
    }

    /// <summary>Appends the player to a page.</summary>
    public void AddSection(Html html)
    {
        html.Add($"<section class=\"player\" data-activities=\"{string.Join(' ', Enum.GetNames<Activity>())}\">")
            .Add($"<h2 id=\"player\">Episode {recordings[0].Episode.Episode}, step by step</h2>")
            .Add($"<p class=\"answer\">{introduction}</p>")
            .Add($"<noscript>The animation needs JavaScript.</noscript><div class=\"episodes\">");
        foreach (var recording in recordings)
        {
            AddEpisode(html, recording);
        }

        html.Add($"</div><p class=\"soft\">One replication.");
        if (recordings.Any(recording => !recording.Trains))
        {
            html.Add($"Without training, the verdicts of an update check are drawn (<code>attacks.detected</code>).");
        }

        html.Add($"</p><script>{Script}</script></section>");
    }

    private void AddEpisode(Html html, Recording recording)
    {
        RecordedEvent[] events = [.. recording.Events];
        var narration = Narration.Create(recording);
        var data = new PlayerData(recording, Vocabulary);
        var seconds = EstimateText.Significant(recording.Episode.Delay.Total.TotalSeconds, digits: 3);
        var json = Markup.Quote(data.Create(events, narration).ToJsonString());
        html.Add($"<div class=\"episode\" data-episode=\"{json}\">")
            .Add($"<h3>{recording.Label}: {seconds} s</h3>");
        AddLegend(html, recording.HasLocalChains);
        html.Add($"<div class=\"lanes\"></div>");
        if (events.Length < recording.Seen)
        {
            const string Reason = "the most frequent are thinned out";
            html.Add($"<p class=\"soft\">Shows {events.Length} of {recording.Seen} events; {Reason}.</p>");
        }

        html.Add($"<details><summary>What the episode waits for now (critical path)</summary>")
            .Add($"<p class=\"waiting\"></p></details>")
            .Add($"<details class=\"story\"><summary>All steps, and the reason for each mark</summary>");
        AddSteps(html, narration, data, recording.HasLocalChains);
        AddMarks(html, narration, recording);
        html.Add($"</details></div>");
    }

    private static void AddLegend(Html html, bool hasReputations)
    {
        html.Add($"<p class=\"legend soft\"><span>{"■ site"}</span> <span>{"● device"}</span> <span>▲ attacker</span>")
            .Add($"<span><b>✕</b> update rejected</span>");
        if (hasReputations)
        {
            html.Add($"<span><b>◌</b> excluded</span> <span>0.50 reputation</span>");
        }

        html.Add($"<span>▭ block</span></p>");
    }

    /// <summary>Appends the narration, with one list per step.</summary>
    private static void AddSteps(Html html, Narration narration, PlayerData data, bool hasLocalChains)
    {
        html.Add($"<ol class=\"steps\">");
        var steps = narration.Lines.Index().GroupBy(line => line.Item.Step).OrderBy(step => step.Key);
        foreach (var (index, step) in steps.Index())
        {
            var number = hasLocalChains ? (int)step.Key + 1 : index + 1;
            html.Add($"<li><h4>{number}. {NameStep(step.Key, hasLocalChains)}</h4><ul>");
            foreach (var (order, line) in step)
            {
                var style = line.Involved is null ? "routine" : "trouble";
                var nodes = string.Join(' ', line.Involved ?? []);
                html.Add($"<li class=\"{style}\" data-nodes=\"{nodes}\"")
                    .Add($"data-order=\"{order}\" data-tick=\"{data.ToTick(line.At)}\">{line.Text}</li>");
            }

            html.Add($"</ul></li>");
        }

        html.Add($"</ol>");
    }

    private static string NameStep(WorkflowStep step, bool hasLocalChains) => step switch
    {
        WorkflowStep.TaskPublishing => "Task publishing",
        WorkflowStep.LocalChainCreation => "Local chain creation",
        WorkflowStep.LocalUpdate => "Local model update",
        WorkflowStep.CrossChain => hasLocalChains ? "Cross-chain communication" : "Collection of the updates",
        _ => "Global model update",
    };

    /// <summary>Appends a table of the nodes that are marked at the end of the episode.</summary>
    private static void AddMarks(Html html, Narration narration, Recording recording)
    {
        NodeMark[] marks =
        [
            .. narration.Marks.GroupBy(mark => mark.Node, (_, all) => all.Last())
                .Where(mark => mark.Kind != MarkKind.None).OrderBy(mark => mark.Node),
        ];
        if (marks.Length == 0)
        {
            return;
        }

        var reputations = narration.Reputations.ToLookup(one => one.Node, one => Narration.FormatReputation(one.Value));
        var extent = marks.Length > MaxMarkRows ? $" (the first {MaxMarkRows} of {marks.Length})" : "";
        html.Add($"<div class=\"marks\"><table><caption>Marked at the end of the episode{extent}</caption>")
            .Add($"<thead><tr><th scope=\"col\">Node</th><th scope=\"col\">State</th><th scope=\"col\">Reason</th>")
            .Add($"{new Markup(reputations.Count > 0 ? "<th scope=\"col\">Reputation</th>" : "")}</tr></thead><tbody>");
        foreach (var mark in marks.Take(MaxMarkRows))
        {
            var device = mark.Node - recording.World.Options.MecNodes;
            var name = device < 0
                ? recording.World.Topology.NameSite(mark.Node)
                : NodeWords.NameDevice(recording.World, device);
            var state = KeyChoice.Word(mark.Kind.ToString()).Replace('-', ' ');
            html.Add($"<tr data-node=\"{mark.Node}\"><td>{Phrases.Capitalise(name)}</td><td>{state}</td>")
                .Add($"<td>It {mark.Reason}.</td>");
            if (reputations.Count > 0)
            {
                html.Add($"<td>{string.Join(" → ", reputations[mark.Node].Distinct())}</td>");
            }

            html.Add($"</tr>");
        }

        html.Add($"</tbody></table></div>");
    }
}
