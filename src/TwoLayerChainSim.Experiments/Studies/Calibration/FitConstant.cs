using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>A scenario key whose value the fit may change. All numbers are in SI units.</summary>
internal sealed record FitConstant(ScenarioKey Key, double Value, double Minimum, double Maximum)
{
    /// <summary>
    /// The keys fitted by default, which no data sheet gives, each with the words that follow its value in a sentence.
    /// </summary>
    private static readonly (string Key, string Words)[] Usual =
    [
        ("consensus.processing", "per message"), ("consensus.store", "to store a block"),
        ("radio.access-mean", "of access delay"),
    ];

    /// <summary>
    /// The finite-difference step: 10 % of the value, negative if a positive step would exceed the range.
    /// </summary>
    /// <remarks>The step is large so that the small discontinuities of a simulation do not hide the slope.</remarks>
    public double Step
    {
        get
        {
            var stepFromZero = Value == 0 ? 0.1 : 0;
            var size = Math.Max(0.1 * Math.Abs(Value), IsTime ? 1e-5 : stepFromZero);
            return Value + size > Maximum ? -size : size;
        }
    }

    /// <summary>The value in scenario syntax, with its unit.</summary>
    public string Text => IsTime && Value < 1 ? $"{NumberText.FormatShortest(Round(Value * 1e3, 12))} ms"
        : $"{NumberText.FormatShortest(Round(Value, 12))} {Key.Dimension?.SiUnit}".TrimEnd();

    /// <summary>The value and its key, worded for a sentence.</summary>
    public string Phrase => Array.Find(Usual, usual => usual.Key == Key.Path).Words is { } words
        ? $"{Text} {words} ({Key.Path})" : $"{Key.Path} = {Text}";

    public ScenarioOverride Override => new(Key.Path, Text, "--fit");

    private bool IsTime => Key.Dimension?.SiUnit == "s";

    /// <summary>
    /// Returns the constants that the user named, or else the default ones that are not columns of the file.
    /// </summary>
    /// <exception cref="InputException">A key cannot be fitted.</exception>
    public static ImmutableArray<FitConstant> Candidates(
        ResolvedScenario scenario, MeasuredFile file, IReadOnlyList<string> named)
    {
        var keys = named.Count > 0
            ? named.Select(ScenarioKeys.GetCurrentName).Distinct()
            : Usual.Select(usual => usual.Key).Except(file.Keys);
        return [.. keys.Select(key => Create(scenario, file, key))];
    }

    /// <summary>
    /// Returns a copy with another value, rounded to three significant digits and clamped to the range.
    /// </summary>
    public FitConstant WithValue(double value) =>
        this with
        {
            Value =
                Math.Clamp(Round(Key.Dimension == Dimension.DataSize ? Math.Round(value) : value, 3), Minimum, Maximum),
        };

    private static double Round(double value, int digits) =>
        double.Parse(value.ToString($"G{digits}", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static FitConstant Create(ResolvedScenario scenario, MeasuredFile file, string path)
    {
        InputException Error(string problem, string? suggestion = null) =>
            new([new ScenarioDiagnostic(Severity.Error, new("--fit"), path, problem, Suggestion: suggestion)]);
        if (!ScenarioKeys.IsKey(path))
        {
            throw Error("unknown key", Suggestion.FindClosest(path, ScenarioKeys.All.Select(known => known.Path)));
        }

        var (key, value, _) = scenario[path];
        if (key.Kind is not (KeyKind.Quantity or KeyKind.Number))
        {
            throw Error("only continuous values can be fitted; use sweep");
        }

        return file.Keys.Contains(path)
            ? throw Error($"a column of {file.Path} sets this key; remove the column or fit another key")
            : new FitConstant(key, value.Number, ParseLimit(key.Minimum), ParseLimit(key.Maximum));

        double ParseLimit(string text) => text.Split(' ') is [var number, var symbol]
            ? key.Dimension!.Units.First(unit => unit.Symbol == symbol)
                .ToSi(number, scenario.Settings.World.TimeUnit.TotalSeconds)
            : double.Parse(text, CultureInfo.InvariantCulture);
    }
}
