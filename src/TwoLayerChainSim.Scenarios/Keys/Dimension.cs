using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>
/// A unit: its value in the SI unit of its dimension is 10^<paramref name="PowerOfTen"/> × <paramref name="Factor"/>.
/// </summary>
/// <param name="Symbol">As written after a number, such as <c>ms</c>.</param>
/// <param name="PowerOfTen">
/// Decimal exponent, applied to the text of the number so that <c>100 ms</c> is exactly <c>0.1 s</c>.
/// </param>
/// <param name="Factor">Remaining whole factor, such as 8 for bytes in bits.</param>
internal sealed record Unit(string Symbol, int PowerOfTen = 0, double Factor = 1)
{
    /// <summary>Converts <paramref name="number"/> from this unit to the SI unit.</summary>
    /// <param name="number">A decimal number that <see cref="NumberText"/> accepts.</param>
    /// <param name="timeUnitSeconds">The length in seconds of the scenario's time unit, the symbol <c>t</c>.</param>
    public double ToSi(string number, double timeUnitSeconds)
    {
        var shifted = PowerOfTen == 0 ? number : NumberText.ShiftExponent(number, PowerOfTen);
        var value = double.Parse(shifted, NumberStyles.Float, CultureInfo.InvariantCulture) * Factor;
        return Symbol == "t" ? value * timeUnitSeconds : value;
    }
}

/// <summary>A physical dimension, such as time, with the units that a scenario may use for it.</summary>
/// <remarks>"SI unit" here means the unit in which values are stored, even if that is dBm or bit.</remarks>
internal sealed class Dimension
{
    private Dimension(string name, string siUnit, params ReadOnlySpan<Unit> units)
    {
        Name = name;
        SiUnit = siUnit;
        Units = [.. units];
    }

    public static Dimension Time { get; } = new("time", "s",
        new("ns", -9), new("us", -6), new("ms", -3), new("s"), new("min", 0, 60), new("h", 0, 3600));

    /// <summary>
    /// A time that may also be written in <c>t</c>, the time unit of Feng et al. 2022. The key <c>time-unit</c> gives
    /// the length of <c>t</c>.
    /// </summary>
    public static Dimension Delay { get; } = new("delay", "s", [new("t"), .. Time.Units]);

    /// <summary>Frequency, bandwidth or event rate, in hertz.</summary>
    public static Dimension Frequency { get; } = new("frequency", "Hz",
        [.. FrequencyUnits.All.Select(unit => new Unit(unit.Symbol, unit.PowerOfTen))]);

    public static Dimension Power { get; } = new("power", "dBm", new Unit("dBm"));

    /// <summary>Gain, loss or noise figure, in dB.</summary>
    public static Dimension Gain { get; } = new("gain", "dB", new Unit("dB"));

    /// <summary>Spectral density of noise, in dBm/Hz.</summary>
    public static Dimension NoiseDensity { get; } = new("noise density", "dBm/Hz", new Unit("dBm/Hz"));

    public static Dimension Length { get; } = new("length", "m", new("m"), new("km", 3));

    /// <summary>Speed, in metres per second.</summary>
    public static Dimension Speed { get; } = new("speed", "m/s",
        new("m/s"), new("km/h", 0, 1 / 3.6), new("mph", 0, 0.44704));

    /// <summary>Amount of data, in bits.</summary>
    public static Dimension DataSize { get; } = new("data size", "bit",
        new("bit"), new("kbit", 3), new("Mbit", 6), new("Gbit", 9),
        new("B", 0, 8), new("kB", 3, 8), new("MB", 6, 8), new("GB", 9, 8),
        new("KiB", 0, 8 << 10), new("MiB", 0, 8 << 20));

    public static Dimension DataRate { get; } = new("data rate", "bit/s",
        new("bit/s"), new("kbit/s", 3), new("Mbit/s", 6), new("Gbit/s", 9));

    /// <summary>Returns the dimension that the unit of a quantity belongs to; null if the text has no unit.</summary>
    /// <param name="quantity">Such as <c>10 ms</c>.</param>
    public static Dimension? FindByQuantity(string quantity)
    {
        Dimension[] all = [Time, Delay, Frequency, Power, Gain, NoiseDensity, Length, Speed, DataSize, DataRate];
        return all.FirstOrDefault(dimension => dimension.Units.Any(IsUsed));

        bool IsUsed(Unit unit) => quantity.EndsWith(" " + unit.Symbol, StringComparison.Ordinal);
    }

    /// <summary>
    /// Formats the default of a setting in the setting's unit, or else in the unit that gives the shortest text.
    /// </summary>
    /// <param name="value">The value in the SI unit.</param>
    /// <param name="setting">
    /// The setting. If it names no unit but its minimum is written in <c>t</c>, its unit is <c>t</c>.
    /// </param>
    public string Write(double value, SettingAttribute setting)
    {
        var symbol = setting.Unit ?? (setting.Minimum.EndsWith(" t", StringComparison.Ordinal) ? "t" : null);
        var defaultTimeUnitSeconds = DelayDistribution.UsualUnit.TotalSeconds;

        // Decimal arithmetic keeps binary rounding errors out of the text.
        return (
            from unit in Units
            where symbol is null || unit.Symbol == symbol
            let amount = Rounding.ToDecimal(value) / Rounding.ToDecimal(unit.ToSi("1", defaultTimeUnitSeconds))
            let text = FormattableString.Invariant($"{amount:0.############} {unit.Symbol}")
            orderby text.Length
            select text).First();
    }

    public string Name { get; }

    public string SiUnit { get; }

    public ImmutableArray<Unit> Units { get; }

    public string UnitList => string.Join(", ", Units.Select(unit => unit.Symbol));
}
