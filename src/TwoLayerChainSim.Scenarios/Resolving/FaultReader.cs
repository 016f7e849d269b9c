using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>
/// The reader of the list <c>faults</c>. It validates each item against <see cref="FaultKeys"/> and reports all errors
/// at once.
/// </summary>
internal sealed class FaultReader(DiagnosticList diagnostics, ValueParser parser)
{
    private const int MaxFaults = 1_000;

    /// <summary>The fields that select a fault's victims. An item has one of them, unless it cuts a link.</summary>
    private static readonly ImmutableArray<string> Selectors = ["count", "fraction", "nodes"];

    // An item limits its duration by simulated times or by episodes, but not by both.
    private static readonly ImmutableArray<string> Times = ["start", "stop"];
    private static readonly ImmutableArray<string> Episodes = ["from-episode", "to-episode"];

    /// <summary>The names of the faults read so far, with their source locations.</summary>
    private readonly Dictionary<string, ValueOrigin> _names = [];

    /// <summary>
    /// Returns the valid items; null if the list is too long. Invalid items are reported and left out, so that later
    /// checks can still compare the valid items with the scenario's other keys.
    /// </summary>
    public ScenarioValue? Read(ScenarioKey key, ListNode list)
    {
        if (list.Items.Length > MaxFaults)
        {
            diagnostics.Error(list.Origin, key.Path, $"found more than {MaxFaults} faults", key.Allowed);
            return null;
        }

        var items = list.Items.Select(
            (item, index) => ReadItem(FormattableString.Invariant($"{key.Path}[{index}]"), item, key.Allowed))
            .Where(item => item.IsValid).ToArray();
        var yaml = $"[{string.Join(", ", items.Select(item => item.Yaml))}]";

        return new ScenarioValue(Yaml: yaml, Text: yaml, Number: 0, [.. items.Select(item => item.SiText)])
        {
            Faults = [.. items.Select(item => item.ToFault())],
        };
    }

    private FaultFields ReadItem(string path, ScenarioNode item, string allowed)
    {
        var fields = new FaultFields(path, item.Origin);
        if (item is not SectionNode section)
        {
            ReportError(fields, item.Origin, field: "", $"found {item.Quoted}", allowed);
            return fields;
        }

        foreach (var (name, node) in section.Entries)
        {
            if (!diagnostics.IsFull)
            {
                ReadField(fields, name, node);
            }
        }

        CheckItem(fields);
        return fields;
    }

    private void ReadField(FaultFields fields, TextNode name, ScenarioNode node)
    {
        if (RenamedWords.Find(name.Value, known => FaultKeys.Find(known) is not null) is { } renamed)
        {
            diagnostics.WarnRenamed(name.Origin, fields.Path, renamed);
            name = name with { Value = renamed.Name };
        }

        var fieldSuffix = "." + TextNode.Printable(name.Value);
        if (FaultKeys.Find(name.Value) is not { } field)
        {
            ReportError(
                fields, name.Origin, fieldSuffix, "unknown key", allowed: null,
                WordLookup.FindName(name.Value, FaultKeys.All.Select(key => new Term(TermKind.Key, key.Leaf))));
        }
        else if (fields.Origins.TryGetValue(field.Leaf, out var first))
        {
            // A value from the command line has no line number.
            ReportError(fields, name.Origin, fieldSuffix, first.Line > 0
                ? $"duplicate key, first at {first}"
                : "duplicate key");
        }
        else
        {
            fields.Origins[field.Leaf] = node.Origin;

            // No field of a fault is a path.
            if (parser.Parse(field with { Path = fields.Path + fieldSuffix }, node, folder: null) is { } value)
            {
                fields.Values[field.Leaf] = value;
            }
            else
            {
                fields.IsValid = false;
            }
        }
    }

    private void CheckItem(FaultFields fields)
    {
        if (fields.Entry == LinkOutage.Entry)
        {
            CheckEnds(fields);
        }
        else if (!fields.Origins.ContainsKey("between"))
        {
            CheckSelectors(fields);
        }

        CheckTime(fields);
        if (!fields.Origins.ContainsKey("kind"))
        {
            ReportError(
                fields, fields.Origin, field: "", "without kind",
                string.Join(", ", MisbehaviourCatalog.Entries.Select(entry => entry.Name)));
        }
        else if (fields.Entry is { } entry)
        {
            // ReadField has already reported an invalid kind.
            CheckSiteNames(fields, entry);
            CheckParameters(fields, entry);
            CheckName(fields, entry);
        }
    }

    private void CheckSelectors(FaultFields fields)
    {
        var selectors = Selectors.Where(fields.Origins.ContainsKey).ToArray();
        if (selectors.Length != 1)
        {
            var origin = selectors.Length == 0 ? fields.Origin : fields.Origins[selectors[1]];
            var problem = selectors.Length == 0 ? "names no victims" : $"found {string.Join(" and ", selectors)}";
            ReportError(fields, origin, field: "", problem, allowed: "exactly one of count, fraction, nodes");
        }
    }

    /// <summary>Checks that a cut link is given by two different ends, and by nothing else.</summary>
    private void CheckEnds(FaultFields fields)
    {
        const string Allowed = "between: [A, B], with two different ends";
        foreach (var selector in Selectors.Where(fields.Origins.ContainsKey))
        {
            ReportError(fields, fields.Origins[selector], $".{selector}", $"{fields.Entry} does not take it", Allowed);
        }

        if (fields.Values.TryGetValue("between", out var ends)
            && (ends.Items.Length != 2 || ends.Items[0] == ends.Items[1]))
        {
            ReportError(fields, fields.Origins["between"], ".between", $"found {ends.Yaml}", Allowed);
        }
    }

    /// <summary>Only sites have names, so a fault with names is on the MEC nodes.</summary>
    private void CheckSiteNames(FaultFields fields, MisbehaviourEntry entry)
    {
        if (fields.SiteNames.IsEmpty || fields.Target == FaultTarget.MecNodes || entry == LinkOutage.Entry)
        {
            return;
        }

        var hitsSites = entry.Targets.Contains(FaultTarget.MecNodes);
        if (hitsSites && !fields.Origins.ContainsKey("on"))
        {
            SetField(fields, "on", FaultKeys.Word(FaultTarget.MecNodes));
            return;
        }

        ReportError(
            fields, fields.Origins["nodes"], ".nodes",
            $"found '{TextNode.Printable(fields.SiteNames[0])}' ({FaultKeys.Word(fields.Target)} have no names)",
            hitsSites ? "whole numbers; or names of sites with on: mec-nodes" : "whole numbers");
    }

    private void SetField(FaultFields fields, string field, string text) => fields.Values[field] =
        parser.Parse(FaultKeys.Find(field)!, new TextNode(text, IsPlain: true, fields.Origin), folder: null)!;

    private void CheckTime(FaultFields fields)
    {
        var time = Times.FirstOrDefault(fields.Origins.ContainsKey);
        var episode = Episodes.FirstOrDefault(fields.Origins.ContainsKey);
        if (time is not null && episode is not null)
        {
            ReportError(
                fields, fields.Origins[episode], $".{episode}", $"found together with {time}",
                "times or episodes, not both");
        }

        (string First, string Last)[] ranges = [("start", "stop"), ("from-episode", "to-episode")];
        foreach (var (first, last) in ranges)
        {
            if (fields.Values.TryGetValue(first, out var from) && fields.Values.TryGetValue(last, out var to)
                && from.Number > to.Number)
            {
                ReportError(
                    fields, fields.Origins[last], $".{last}", $"found {to.Yaml} (before {first}, which is {from.Yaml})",
                    $"from {from.Yaml} on");
            }
        }
    }

    /// <summary>Checks the required and optional parameters of the fault's kind, and its target.</summary>
    private void CheckParameters(FaultFields fields, MisbehaviourEntry entry)
    {
        // Go through the parameters of all kinds, in order to also find those that this kind does not accept.
        var allParameters = MisbehaviourCatalog.Entries.SelectMany(other => other.Needs.Concat(other.Takes)).Distinct();
        foreach (var parameter in allParameters)
        {
            var isGiven = fields.Origins.TryGetValue(parameter, out var origin);
            if (isGiven && !entry.Needs.Contains(parameter) && !entry.Takes.Contains(parameter))
            {
                var known = entry.Needs.Concat(entry.Takes).ToArray();
                ReportError(
                    fields, origin, $".{parameter}", $"{entry.Name} does not take it",
                    known.Length == 0 ? "no parameter" : string.Join(", ", known));
            }
            else if (!isGiven && entry.Needs.Contains(parameter))
            {
                ReportError(
                    fields, fields.Origin, field: "", $"{entry.Name} needs {parameter}",
                    FaultKeys.Find(parameter)!.Allowed);
            }
        }

        var nodeSelector = Selectors.FirstOrDefault(name => name != "fraction" && fields.Origins.ContainsKey(name));
        if (!entry.Targets.Contains(fields.Target))
        {
            // The default target always fits the kind, so the item must have the field "on".
            ReportError(
                fields, fields.Origins["on"], ".on",
                $"found '{FaultKeys.Word(fields.Target)}' ({entry.Name} does not happen there)",
                string.Join(", ", entry.Targets.Select(FaultKeys.Word)));
        }
        else if (fields.Target == FaultTarget.Links && nodeSelector is not null && entry != LinkOutage.Entry)
        {
            // Links are not numbered like nodes, so only a fraction can select them.
            ReportError(
                fields, fields.Origins[nodeSelector], $".{nodeSelector}", "links have no numbers",
                "fraction; or on: validators, mec-nodes, devices");
        }
    }

    /// <summary>
    /// Gives an unnamed fault a name and rejects duplicates. Names must be unique, because they select the faults'
    /// random streams.
    /// </summary>
    private void CheckName(FaultFields fields, MisbehaviourEntry entry)
    {
        if (!fields.Origins.ContainsKey("name"))
        {
            var name = entry.Name;
            for (var number = 2; _names.ContainsKey(name); number++)
            {
                name = FormattableString.Invariant($"{entry.Name}-{number}");
            }

            SetField(fields, "name", name);
        }

        if (fields.Values.TryGetValue("name", out var named) && !_names.TryAdd(named.Text, fields.Origin))
        {
            ReportError(
                fields, fields.GetOrigin("name"), ".name",
                $"found '{named.Text}' (taken by the fault at {_names[named.Text]})",
                "another name");
        }
    }

    /// <summary>Reports an error and marks the item as invalid.</summary>
    /// <param name="field">The faulty field with a leading dot, such as <c>.on</c>; empty for the whole item.</param>
    /// <param name="allowed">A description of the valid values.</param>
    private void ReportError(
        FaultFields fields, ValueOrigin origin, string field, string problem, string? allowed = null,
        string? suggestion = null)
    {
        fields.IsValid = false;
        diagnostics.Error(origin, fields.Path + field, problem, allowed, suggestion);
    }
}
