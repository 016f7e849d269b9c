using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>A scenario key whose value the fit may change. All numbers are in SI units.</summary>
internal sealed record FitConstant(ScenarioKey Key, double Value, double Minimum, double Maximum)
{
    /// <summary>The constants that nobody can look up, with the words that follow their values.</summary>
    private static readonly (string Key, string Words)[] Usual =
    [
        ("consensus.processing", "per message"), ("consensus.store", "to store a block"), ("radio.access-mean", "of access delay"),
    ];

    /// <summary>A change that is large enough to show a slope through the small jumps of a simulation.</summary>
    public double Step => Math.Max(0.1 * Math.Abs(Value), IsTime ? 1e-5 : Value == 0 ? 0.1 : 0) is var size && Value + size > Maximum
        ? -size : size;

    /// <summary>The value as a scenario has it.</summary>
    public string Text => IsTime && Value < 1 ? $"{NumberText.Shortest(Round(Value * 1e3, 12))} ms"
        : $"{NumberText.Shortest(Round(Value, 12))} {Key.Dimension?.SiUnit}".TrimEnd();

    /// <summary>The value in a sentence.</summary>
    public string Phrase => Array.Find(Usual, usual => usual.Key == Key.Path).Words is { } words
        ? $"{Text} {words} ({Key.Path})" : $"{Key.Path} = {Text}";

    public ScenarioOverride Override => new(Key.Path, Text, "--fit");

    private bool IsTime => Key.Dimension?.SiUnit == "s";

    /// <summary>The keys that the user named or, without any, the usual ones that the rows do not set themselves.</summary>
    /// <exception cref="InputException">A key cannot be fitted.</exception>
    public static ImmutableArray<FitConstant> Candidates(ResolvedScenario scenario, MeasuredFile file, IReadOnlyList<string> named) =>
    [
        .. (named.Count > 0 ? named.Select(ScenarioKeys.NameOf).Distinct() : Usual.Select(usual => usual.Key).Except(file.Keys))
            .Select(key => Of(scenario, file, key)),
    ];

    /// <summary>Another value, within the range and rounded to the three digits that measurements support.</summary>
    public FitConstant At(double value) =>
        this with { Value = Math.Clamp(Round(Key.Dimension == Dimension.DataSize ? Math.Round(value) : value, 3), Minimum, Maximum) };

    private static double Round(double value, int digits) =>
        double.Parse(value.ToString($"G{digits}", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    private static FitConstant Of(ResolvedScenario scenario, MeasuredFile file, string path)
    {
        InputException Error(string problem, string? suggestion = null) =>
            new([new ScenarioDiagnostic(Severity.Error, new("--fit"), path, problem, Suggestion: suggestion)]);
        var (key, value, _) = ScenarioKeys.IsKey(path) ? scenario[path]
            : throw Error("unknown key", Suggestion.For(path, ScenarioKeys.All.Select(known => known.Path)));
        return key.Kind is not (KeyKind.Quantity or KeyKind.Number) ? throw Error("only continuous values can be fitted; use sweep")
            : file.Keys.Contains(path) ? throw Error($"a column of {file.Path} sets this key; remove the column or fit another key")
            : new(key, value.Number, Limit(key.Minimum), Limit(key.Maximum));

        double Limit(string text) => text.Split(' ') is [var number, var symbol]
            ? key.Dimension!.Units.First(unit => unit.Symbol == symbol).ToSi(number, scenario.Settings.World.TimeUnit.TotalSeconds)
            : double.Parse(text, CultureInfo.InvariantCulture);
    }
}
