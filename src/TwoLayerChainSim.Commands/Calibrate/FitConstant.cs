using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Words;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>
/// A scenario key whose value the command <c>calibrate</c> may change to fit measurements. All numbers are in SI units.
/// </summary>
internal sealed record FitConstant(ScenarioKey Key, double Value, double Minimum, double Maximum)
{
    private const string UpdateGas = "smart-contract.update-gas";
    private const string RoundGas = "smart-contract.round-gas";

    /// <summary>The share of the offered load below which a measured throughput is the chain's capacity.</summary>
    private const double SaturatedShare = 0.9;

    /// <summary>
    /// The keys that are fitted by default, because their values cannot be looked up in a hardware data sheet. Each has
    /// the words that follow its value in a sentence, as in "2 ms per message".
    /// </summary>
    private static readonly (string Key, string Words)[] DefaultKeys =
    [
        ("consensus.processing", "per message"), ("consensus.store", "to store a block"),
        ("radio.access-mean", "of access delay"), (LoadAssumptions.CostKey, "per transaction"),
        (UpdateGas, "gas per update"), (RoundGas, "gas per round"),
    ];

    /// <summary>The factor by which a wide <see cref="Step"/> changes the value; null for the usual step.</summary>
    public double? WideFactor { get; init; }

    /// <summary>True if the rows were measured to show this constant, so that no other may take its place.</summary>
    public bool IsPreferred { get; init; }

    public bool IsGas => Key.Path is UpdateGas or RoundGas;

    /// <summary>
    /// The change of the value with which the fit estimates the slope of the simulated results (a finite difference).
    /// It is 10 % of the value, and negative if a positive step would exceed the range.
    /// </summary>
    /// <remarks>The step is large so that the small discontinuities of a simulation do not hide the slope.</remarks>
    public double Step
    {
        get
        {
            if (WideFactor is { } factor)
            {
                // A wide step slows the system down, because speeding up what takes no time shows no effect.
                var slower = IsRate ? Value / factor : Math.Max(Value, IsTime ? 1e-3 : 0.1) * factor;
                return WithValue(slower).Value - Value;
            }

            // 10 % of 0 would be no step. A time moves by at least 10 microseconds, and any other value of 0 by 0.1.
            var minimumSize = IsTime ? 1e-5 : 0;
            var size = Value == 0 && !IsTime ? 0.1 : Math.Max(0.1 * Math.Abs(Value), minimumSize);
            return Value + size > Maximum ? -size : size;
        }
    }

    /// <summary>
    /// The value in scenario syntax, with its unit. Rounding to 12 digits removes floating-point noise.
    /// </summary>
    public string Text
    {
        get
        {
            var (size, symbol) = Value switch
            {
                < 1 when IsTime => (1e-3, "ms"),
                >= 1e6 when IsRate => (1e6, $"M{Key.Dimension!.SiUnit}"),
                _ => (1, Key.Dimension?.SiUnit),
            };
            return $"{NumberText.FormatShortest(Round(Value / size, 12))} {symbol}".TrimEnd();
        }
    }

    /// <summary>The value and its key, worded for a sentence.</summary>
    public string Phrase => Array.Find(DefaultKeys, entry => entry.Key == Key.Path).Words is { } words
        ? $"{Text} {words} ({Key.Path})" : $"{Key.Path} = {Text}";

    /// <summary>The override that sets the key to this value. Messages name the option --fit as its source.</summary>
    public ScenarioOverride Override => new(Key.Path, Text, "--fit");

    private bool IsTime => Key.Dimension?.SiUnit == "s";

    private bool IsRate => Key.Dimension?.SiUnit is "bit/s" or "Hz";

    /// <summary>
    /// Returns the constants that the user named, or else the default keys. A default key is left out if the
    /// measurements file has a column for it, because each row then gives that key its own value. The keys for
    /// gas are left out unless a fitted row measures gas. Throughputs fit only the cost of a transaction,
    /// which other rows also fit if they vary the load.
    /// </summary>
    /// <exception cref="InputException">A key cannot be fitted.</exception>
    public static ImmutableArray<FitConstant> Candidates(
        ResolvedScenario scenario, MeasuredFile file, IReadOnlyList<string> named)
    {
        if (named.Count > 0)
        {
            return [.. named.Select(ScenarioKeys.GetCurrentName).Distinct().Select(key => Create(scenario, file, key))];
        }

        var fitted = file.Rows.Where(row => row.IsFitted);
        var saturatingCost = GuessCost(scenario, fitted);
        var variesLoad = VariesLoad(scenario, fitted);
        var candidates = ImmutableArray.CreateBuilder<FitConstant>();
        foreach (var key in DefaultKeys.Select(entry => entry.Key).Except(file.Keys))
        {
            var constant = Create(scenario, file, key);
            var isCost = key == LoadAssumptions.CostKey;
            if (isCost && (saturatingCost is not null || variesLoad))
            {
                candidates.Add(constant.WithValue(saturatingCost ?? constant.Value) with { IsPreferred = variesLoad });
            }
            else if (!isCost && fitted.Any(row => constant.IsGas ? row.Metric.Name == "gas" : !IsThroughput(row)))
            {
                candidates.Add(constant);
            }
        }

        return candidates.ToImmutable();
    }

    /// <summary>
    /// Returns a copy with another value, rounded to three significant digits and clamped to the range.
    /// </summary>
    public FitConstant WithValue(double value)
    {
        var allowed = Key.Dimension == Dimension.DataSize ? Math.Round(value) : value; // Data sizes are whole.
        return this with { Value = Math.Clamp(Round(allowed, digits: 3), Minimum, Maximum) };
    }

    /// <summary>Returns a copy whose value has risen by a multiple of the size of <see cref="Step"/>.</summary>
    /// <remarks>
    /// Times are proportional to the reciprocal of a rate, so a rate moves on that scale. On a linear one, a guess
    /// that is far too high would overshoot to 0, which some keys read as "off".
    /// </remarks>
    public FitConstant MoveBy(double steps)
    {
        if (!IsRate || Value == 0)
        {
            return WithValue(Value + (steps * Math.Abs(Step)));
        }

        var reciprocal = (1 / Value) - (steps * Math.Abs((1 / Value) - (1 / (Value + Step))));

        // From the top of the range, even a wide step would show no effect, and the rate could never return.
        var fastest = WideFactor is null ? Maximum : 10 * Value;
        return WithValue(reciprocal > 0 ? Math.Min(1 / reciprocal, fastest) : fastest);
    }

    /// <summary>Returns true if a fitted row has a throughput, but none shows the chain's capacity.</summary>
    public static bool LacksSaturatedRow(ResolvedScenario scenario, MeasuredFile file) =>
        file.Rows.Any(row => row.IsFitted && IsThroughput(row))
        && GuessCost(scenario, file.Rows.Where(row => row.IsFitted)) is null;

    /// <summary>Returns true if the rows vary the load, but the fitted ones do not.</summary>
    public static bool LacksSecondLoad(ResolvedScenario scenario, MeasuredFile file) =>
        VariesLoad(scenario, file.Rows) && !VariesLoad(scenario, file.Rows.Where(row => row.IsFitted));

    /// <summary>Without marks, fits the other half of the rows if only that shows the chain's capacity.</summary>
    public static void IncludeSaturatedRow(ResolvedScenario scenario, MeasuredFile file)
    {
        if (!file.HasMarks && LacksSaturatedRow(scenario, file) && GuessCost(scenario, file.Rows) is not null)
        {
            file.SwapRoles();
        }
    }

    /// <summary>Returns true if the busiest chain's entries per second differ among rows other than rates.</summary>
    private static bool VariesLoad(ResolvedScenario scenario, IEnumerable<MeasuredRow> rows)
    {
        var loads =
            from row in rows
            where !IsThroughput(row)
            let world = (scenario.With(row.Keys).Scenario ?? scenario).Settings.World
            let load = world.Transactions
            select load.GetRatePerChain(world.Shards) * (1 + load.GetCrossShare(world.Shards))
                * load.GetPeakWeight(world.Shards);
        return loads.Distinct().Skip(1).Any();
    }

    private static bool IsThroughput(MeasuredRow row) =>
        row.Metric == LoadMetrics.TransactionThroughput || row.Metric == LoadMetrics.TransactionsCommitted;

    /// <summary>Returns a cost that saturates the chain, since a lower one has no effect on its throughput.</summary>
    /// <returns>Null if no row is saturated.</returns>
    private static double? GuessCost(ResolvedScenario scenario, IEnumerable<MeasuredRow> rows)
    {
        var costs =
            from row in rows
            where IsThroughput(row)
            let world = (scenario.With(row.Keys).Scenario ?? scenario).Settings.World
            let perChain = row.Value / (row.Metric == LoadMetrics.TransactionsCommitted ? world.Shards : 1)
            where perChain < SaturatedShare * world.Transactions.GetRatePerChain(world.Shards)
            select (double?)world.Chain.Workers / (perChain * world.Transactions.GetPeakWeight(world.Shards));
        return costs.Min();
    }

    private static double Round(double value, int digits) =>
        double.Parse(value.ToString($"G{digits}", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static FitConstant Create(ResolvedScenario scenario, MeasuredFile file, string path)
    {
        InputException Error(string problem, string? suggestion = null) =>
            new([new ScenarioDiagnostic(Severity.Error, new("--fit"), path, problem, Suggestion: suggestion)]);
        if (!ScenarioKeys.IsKey(path))
        {
            throw Error("unknown key", WordLookup.FindName(path, ScenarioKeys.All.Select(Term.FromKey)));
        }

        var (key, value, _) = scenario[path];
        if (key.Kind is not (KeyKind.Quantity or KeyKind.Number))
        {
            throw Error("only continuous values can be fitted; use sweep");
        }

        return file.Keys.Contains(path)
            ? throw Error($"a column of {file.Path} sets this key; remove the column or fit another key")
            : new FitConstant(key, value.Number, ParseLimit(key.Minimum), ParseLimit(key.Maximum));

        // A limit is a plain number or a number with a unit, such as "5 ms". The unit may be the scenario's time unit
        // t, so the conversion needs its length.
        double ParseLimit(string text) => text.Split(' ') is [var number, var symbol]
            ? key.Dimension!.Units.First(unit => unit.Symbol == symbol)
                .ToSi(number, scenario.Settings.World.TimeUnit.TotalSeconds)
            : double.Parse(text, CultureInfo.InvariantCulture);
    }
}
