using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>Rewrites a config.yaml of another release, so that no later step needs to know of releases.</summary>
/// <remarks>The file keeps describing the same deployment, also where a default has changed.</remarks>
internal sealed partial class Migration
{
    private const string AxisComment = "# Swept ";
    private const string MetricComment = "# Drawn: ";

    /// <summary>The first release whose options of a sweep are keys.</summary>
    private static readonly Version FirstWithSweepKeys = new(0, 4, 0);

    private static readonly Version FirstWithTodaysTableRules = new(0, 8, 0);

    /// <summary>The keys with their sections as prefixes. The nodes keep their lines, for error messages.</summary>
    private readonly List<(TextNode Key, ScenarioNode Value)> _entries;
    private readonly ValueOrigin _origin;

    private Migration(SectionNode root, string file) => (_entries, _origin) = ([.. Flatten(root)], new(file));

    private bool HasTable => FindText(DataFiles.LabelKey) is not (null or "none");

    private bool HasVariants => Find(Variant.Key) is SectionNode { Entries.IsEmpty: false };

    /// <summary>Binds a scenario's keys as this release would have written them.</summary>
    public static void Bind(
        KeyBinder binder, SectionNode root, string text, string file, string folder, DiagnosticList diagnostics)
    {
        var release = FindRelease(text);
        var migration = new Migration(root, file);
        var stored = release == ToolVersion.Text ? null : StoredConfig.Find(text, keys: migration._entries.Count);

        // A file that has lost its comments is of this release if it has the newest keys.
        if (stored is not null && migration.Find(Shorthands.Devices) is null)
        {
            migration.Rewrite(stored, release, diagnostics);
            binder.BindDocument(root with { Entries = [.. migration._entries] }, folder);
            FormerDefaults.ReopenKeys(binder, stored, diagnostics);
            return;
        }

        // Up to 0.11.0, the deployments that plan and stress saved named no release.
        if (SavedDeployment().IsMatch(text) && !VersionComment().IsMatch(text))
        {
            if (migration.FindText("attacks.label-attack") == "targeted")
            {
                migration.KeepClassesByPosition();
            }

            migration.KeepFormerDefaults(diagnostics);
            migration.ReportWriter(release: null, diagnostics);
            binder.BindDocument(root with { Entries = [.. migration._entries] }, folder);
            FormerDefaults.ReopenKeys(binder, new StoredConfig(Comments: []), diagnostics);
            return;
        }

        binder.BindDocument(root, folder);
    }

    /// <summary>Returns the release that wrote a config.yaml; null if the text has no such head.</summary>
    public static string? FindRelease(string yaml)
    {
        if (!yaml.Contains(StoredConfig.Signature, StringComparison.Ordinal))
        {
            return null;
        }

        if (VersionComment().Match(yaml) is { Success: true } written)
        {
            return written.Groups[1].Value;
        }

        // From 0.3.0 to 0.11.0 the head counted the releases from 0. Only 0.1.0 lacks the key "environment".
        if (RevisionComment().Match(yaml) is { Success: true } revision)
        {
            return $"0.{int.Parse(revision.Groups[1].Value, CultureInfo.InvariantCulture) + 1}.0";
        }

        return yaml.Contains("\nenvironment:", StringComparison.Ordinal) ? "0.2.0" : "0.1.0";
    }

    private static string DescribeWriter(string? release, WordRemoval removal) =>
        $"{(release is null ? "an earlier release" : $"release {release}")} wrote this file, and the numbers of "
        + $"{ToolVersion.Text} can differ from its results"
        + $"{string.Concat(removal.Changes.Select(change => $"; {change}"))} (see CHANGELOG.md)";

    private static IEnumerable<(TextNode Key, ScenarioNode Value)> Flatten(SectionNode root) =>
        root.Entries.SelectMany(entry => entry.Value is SectionNode section && !ScenarioKeys.IsKey(entry.Key.Value)
            ? section.Entries.Select(
                inner => (inner.Key with { Value = $"{entry.Key.Value}.{inner.Key.Value}" }, inner.Value))
            : [entry]);

    private void Rewrite(StoredConfig stored, string? release, DiagnosticList diagnostics)
    {
        var version = Version.TryParse(release, out var written) ? written : Version.Parse(ToolVersion.Text);
        DropHashOfOtherTableRules(version);
        KeepClassesByPosition();
        if (version < FirstWithSweepKeys)
        {
            MoveSweepToKeys(stored);
        }

        MoveToEdge();
        KeepPartitionsOnValidators();
        KeepFormerDefaults(diagnostics);
        Array.ForEach(FormerDefaults.ListSearchedKeys(stored), Remove);
        ReportWriter(release, diagnostics);
    }

    private void ReportWriter(string? release, DiagnosticList diagnostics) =>
        diagnostics.Add(new(Severity.Warning, _origin, Key: "", DescribeWriter(release, RemoveWords())));

    /// <summary>Up to 0.11.0, a partition without the field "on" chose seats of committees.</summary>
    private void KeepPartitionsOnValidators()
    {
        if (Find("faults") is ListNode faults)
        {
            Set("faults", faults with { Items = [.. faults.Items.Select(AddTarget)] });
        }

        static ScenarioNode AddTarget(ScenarioNode item)
        {
            if (item is not SectionNode fault || fault.Entries.Any(field => field.Key.Value == "on")
                || !fault.Entries.Any(field => field is ({ Value: "kind" }, TextNode { Value: "partition" })))
            {
                return item;
            }

            TextNode Write(string word) => new(word, IsPlain: true, fault.Origin);
            return fault with { Entries = [.. fault.Entries, (Write("on"), Write("validators"))] };
        }
    }

    /// <summary>Up to 0.11.0, a comparison without incentives ran in compare.edge in place of feng2022.</summary>
    private void MoveToEdge()
    {
        var wasMoved = FindText("environment") == "feng2022" && FindText("incentive") == "none";
        if (wasMoved && Find("compare.edge") is { } edge)
        {
            Set("environment", edge);
        }
    }

    private void KeepFormerDefaults(DiagnosticList diagnostics)
    {
        // The trial of public-5g is added again if the radio allows it.
        if (Find("compare.what-if") is SectionNode { Entries: [{ Key.Value: "public-5g" }] })
        {
            Remove("compare.what-if");
        }

        // Variants replaced the list of designs.
        if (HasVariants && Find(CompareSettings.DesignsKey) is ListNode { Items.IsEmpty: false })
        {
            Set(CompareSettings.DesignsKey, CreateText(AutoKeys.Word));
        }

        var varied = _entries.Where(entry => ScenarioKeys.IsKey(entry.Key.Value))
            .Where(entry => ScenarioKeys.Get(entry.Key.Value).Section is "compare" or "sweep" or "map" or "plan")
            .SelectMany(entry => ListWords(entry.Value)).ToHashSet();
        var former = FormerDefaults.List(FindText("environment"), isStated: key => Find(key) is not null, varied);
        foreach (var (key, value) in former.ToArray())
        {
            Set(key, YamlTree.ParseValue(value, _origin.Source, diagnostics, key)!);
        }
    }

    /// <summary>Lists the keys of variants and axes, among the other words of a value.</summary>
    private static IEnumerable<string> ListWords(ScenarioNode node) => node switch
    {
        SectionNode section => section.Entries.SelectMany(entry => ListWords(entry.Value).Append(entry.Key.Value)),
        ListNode list => list.Items.SelectMany(ListWords),
        _ => ((TextNode)node).Value.Split('=', '+'),
    };

    private WordRemoval RemoveWords()
    {
        var removal = new WordRemoval();
        var kept = removal.Apply(_entries);
        _entries.Clear();
        _entries.AddRange(kept);
        return removal;
    }

    /// <summary>The hash of a table covers its encoded rows, which depended on the rules up to 0.7.0.</summary>
    private void DropHashOfOtherTableRules(Version release)
    {
        var hasOtherRules = FindText("learning.table-rules") == "v1" || release < FirstWithTodaysTableRules;
        if (HasTable && hasOtherRules)
        {
            Remove("learning.data-sha256");
        }
    }

    /// <summary>Up to 0.10.0, a targeted attack counted the classes of a table from 0, and no key said so.</summary>
    private void KeepClassesByPosition()
    {
        if (HasTable && Find(TargetedClasses.ByPositionKey) is null)
        {
            Set(TargetedClasses.ByPositionKey, CreateText("true"));
        }
    }

    private void MoveSweepToKeys(StoredConfig stored)
    {
        // The variants had a comment too, as an axis of schemes.
        var axes = stored.FindComments(AxisComment).Select(comment => comment.Split(": ", 2))
            .Where(parts => !(HasVariants && parts[0] == DesignNames.Key))
            .Select(parts => string.Join('=', parts));
        SetList("sweep.axes", [.. axes]);
        SetList("sweep.metrics", [.. stored.FindComments(MetricComment)]);
    }

    private ScenarioNode? Find(string key) => _entries.Find(entry => entry.Key.Value == key).Value;

    private string? FindText(string key) => (Find(key) as TextNode)?.Value;

    private void Remove(string key) => _entries.RemoveAll(entry => entry.Key.Value == key);

    private void Set(string key, ScenarioNode value)
    {
        Remove(key);
        _entries.Add((CreateText(key), value));
    }

    private void SetList(string key, string[] items)
    {
        if (items.Length > 0)
        {
            Set(key, new ListNode([.. items.Select(CreateText)], _origin));
        }
    }

    private TextNode CreateText(string value) => new(value, IsPlain: true, _origin);

    [GeneratedRegex($@"^{StoredConfig.VersionPrefix}(\S+)", RegexOptions.Multiline)]
    private static partial Regex VersionComment();

    [GeneratedRegex("^# (The advice of plan, |For the runs without attackers, add )", RegexOptions.Multiline)]
    private static partial Regex SavedDeployment();

    [GeneratedRegex(@"^# Model revision ([0-9]{1,6})\.", RegexOptions.Multiline)]
    private static partial Regex RevisionComment();
}
