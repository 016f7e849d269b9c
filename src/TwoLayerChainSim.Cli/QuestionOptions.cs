using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Cli;

/// <summary>The options that describe a deployment, so that a question needs no scenario file.</summary>
internal static class QuestionOptions
{
    private const string ModeKey = "learning.mode";

    /// <summary>The maximum of <c>--parameters</c>, which is that of the key <c>learning.parameters</c>.</summary>
    private const double MaximumParameters = 1e9;

    /// <summary>Everyday names for designs, with their schemes.</summary>
    private static readonly Dictionary<string, string> DesignNames = new()
    {
        ["blockfl"] = BlockFlPow.Entry.Name,
        ["central"] = VanillaFl.Plain.Name,
    };

    public static Option<long?> Sites { get; } =
        SharedOptions.CreateIntegerOption("--sites", "Number of sites, each with a MEC node", 1, 1000);

    public static Option<long?> Devices { get; } =
        SharedOptions.CreateIntegerOption("--devices", "Number of devices at all sites together", 1, 10_000_000);

    public static Option<string?> Attackers { get; } = SharedOptions.CreateTextOption(
        "--attackers", "Malicious devices: a share such as 20%, or their number", "share|n");

    public static Option<long?> Shards { get; } =
        SharedOptions.CreateIntegerOption("--shards", "Shards of the sites in two-layer and FLchain", 1, 100);

    public static Option<string?> Designs { get; } = SharedOptions.CreateTextOption(
        "--designs", "Schemes to compare, such as two-layer,flchain,blockfl,central; see list", "a,b");

    public static Option<string?> Environment { get; } = SharedOptions.CreateTextOption(
        "--environment", "Links, devices and model, such as rural-lte (key environment)", "name");

    public static Option<string?> Episodes { get; } =
        SharedOptions.CreateTextOption("--episodes", "Episodes per run (key episodes)", "n");

    public static Option<string?> Parameters { get; } = SharedOptions.CreateTextOption(
        "--parameters", "Parameters of the model for transfers and training times, such as 1.6M", "n");

    public static Option[] All => [Sites, Devices, Attackers, Shards, Designs, Environment, Episodes, Parameters];

    public static IEnumerable<Option> AllBut(Option omitted) => All.Where(option => option != omitted);

    public static bool AreGiven(ParseResult parsed) => All.Any(option => parsed.GetResult(option) is not null);

    /// <summary>Returns the keys that the options set.</summary>
    /// <param name="others">The keys that the rest of the command line sets.</param>
    /// <param name="read">Reads the scenario with overrides. Some options depend on its layout.</param>
    /// <exception cref="InputException">An option is invalid, or does not suit the scenario.</exception>
    public static List<ScenarioOverride> Translate(
        ParseResult parsed, IReadOnlyList<ScenarioOverride> others,
        Func<IEnumerable<ScenarioOverride>, ScenarioReadResult> read)
    {
        var changes = new List<ScenarioOverride>();
        void Set(Option option, string key, object? value)
        {
            if (parsed.GetResult(option) is not null)
            {
                changes.Add(others.Any(other => other.Key == key)
                    ? throw new InputException($"{option.Name} and --set {key} set the same key; keep one")
                    : new(key, FormattableString.Invariant($"{value}"), option.Name));
            }
        }

        void Imply(string origin, params (string Key, string Value)[] values) => changes.AddRange(values
            .ExceptBy(others.Select(other => other.Key), value => value.Key)
            .Select(value => new ScenarioOverride(value.Key, value.Value, origin)));

        // Without training, the scenario is valid at any size.
        ResolvedScenario? ReadLayout() =>
            read([.. others.Where(other => other.Key != ModeKey), .. changes, new(ModeKey, "timing-only")]).Scenario;

        Set(Sites, "network.mec-nodes", parsed.GetValue(Sites));
        Set(Environment, "environment", parsed.GetValue(Environment));
        Set(Episodes, "episodes", parsed.GetValue(Episodes));
        Set(Parameters, "learning.parameters", parsed.GetValue(Parameters) is { } size ? ParseParameters(size) : 0);
        Set(Shards, "gmuc.shards", parsed.GetValue(Shards));
        if (parsed.GetValue(Shards) is not null)
        {
            // These defaults replace a file's other layout of shards.
            Imply(ValueOrigin.Default.Source, ("gmuc.strategy", "isolation"), ("gmuc.shard-mec-nodes", "all"));
            Imply(Shards.Name, ("gmuc.chains", "area"), ("gmuc.shared-sending", "true"));
            var hasTasks = ReadLayout()?.Settings.World.Load.Tasks > 0;
            Imply(Shards.Name, hasTasks ? [] : [("load.tasks", "1"), ("load.task-cells", "0")]);
        }

        if (!AreGiven(parsed) || ReadLayout() is not { Settings: { World: var world, Compare: var compare } } layout)
        {
            return changes;
        }

        if (parsed.GetValue(Devices) is { } devices)
        {
            world = world with { DevicesPerMec = DivideDevices((int)devices, world) };
            Set(Devices, "network.devices-per-mec", world.DevicesPerMec);
        }

        Set(Attackers, "attacks.malicious-fraction", ParseAttackers(parsed, world.DeviceCount));
        if (ListDesigns(parsed) is { } designs)
        {
            bool IsWritten(string key) => layout[key].Origin.Line > 0 || others.Any(other => other.Key == key);
            string[] lists = ["compare.accuracy-schemes", "compare.delay-schemes"];
            string[] keys = parsed.CommandResult.Command.Name == "stress" ? [StressSettings.SchemesKey]
                : compare.IsPlain ? [CompareSettings.DesignsKey, .. lists.Where(IsWritten)]
                : lists;
            Array.ForEach(keys, key => Set(Designs, key, $"[{string.Join(", ", designs)}]"));
            Imply(Designs.Name, (Variant.Key, "{}"));
        }

        // A file's compare section would replace these choices.
        Imply(Environment.Name, parsed.GetValue(Environment) == "feng2022" ? [("compare.edge", "feng2022")] : []);
        if (!compare.IsPlain && parsed.GetValue(Episodes) is { } episodes && read(others).Scenario is { Trains: false })
        {
            Imply(Episodes.Name, ("compare.delay-episodes", episodes));
        }

        var generatesTooMany = world.Learning.Data == ImageOrigin.Generated
            && ScenarioWork.SamplesNeeded(world) > ScenarioWork.MaxGeneratedSamples;
        if (compare.IsPlain && generatesTooMany && others.All(other => other.Key != ModeKey))
        {
            Log.Warning($"{world.DeviceCount} devices are too many to train, so only delays are simulated; to train, "
                + "lower learning.samples-per-device");
            Imply(Devices.Name, (ModeKey, "timing-only"));
        }

        return changes;
    }

    /// <summary>Returns the schemes of <c>--designs</c>; null without that option.</summary>
    public static string[]? ListDesigns(ParseResult parsed)
    {
        static string FindScheme(string name) => SchemeCatalog.Entries.Any(scheme => scheme.Name == name)
            ? name
            : DesignNames.GetValueOrDefault(name.ToLowerInvariant()) ?? RejectVariant(name.ToLowerInvariant());
        static string RejectVariant(string name) => BuiltInVariants.All.Any(variant => variant.Id == name)
            ? throw new InputException($"--designs: {name} is a variant; name each design with --variant instead, "
                + $"as in --variant {name} --variant flchain")
            : name;
        return parsed.GetValue(Designs) is not { } names ? null
            : parsed.GetValue(SharedOptions.Variant) is [_, ..]
                ? throw new InputException("--designs and --variant both say what to compare; keep one")
            : [.. names.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries).Select(FindScheme).Distinct()];
    }

    /// <summary>Returns the share that <c>--attackers</c> gives as <c>20%</c>, <c>0.2</c> or a count.</summary>
    public static double? ParseAttackers(ParseResult parsed, int devices) =>
        ParseShare(parsed, Attackers, devices, "devices");

    /// <summary>Returns the share of a total that an option gives; null without that option.</summary>
    public static double? ParseShare(ParseResult parsed, Option<string?> option, int total, string items)
    {
        if (parsed.GetValue(option)?.Trim() is not { } text)
        {
            return null;
        }

        var digits = text.TrimEnd('%').TrimEnd();
        var whole = text.EndsWith('%') ? 100 : digits.Contains('.', StringComparison.Ordinal) ? 1 : total;
        return decimal.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var part)
            && part <= whole
            ? (double)(part / whole)
            : throw new InputException(
                $"{option.Name}: found '{text}'; allowed: a share such as 20% or 0.2, or up to {total} {items}");
    }

    /// <summary>Parses a number of parameters, such as <c>25000</c>, <c>25k</c> or <c>1.6M</c>.</summary>
    public static int ParseParameters(string text)
    {
        // The suffix m cannot mean "milli" here. B is not accepted for a billion, because it could mean bytes.
        var (digits, factor) = text.Trim() switch
        {
            [.. var number, 'k' or 'K'] => (number.TrimEnd(), 1e3),
            [.. var number, 'm' or 'M'] => (number.TrimEnd(), 1e6),
            [.. var number, 'G'] => (number.TrimEnd(), 1e9),
            var number => (number, 1),
        };
        var isNumber = NumberText.FindProblem(digits) is null;
        var count = isNumber ? Math.Round(double.Parse(digits, CultureInfo.InvariantCulture) * factor, digits: 3) : 0;
        return count is >= 1 and <= MaximumParameters && double.IsInteger(count)
            ? (int)count
            : throw new InputException(
                $"{Parameters.Name}: found '{text}'; allowed: a whole number from 1 to 1G, such as 25000, 25k or 1.6M");
    }

    /// <summary>Returns the devices of a task at each of its sites, rounded up as in <c>plan</c>.</summary>
    private static int DivideDevices(int devices, WorldOptions world)
    {
        var cells = world.Tasks * world.CellsPerTask;
        if (world.DeviceFile is not null || devices < cells)
        {
            throw new InputException($"{Devices.Name}: found {devices}, but " + (world.DeviceFile is null
                ? $"it is the total, and each site needs a device; give at least {cells}"
                : "network.device-file lists the devices; leave the option out"));
        }

        var perCell = ((devices - 1) / cells) + 1;
        if (perCell * cells != devices)
        {
            Log.Warning($"{Devices.Name}: {devices} is rounded up to {perCell * cells}, so that all sites are equal");
        }

        return perCell;
    }
}
