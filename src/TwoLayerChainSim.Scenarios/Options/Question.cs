using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>What a user says about a deployment, whichever command is asked.</summary>
/// <remarks>A property throws an <see cref="InputException"/> if its flag is invalid.</remarks>
internal sealed partial record Question
{
    private const int MaxDevices = 10_000_000;

    /// <summary>The option of <c>plan</c> whose list becomes <see cref="Deadlines"/>.</summary>
    public static Flag Deadline { get; } = new("deadline", "plan.deadline", "time", "");

    public string? File { get; init; }

    /// <summary>The flags as they were typed. A switch has the text <c>true</c>.</summary>
    public ImmutableDictionary<Flag, string> Flags { get; init; } = [];

    /// <summary>The values of <c>--set</c> and of the options that only name a key, such as <c>--seed</c>.</summary>
    public ImmutableArray<ScenarioOverride> Keys { get; init; } = [];

    /// <summary>The texts of <c>--variant</c>.</summary>
    public ImmutableArray<string> Variants { get; init; } = [];

    /// <summary>The flags whose lists became axes.</summary>
    public ImmutableArray<Flag> Varied { get; init; } = [];

    public bool IsQuick { get; init; }

    /// <summary>The places of the flags that a variant sets.</summary>
    public ImmutableDictionary<Flag, string> FlagSources { get; private init; } = [];

    /// <summary>All values that need no translation.</summary>
    public ScenarioOverride[] LiteralKeys =>
        [.. Keys, .. Flag.All.Where(flag => flag.IsLiteral && Has(flag)).Select(one => one.Set(Flags[one]))];

    public int? Sites => ParseCount(Flag.Sites, like: "plan.sites");

    /// <summary>The shards of the whole deployment; null for none, and for a list.</summary>
    public int? Shards => ShardList is [var only] ? only : null;

    public int[] ShardList =>
        [.. Split(Flag.Shards).Select(text => (int)Parse(Flag.Shards, text, like: Flag.Shards.Key)).Distinct()];

    /// <remarks>The key also accepts 0, which gives each shard a task and so multiplies the devices.</remarks>
    public int? Tasks => ParseCount(Flag.Tasks, like: Flag.Sites.Key);

    /// <summary>The transactions per second.</summary>
    public double? Transactions => Has(Flag.Transactions) ? Loads[0] : null;

    /// <summary>The values of <c>--transactions</c>, each of which may end in "/s".</summary>
    public double[] Loads =>
    [
        .. from text in ListValues(Flag.Transactions)
           let number = text.EndsWith("/s", StringComparison.Ordinal) ? text[..^2] : text
           select Parse(Flag.Transactions, number, like: Flag.Transactions.Key),
    ];

    public int[] Devices =>
        [.. ListValues(Flag.Devices).Select(text => (int)Parse(Flag.Devices, text, like: "plan.devices"))];

    /// <summary>True if the commas of <c>--devices</c> could also separate thousands.</summary>
    public bool MayHaveSeparators => MaySeparateThousands(Flag.Devices);

    public Amount[] Attackers => ParseAmounts(Flag.Attackers);

    public SuiteAttack? Attack => GetWord(Flag.Attack) is { } name ? NamedAttacks.Get(name) : null;

    public IEnumerable<SuiteAttack> Attacks => ListValues(Flag.Attack).Select(name => With(Flag.Attack, name).Attack!);

    public string? Consensus => GetWord(Flag.Consensus);

    public Amount? Compromised => ParseAmount(Flag.Compromised);

    public Amount? Crashed => ParseAmount(Flag.Crashed);

    /// <summary>The ids of the designs; empty if they are among <see cref="AllVariants"/>.</summary>
    public string[] Designs => Variants.IsEmpty ? NamedDesigns : [];

    /// <summary>The texts of the variants, after the designs that are compared with them; empty without any.</summary>
    public string[] AllVariants
    {
        get
        {
            var designs = NamedDesigns.Where(id => !Variants.Any(text => DesignNames.FindId(text) == id));
            return Variants.IsEmpty ? [] : [.. designs.Select(RequireDesign), .. Variants];
        }
    }

    public string[] DesignTexts => Split(Flag.Designs);

    /// <summary>True if <c>--designs</c> holds the first design of the file, whose list therefore stays.</summary>
    public bool HasDesignOfFile { get; init; }

    /// <summary>The ids in <c>--designs</c>. An unknown name stays, so that its key reports it.</summary>
    public string[] NamedDesigns =>
    [
        .. DesignTexts.SelectMany(text => DesignNames.FindId(text) is null ? text.Split(' ') : [text])
            .Select(name => DesignNames.FindId(name) ?? name).Distinct(),
    ];

    /// <summary>The size of the largest model.</summary>
    public int? Parameters => TaskSizes.Cast<int?>().Max();

    /// <summary>The parameters of each task's model.</summary>
    public int[] TaskSizes => Has(Flag.Parameters) && Has(Flag.ModelSize)
        ? throw new InputException("--parameters and --model-size both give the model's size; keep one")
        : Thousands().IsMatch(Flags.GetValueOrDefault(Flag.Parameters, "")) ? [ParseParameters(Flags[Flag.Parameters])]
        :
        [
            .. Split(Flag.Parameters).Select(ParseParameters),
            .. SplitWithUnit(Flag.ModelSize)
                .Select(size => CountParameters(Parse(Flag.ModelSize, size, "plan.model-size"))),
        ];

    /// <summary>The deadlines of the tasks, if <c>--deadline</c> was a list.</summary>
    public ImmutableArray<string> Deadlines { get; init; } = [];

    /// <summary>Moves a list of deadlines out of its key, which keeps the shortest.</summary>
    public Question SplitDeadlines()
    {
        if (Keys.Where(one => one.Option == Deadline.Option && one.Value.Contains(',')).ToArray() is not [var given])
        {
            return this;
        }

        var times = SplitWithUnit(given.Value);
        var shortest = times.MinBy(time => Parse(Deadline, time, like: Deadline.Key))!;
        return With(given with { Value = shortest }) with { Deadlines = [.. times] };
    }

    public static int CountParameters(double bits) => Rounding.Up(bits / ChainOptions.ModelBits(parameterCount: 1));

    public static InputException Reject(Flag flag, string text, string allowed) =>
        new([new(Severity.Error, new(flag.Option), Key: "", $"found '{TextNode.Printable(text)}'", allowed)]);

    public bool Has(Flag flag) =>
        Flags.TryGetValue(flag, out var text) && (!flag.IsSwitch || Parse(flag, text, like: "d2d.enabled") != 0);

    /// <summary>Lists the values of a flag that may have several; empty if the question lacks it.</summary>
    public string[] ListValues(Flag flag)
    {
        if (flag.Form == FlagForm.Amount)
        {
            return [.. ParseAmounts(flag).Select(amount => amount.Text)];
        }

        if (flag.Form is FlagForm.Rate or FlagForm.Bytes)
        {
            return SplitWithUnit(flag);
        }

        if (flag == Flag.Shards)
        {
            return [.. ShardList.Select(count => $"{count}")];
        }

        var values = Split(flag);
        var mayBeOneNumber = flag.Form is FlagForm.LargeNumber or FlagForm.PerSecond && MaySeparateThousands(flag);
        var startsWithoutLoad = flag.Form == FlagForm.PerSecond && values.FirstOrDefault() == "0";
        if (mayBeOneNumber && !startsWithoutLoad && (values[0].Length == 1 || values.Any(group => group[0] == '0')))
        {
            throw Reject(flag, Flags[flag], $"{string.Concat(values)}, or a list in brackets");
        }

        return values;
    }

    public string? GetWord(Flag flag) => Has(flag) ? ParseWord(flag, Flags[flag], flag.ValueKey) : null;

    /// <summary>Returns whether any option or flag is about a key.</summary>
    public bool Names(string key) => Sets(key)
        || Shorthands.ListReplaced(key).Any(Sets)
        || Flag.All.Any(flag => flag.Keys.Contains(key) && Has(flag));

    public bool Sets(string key) => Keys.Any(one => ScenarioKeys.GetCurrentName(one.Key) == key);

    /// <summary>Returns the question with a flag in place of all else that sets its key.</summary>
    public Question With(Flag flag, string text) =>
        Without(flag.Key) with { Flags = Without(flag.Key).Flags.Add(flag, text) };

    /// <param name="flags">Values whose keys are the names of flags.</param>
    public Question WithFlags(IEnumerable<ScenarioOverride> flags) =>
        flags.Aggregate(this, (question, flag) => question.With(Flag.Find(flag.Key)!, flag.Value));

    /// <summary>Adds the flags of a variant. Messages name them as its parts, because they are no options.</summary>
    /// <exception cref="InputException">One of them is invalid.</exception>
    public Question WithFlagsOf(Variant? variant)
    {
        var question = this;
        foreach (var (name, text, place) in variant?.Flags ?? [])
        {
            var flag = Flag.Find(name)!;
            var source = place == flag.Option ? place : $"{place}: '{variant!.Parent ?? variant.Family}': {name}";
            new Question().With(flag, text).RequireOneValue(flag, new(source));
            question = question.With(flag, text) with { FlagSources = question.FlagSources.SetItem(flag, source) };
        }

        return question;
    }

    /// <summary>Returns the place of a flag for messages.</summary>
    public string Locate(Flag flag) => FlagSources.GetValueOrDefault(flag, flag.Option);

    /// <summary>Returns the question with a value in place of all else that sets its key.</summary>
    public Question With(ScenarioOverride value) =>
        Without(value.Key) with { Keys = Without(value.Key).Keys.Add(value) };

    public Question Without(string key) => this with
    {
        Flags = Flags.RemoveRange(Flag.All.Where(flag => flag.Key == key)),
        Keys = Keys.RemoveAll(one => ScenarioKeys.GetCurrentName(one.Key) == key),
    };

    /// <summary>Lists the words of a command line that asks this question.</summary>
    public string[] ToArguments() =>
    [
        .. File is null ? [] : new[] { File },
        .. Flag.All.Where(Has).SelectMany(flag => flag.IsSwitch ? [flag.Option] : new[] { flag.Option, Flags[flag] }),
        .. Variants.SelectMany(text => new[] { VariantReader.Option, text }),
        .. Keys.SelectMany(one => new[] { "--set", $"{one.Key}={one.Value}" }),
    ];

    /// <summary>Parses a number with the units and the range of a key.</summary>
    private static double Parse(Flag flag, string text, string like)
    {
        var (key, node) = (ScenarioKeys.Get(like), new TextNode(text.Trim(), IsPlain: true, new(flag.Option)));
        return new ValueParser(new DiagnosticList()).Parse(key, node, folder: null)?.Number
            ?? throw Reject(flag, text, key.Allowed);
    }

    /// <summary>Parses one of the choices of a key, and returns its current name.</summary>
    private static string ParseWord(Flag flag, string text, ScenarioKey key)
    {
        var diagnostics = new DiagnosticList();
        var node = new TextNode(text.Trim(), IsPlain: true, new(flag.Option));
        var value = new ValueParser(diagnostics).Parse(key, node, folder: null);
        return value?.Text ?? throw new InputException(diagnostics.Sorted());
    }

    private static string RequireDesign(string name)
    {
        ParseWord(Flag.Designs, name, ScenarioKeys.Get(DesignNames.Key));
        return name;
    }

    private static int ParseParameters(string text)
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
        return count is >= 1 and <= 1e9 && double.IsInteger(count)
            ? (int)count
            : throw Reject(Flag.Parameters, text, "a whole number from 1 to 1G, such as 25000, 25k or 1.6M");
    }

    /// <summary>Reads the question's only flag, and reports its errors at the given place.</summary>
    private void RequireOneValue(Flag flag, ValueOrigin origin)
    {
        try
        {
            // Reading a property parses its flag. A list of model sizes is one value, with a size for each task.
            _ = (Sites, Shards, Tasks, Loads, Devices, Attackers, Attack, Consensus, Compromised, Crashed, Has(flag));
            if (TaskSizes.Length == 0 && ListValues(flag).Length > 1)
            {
                throw Reject(flag, Flags[flag], "one value; write a variant for each");
            }
        }
        catch (InputException invalid) when (invalid.Diagnostics.Count > 0)
        {
            throw new InputException([.. invalid.Diagnostics.Select(error => error with { Origin = origin })]);
        }
    }

    private bool MaySeparateThousands(Flag flag) => Thousands().IsMatch(Flags.GetValueOrDefault(flag, ""))
        && int.TryParse(string.Concat(Split(flag)), out var number) && number <= MaxDevices;

    private Amount[] ParseAmounts(Flag flag)
    {
        // The comma of 0,2 or 12,5% may be a decimal one, and 20,40% may mean two shares. Sites are usually counted.
        Amount[] amounts = [.. SplitWithUnit(flag).Select(text => Amount.Parse(flag, text))];
        var isMixed = amounts.Where(one => one.Value > 0).DistinctBy(one => one.IsShare).Count() > 1;
        var mayBeShare = flag == Flag.Attackers && amounts is [_, { IsShare: false }] && Flags[flag] is ['0', ',', ..];
        return isMixed || mayBeShare
            ? throw Reject(flag, Flags[flag], "shares as in 5%,12.5%, or numbers as in [0,2]")
            : amounts;
    }

    private Amount? ParseAmount(Flag flag) => Has(flag) ? Amount.Parse(flag, Flags[flag].Trim()) : null;

    private int? ParseCount(Flag flag, string like) => Has(flag) ? (int)Parse(flag, Flags[flag], like) : null;

    private string[] Split(Flag flag) => Split(Flags.GetValueOrDefault(flag));

    private string[] SplitWithUnit(Flag flag) => Has(flag) ? SplitWithUnit(Flags[flag]) : [];

    /// <summary>Splits a list that may have its unit only at the end.</summary>
    private static string[] SplitWithUnit(string list) =>
        Spelling.MayHaveDecimalComma(list) ? Split(list) : Spelling.ShareUnit(Split(list));

    /// <summary>Splits a list. One from Python has brackets.</summary>
    private static string[] Split(string? list) =>
        list?.Trim('[', ']', ' ', ',').Split(',', StringSplitOptions.TrimEntries) ?? [];

    [GeneratedRegex("^[0-9]{1,3}(,[0-9]{3})+$")]
    private static partial Regex Thousands();
}
