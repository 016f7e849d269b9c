using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The key that gives some links of a network file another rate or delay.</summary>
/// <remarks>An item changes all links between its nodes, or the numbered one. A later item wins.</remarks>
internal static partial class LinkChanges
{
    public const string Key = "backbone.link-changes";

    /// <summary>The keys whose units and ranges the items have.</summary>
    public const string RateKey = "backbone.rate", DelayKey = "backbone.delay-mean";

    /// <summary>The sign between two names if an item changes only the direction from the first.</summary>
    public const char OneWay = '>';

    private const string Form = "two nodes and a rate or delay, such as Graz-Linz=10 Gbit/s or Graz-Linz=2 ms";

    /// <param name="sender">The node at which the changed direction begins; null for both directions.</param>
    private delegate BackboneLink Change(BackboneLink link, int? sender);

    /// <summary>Returns the change that adds items to those of a scenario.</summary>
    public static ScenarioOverride Add(ResolvedScenario scenario, IEnumerable<string> items) =>
        ScenarioOverride.OfList(Key, scenario.Settings.World.Backbone.LinkChanges.Concat(items));

    /// <exception cref="InputException">An item is invalid, or the file has no links.</exception>
    public static BackboneGraph Apply(ResolvedScenario scenario, BackboneGraph graph)
    {
        var world = scenario.Settings.World;
        if (world.Backbone.LinkChanges.IsEmpty || world.BackboneFile is null)
        {
            return graph;
        }

        if (graph.IsMeshOfSites)
        {
            throw CreateError(scenario, "backbone.file lists sites without links; set backbone.rate instead");
        }

        var links = graph.Links.ToBuilder();
        foreach (var item in world.Backbone.LinkChanges)
        {
            var separator = item.LastIndexOf('=');
            var change = separator < 0 ? null : ParseValue(scenario, item[(separator + 1)..].Trim());
            if (change is null)
            {
                throw CreateError(scenario, $"found '{item}'", Form);
            }

            var (indices, sender) = FindLines(scenario, graph, item[..separator]);
            foreach (var index in indices)
            {
                links[index] = change(links[index], sender);
            }
        }

        return graph.ChangeLinks(links.ToImmutable());
    }

    /// <returns>Null if the text is neither a valid rate nor a valid delay.</returns>
    private static Change? ParseValue(ResolvedScenario scenario, string text)
    {
        var parser = new ValueParser(new DiagnosticList())
        {
            TimeUnitSeconds = scenario.Settings.TimeUnit.TotalSeconds,
        };
        var node = new TextNode(text, IsPlain: true, scenario[Key].Origin);
        double? ParseAs(string key) => parser.Parse(ScenarioKeys.Get(key), node, folder: null)?.Number;

        if (ParseAs(RateKey) is { } rate)
        {
            return (link, sender) => SetRate(link, sender, rate);
        }

        if (ParseAs(DelayKey) is { } seconds)
        {
            var delay = new DelayDistribution(new NormalDistribution(seconds, sigma: 0), SimDuration.FromSeconds(1));
            return (link, sender) => sender is null
                ? link with { Delay = delay }
                : throw CreateError(scenario, $"a link has one delay for both directions; write - for {OneWay}");
        }

        return null;
    }

    private static BackboneLink SetRate(BackboneLink link, int? sender, double rate)
    {
        var forward = sender == link.To ? link.GetRate(link.From) : rate;
        var backward = sender == link.From ? link.GetRate(link.To) : rate;
        return link with
        {
            RateBitsPerSecond = forward,
            BackwardRateBitsPerSecond = backward == forward ? null : backward,
        };
    }

    private static (int[] Links, int? Sender) FindLines(ResolvedScenario scenario, BackboneGraph graph, string name)
    {
        var suffix = LineNumber().Match(name);
        if (!suffix.Success)
        {
            return FindLinks(scenario, graph, name);
        }

        var (links, sender) = FindLinks(scenario, graph, name[..suffix.Index]);
        var named = Array.FindAll(links, index => $"{graph.Links[index].Parallel}" == suffix.Groups[1].Value);
        return named.Length > 0
            ? (named, sender)
            : throw CreateError(scenario, $"there is no link '{name}'", NamedNodes.ListLines(graph, links));
    }

    [GeneratedRegex(@"\(no\. *([0-9]+)\) *\z")]
    private static partial Regex LineNumber();

    /// <remarks>A name may contain a dash, so every dash is tried as the one between the names.</remarks>
    private static (int[] Links, int? Sender) FindLinks(ResolvedScenario scenario, BackboneGraph graph, string ends)
    {
        (int[] Links, int? Sender)[] found =
        [
            .. from index in Enumerable.Range(0, ends.Length)
               where ends[index] is '-' or '–' or OneWay or '→'
               let first = ends[..index].Trim()
               let links = ListLinks(graph, first, ends[(index + 1)..].Trim())
               where links.Length > 0
               select (links, ends[index] is OneWay or '→' ? graph.Names.Find(first) : null),
        ];
        if (found.Length == 1)
        {
            return found[0];
        }

        if (found.Length > 1)
        {
            throw CreateError(scenario, $"'{ends}' names several links; use the ids of the nodes");
        }

        var known = graph.Links.SelectMany(link => new[]
        {
            $"{graph.Names[link.From]}-{graph.Names[link.To]}", $"{graph.Names[link.To]}-{graph.Names[link.From]}",
        });
        var nearest = known.MinBy(name => Suggestion.Distance(name, ends[..Math.Min(ends.Length, 100)]));
        throw CreateError(scenario, $"backbone.file has no link '{ends.Trim()}'; the most similar is '{nearest}'");
    }

    private static int[] ListLinks(BackboneGraph graph, string from, string to) =>
        graph.Names.Find(from) is { } one && graph.Names.Find(to) is { } other
            ? [.. graph.FindLinks([one], [other])]
            : [];

    private static InputException CreateError(ResolvedScenario scenario, string problem, string? allowed = null) =>
        new([new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, problem, allowed)]);
}
