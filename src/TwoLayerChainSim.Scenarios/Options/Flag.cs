using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The way in which the text of a <see cref="Flag"/> is read.</summary>
internal enum FlagForm
{
    Plain,
    Switch,
    Word,

    /// <summary>A number whose commas may separate thousands.</summary>
    LargeNumber,
    PerSecond,

    /// <summary>A share or a count.</summary>
    Amount,
    Rate,
    Bytes,
    Parameters,

    /// <summary>A list that its key takes whole.</summary>
    List,
}

/// <summary>A part of a question: an option, a Python argument, a control or an axis.</summary>
/// <param name="Key">The main key that it sets, which <c>--set</c> must then leave alone.</param>
/// <param name="Placeholder">The value in the help.</param>
internal sealed record Flag(string Name, string Key, string Placeholder, string Description)
{
    /// <summary>The key that a list of model sizes sets.</summary>
    public const string TaskSizesKey = "load.parameters";

    public static Flag Sites { get; } = new("sites", "network.mec-nodes", "n", "Number of sites, each with a MEC node")
    { PlanKey = "plan.sites" };

    public static Flag Devices { get; } = new(
        "devices", "network.devices-per-mec", "n",
        "Devices at all sites together, also --clients. Of a list, compare trains the first, or all for a target")
    {
        Alias = "clients",
        Form = FlagForm.LargeNumber,
        Shorthand = Shorthands.Devices,
        PlanKey = "plan.devices",
    };

    public static Flag Environment { get; } =
        new("environment", "environment", "name", "Links and devices, such as public-5g; see list environment")
        { IsLiteral = true };

    public static Flag ModelSize { get; } = new(
        "model-size", "learning.parameters", "size",
        "Such as 5MB, or --parameters, also for training time. The model counts as dense; for others, see list "
            + "resnet. With --tasks, one per task")
    { Form = FlagForm.Bytes, PlanKey = "plan.model-size" };

    public static Flag Parameters { get; } =
        new("parameters", ModelSize.Key, "n", "The same in parameters of 4 bytes, such as 1.6M")
        { Form = FlagForm.Parameters, PlanKey = ModelSize.PlanKey };

    public static Flag Shards { get; } =
        new("shards", "gmuc.shards", "n", "Shards of two-layer and FLchain, or a list to compare");

    public static Flag Voters { get; } =
        new("voters", "two-layer.lmuc-committee", "n|all", "Devices that vote at each site of two-layer")
        { IsLiteral = true };

    public static Flag Validators { get; } = new(
        "validators", SharedKeys.Validators, "n|all", "Sites that vote in each shard of two-layer or FLchain")
    { IsLiteral = true };

    public static Flag Consensus { get; } = new(
        "consensus", "gmuc.consensus", "name", "Protocol among sites: pbft, hotstuff, raft, ...; see list consensus")
    {
        FurtherKeys = ["flchain.consensus", "crowdsensing.consensus"],
        Form = FlagForm.Word,
        HasOwnWarning = true,
    };

    public static Flag Tasks { get; } = new("tasks", "load.tasks", "n", "Learning tasks, which divide the devices");

    public static Flag Transactions { get; } =
        new("transactions", "transactions.total", "n", "Transactions per second that the shards also carry")
        { Form = FlagForm.PerSecond };

    public static Flag Attackers { get; } = new(
        "attackers", "attacks.malicious-fraction", "share|n",
        "Malicious devices, such as 20% or 3")
    { Form = FlagForm.Amount, Shorthand = Shorthands.Attackers };

    public static Flag Attack { get; } = new(
        "attack", AttackSuite.UpdateKey, "name",
        "Their attack: sign-flip, free-rider, backdoor, ...; see list attack")
    {
        FurtherKeys = [AttackSuite.LabelKey],
        Shorthand = Shorthands.Attack,
        Form = FlagForm.Word,
        HasOwnWarning = true,
    };

    public static Flag Compromised { get; } = new(
        "compromised", "attacks.malicious-mec-nodes", "share|n",
        "Sites that each collude with one poisoning device. Plan only computes their risk")
    { Form = FlagForm.Amount, Shorthand = Shorthands.Compromised };

    public static Flag Crashed { get; } = new(
        "crashed", "faults", "share|n",
        "Sites that fail after the first episode and stay down. The server's site is chosen first, then validators")
    { Form = FlagForm.Amount, Shorthand = Shorthands.Crashed };

    public static Flag Budget { get; } =
        new("budget", "budget", "n|enough", "Tokens per episode and task that the incentive may pay")
        { Form = FlagForm.LargeNumber, IsLiteral = true };

    public static Flag NonIid { get; } =
        new("non-iid", "learning.partition", "", "Devices have unequal shares of the classes (Dirichlet)")
        { Form = FlagForm.Switch };

    public static Flag Network { get; } =
        new("network", "backbone.file", "file", "CSV of sites or links, or GraphML, GML or JSON")
        { IsLiteral = true };

    public static Flag Backhaul { get; } = new(
        "backhaul", "backbone.rate", "rate", "Rate between sites, such as 100Mbit/s. Plan also finds the 'least'")
    { Form = FlagForm.Rate, IsLiteral = true };

    public static Flag Traces { get; } =
        new("traces", "devices.trace-file", "file", "Devices' rates, speeds and online times; also a folder of logs")
        { IsLiteral = true };

    public static Flag Episodes { get; } =
        new("episodes", "episodes", "n", "Episodes per run, also --rounds")
        { Alias = "rounds", Form = FlagForm.LargeNumber, IsLiteral = true };

    public static Flag TargetAccuracy { get; } =
        new("target-accuracy", CompareSettings.TargetsKey, "n%", "Report the time to reach this accuracy, such as 85%")
        { Form = FlagForm.List, IsLiteral = true, HasOwnWarning = true };

    public static Flag Designs { get; } = new(
        "designs", CompareSettings.DesignsKey, "a,b", "Such as two-layer,flchain-robust,central-robust");

    public static Flag AsPublished { get; } = new(
        "as-published", "compare.defence", "", "Removes a file's site averaging and added check")
    { Form = FlagForm.Switch };

    public static ImmutableArray<Flag> All { get; } =
    [
        Sites, Devices, Environment, ModelSize, Parameters, Shards, Validators, Voters, Consensus, Tasks, Transactions,
        Attackers, Attack, Compromised, Crashed, Budget, NonIid, Network, Backhaul, Traces, Episodes, TargetAccuracy,
        Designs, AsPublished,
    ];

    /// <summary>The flags that take a list in a study. Of lists of equal length, the first is the x axis.</summary>
    public static ImmutableArray<Flag> Listable { get; } =
    [
        Devices, Attackers, Sites, Validators, Shards, Compromised, Crashed, Backhaul, ModelSize, Parameters, Voters,
        Tasks, Transactions, Episodes, Environment, Budget, Attack, Consensus,
    ];

    /// <summary>The word that other tools for federated learning use; null for none.</summary>
    public string? Alias { get; private init; }

    /// <summary>The keys that it always sets, the main one first.</summary>
    public string[] Keys => [Key, .. FurtherKeys];

    private string[] FurtherKeys { get; init; } = [];

    /// <summary>The key whose choices are the words that the flag takes, if it takes words.</summary>
    public ScenarioKey ValueKey => this == Attack ? NamedAttacks.Key : ScenarioKeys.Get(Key);

    public string Option => $"--{Name}";

    public FlagForm Form { get; private init; }

    public bool IsSwitch => Form == FlagForm.Switch;

    /// <summary>True if its text is the value of its key, so that no other code needs to know it.</summary>
    public bool IsLiteral { get; private init; }

    /// <summary>The key that holds its text, from which its <see cref="Keys"/> follow; null if it sets those.</summary>
    public string? Shorthand { get; private init; }

    /// <summary>The key of the section <c>plan</c> that says the same, and that it resets; null for none.</summary>
    public string? PlanKey { get; private init; }

    /// <summary>True if one warning stands for all of its keys that cannot act.</summary>
    public bool HasOwnWarning { get; private init; }

    /// <summary>Returns whether a name is that of a flag that takes a share or a count.</summary>
    public static bool IsAmount(string name) => Find(name)?.Form == FlagForm.Amount;

    public static Flag? Find(string name) => All.FirstOrDefault(flag => flag.Name == name);

    /// <summary>Returns the key or flag for which a name simply stands, and any other name as it is.</summary>
    public static string Rename(string name)
    {
        if (name is "design" or "designs")
        {
            return DesignNames.Key;
        }

        name = All.FirstOrDefault(flag => flag.Alias == name || flag.Shorthand == name)?.Name ?? name;
        return Find(name) is { IsLiteral: true } literal ? literal.Key : name;
    }

    /// <summary>Returns the flag of a name that needs a translation into keys; null for any other name.</summary>
    public static Flag? FindTranslated(string name) =>
        Find(name) is { } flag && (flag.Shorthand is not null || !ScenarioKeys.IsKey(Rename(name))) ? flag : null;

    /// <summary>Returns the main key of such a flag, and any other name as it is.</summary>
    public static string GetKey(string name) => FindTranslated(name)?.Key ?? name;

    /// <summary>Returns the <see cref="Keys"/> of such a flag, and any other name as it is.</summary>
    public static string[] GetKeys(string name) => FindTranslated(name)?.Keys ?? [name];

    /// <summary>Returns whether a value comes from the flag, as an option or inside a variant.</summary>
    /// <remarks>See <see cref="Question.WithFlagsOf"/> for the latter origin.</remarks>
    public bool IsSourceOf(ValueOrigin origin) =>
        origin.Source == Option || origin.Source.EndsWith($"': {Name}", StringComparison.Ordinal);

    public ScenarioOverride Set(object value) => new(Key, FormattableString.Invariant($"{value}"), Option);
}
