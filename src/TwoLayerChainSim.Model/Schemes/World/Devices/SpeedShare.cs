using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A processor speed and the share of devices that have it.</summary>
/// <param name="Hz">The processor frequency.</param>
/// <param name="Weight">The share, relative to the weights of the other speeds; above 0.</param>
public readonly record struct SpeedShare(double Hz, double Weight)
{
    /// <summary>
    /// The description of the valid syntax, for error messages: a frequency, an equals sign and a weight.
    /// </summary>
    internal const string Form = "a frequency from 1 kHz to 1000 GHz, = and a share above 0, such as 1.76 GHz=46";

    private const double MinHz = 1e3;
    private const double MaxHz = 1e12;
    private const double MaxWeight = 1e9;

    /// <summary>Parses a text such as <c>1.76 GHz=46</c>; returns null if it is malformed or out of range.</summary>
    public static SpeedShare? Parse(string text)
    {
        if (text.Split('=', StringSplitOptions.TrimEntries) is not [var frequencyText, var weightText]
            || frequencyText.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [var numberText, var unitText])
        {
            return null;
        }

        var (symbol, powerOfTen) = FrequencyUnits.All.FirstOrDefault(unit => unit.Symbol == unitText);
        if (symbol is null
            || !TryParseNumber(numberText, out var number)
            || !TryParseNumber(weightText, out var weight))
        {
            return null;
        }

        var hz = number * Math.Pow(10, powerOfTen);
        var isInRange = hz >= MinHz && hz <= MaxHz && weight > 0 && weight <= MaxWeight;
        return isInRange ? new SpeedShare(hz, weight) : null;
    }

    private static bool TryParseNumber(string text, out double number)
    {
        const NumberStyles style = NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        return double.TryParse(text, style, CultureInfo.InvariantCulture, out number);
    }
}

/// <summary>The attribute of a list setting whose items must parse as <see cref="SpeedShare"/>.</summary>
internal sealed class SpeedShareSettingAttribute(string meaning, string source) : SettingAttribute(meaning, source)
{
    /// <summary>
    /// Returns the error text for an invalid list item, "not a frequency from ..."; null if it is valid.
    /// </summary>
    public override string? Objection(string word) => SpeedShare.Parse(word) is null ? $"not {SpeedShare.Form}" : null;
}
