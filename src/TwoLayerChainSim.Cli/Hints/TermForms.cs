using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Cli.Hints;

/// <summary>The ways to write a term on a command line.</summary>
internal static class TermForms
{
    public const string FaultsKey = "faults";

    private const string GroupKey = "privacy.group";

    /// <summary>Values for options, and for keys whose default switches them off.</summary>
    private static readonly Dictionary<string, string> Examples = new[]
    {
        "--sites=8", "--devices=80", "--environment=public-5g", "--model-size=2MB", "--parameters=1.6M", "--shards=2",
        "--validators=4", "--voters=3", "--consensus=hotstuff", "--tasks=1", "--transactions=1000", "--attackers=20%",
        "--attack=sign-flip", "--compromised=1", "--crashed=1", "--budget=2", "--backhaul=100Mbit/s", "--episodes=20",
        "--target-accuracy=85%", "--designs=flchain", "--incentive=joint", "--data=mnist", "--seed=2",
        "--replications=5", "--threads=2", "--output=results", "--deadline=1min", "--outages=1", "--metric=traffic",
        "learning.proximal=0.01", "collection.sample=0.5", "collection.share=0.8", "collection.deadline=2min",
        "collection.drop-out=0.1", "movement.churn=0.1", "compression.bits=8", "compression.keep=0.1",
        "privacy.group=5", "attacks.first-episode=5", "gmuc.batch-time=2s", "gmuc.batch-count=100",
        "aggregation.rule=median", "faults.factor=5", "faults.delay=1s", "faults.probability=0.05",
        "faults.fraction=0.2", "faults.count=1", "collection.minimum=0.5", "learning.deadline=2min",
        "transactions.rate=100", "learning.parameters=11173962", "learning.operations=555422720",
    }.Select(ScenarioOverride.Parse).ToDictionary(example => example.Key, example => example.Value);

    /// <summary>The fields that only some kinds of fault have, each with such a kind.</summary>
    private static readonly (string Field, string Kind)[] OwnFields =
    [
        ("factor", "slow-device"), ("probability", "loss"), ("delay", "delay-spike"), ("delay", "delayed-leader"),
        ("delay", "late"), ("delay", "reordering"),
    ];

    /// <summary>Lists the values to try for a term: the user's, what the user may mean, and an example.</summary>
    public static IEnumerable<string> ListValues(Term term, string? given)
    {
        var key = term.Key ?? Flag.Find(term.Name.TrimStart('-'))?.ValueKey;
        // A free text accepts any value, but a run may then miss the site or the column that it names.
        List<string?> values = key?.Kind is KeyKind.Text or KeyKind.Name ? [] : [given];
        if (given is not null && key is not null)
        {
            values.Add(key.Dimension == Dimension.Time ? $"{given}s" : null);
            values.Add(WordLookup.FindName(given, Term.ListChoices(key)));
        }

        values.Add(FindExample(term.Name));
        values.Add(term.Kind == TermKind.Key ? key!.Default : null);
        return values.OfType<string>().Where(value => value.Length > 0);
    }

    public static string? FindExample(string name) => Examples.GetValueOrDefault(name);

    /// <summary>Writes a key's value, with the option that stands for the key if there is one.</summary>
    public static TypedOption Write(string key, string value)
    {
        if (key is DesignNames.Key or "incentive" or "attack" or "environment")
        {
            return new(key == DesignNames.Key ? Flag.Designs.Option : $"--{key}", value);
        }

        var flag = new[] { Flag.Consensus, Flag.Attack }.FirstOrDefault(flag => flag.Keys.Contains(key));
        return flag is null ? TypedOption.Set(key, value) : new(flag.Option, value);
    }

    /// <summary>Writes the list of faults in which one field has a value.</summary>
    /// <param name="faults">The user's list, whose first fault is changed; null to start from an example.</param>
    public static string WriteFaults(string field, string value, string? faults)
    {
        var kind = field == "kind" ? value : Array.Find(OwnFields, own => own.Field == field).Kind ?? "mec-down";
        var further = OwnFields.Where(own => own.Kind == kind)
            .Select(own => $", {own.Field}: {Examples[$"{FaultsKey}.{own.Field}"]}");
        var victims = field is "count" or "nodes" ? "" : ", fraction: 0.2";
        faults ??= $"[{{kind: {kind}{victims}{string.Concat(further)}}}]";

        var written = Regex.Match(faults, $@"(?<=[{{,]\s*){field}:\s*(\[.*?\]|[^,}}]*)");
        return written.Success
            ? faults.Remove(written.Index, written.Length).Insert(written.Index, $"{field}: {value}")
            : faults.Insert(Math.Max(0, faults.IndexOf('}')), $", {field}: {value}");
    }

    /// <summary>Lists the options that let a key act in a scenario.</summary>
    public static IEnumerable<TypedOption> ListNeeds(ScenarioKey key, ResolvedScenario scenario)
    {
        var needs = key.When.Clauses.Where(clause => !clause.HoldsIn(scenario))
            .Select(clause => clause.Terms.Select(Satisfy).FirstOrDefault(option => option is not null));
        var isRead = !ScenarioKeys.IsKey(key.Path) || SchemeCatalog.Find(scenario.Settings.Scheme).Reads(key.Path);
        var reader = isRead ? null : SchemeCatalog.Entries.FirstOrDefault(scheme => scheme.Reads(key.Path));
        // Secure aggregation hides the single updates that the default design must check.
        var hidesUpdates = key.Path == GroupKey || key.When.Text.StartsWith($"{GroupKey}!=", StringComparison.Ordinal);
        reader = hidesUpdates ? VanillaFl.Plain : reader;
        return needs.Append(reader is null ? null : Write(DesignNames.Key, reader.Name)).OfType<TypedOption>();
    }

    /// <summary>Returns an option that makes a condition hold; null if none is known.</summary>
    private static TypedOption? Satisfy(KeyTerm condition)
    {
        if (!condition.IsNot)
        {
            return Write(condition.Key, condition.Values[0]);
        }

        var flag = Flag.All.FirstOrDefault(flag => flag.Key == condition.Key);
        if (flag is not null && FindExample(flag.Option) is { } example)
        {
            return new(flag.Option, example);
        }

        var words = ScenarioKeys.Get(condition.Key).Choices.Select(choice => choice.Name).Except(condition.Values);
        var value = FindExample(condition.Key) ?? words.FirstOrDefault();
        return value is null ? null : Write(condition.Key, value);
    }
}
