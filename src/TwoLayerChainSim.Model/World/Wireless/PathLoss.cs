namespace TwoLayerChainSim.Model.World.Wireless;

/// <summary>
/// A model of a radio link's mean loss by distance. Some models distinguish links with and without line of sight.
/// </summary>
/// <remarks>The numeric coefficients are those of the cited specifications.</remarks>
internal abstract class PathLoss
{
    /// <summary>Macro cell at 2 GHz: 128.1 + 37.6·log10(d/km) dB (3GPP TR 36.814).</summary>
    public static PathLoss MacroCell { get; } =
        new LogDistancePathLoss(interceptDb: 128.1, slopeDb: 37.6) { RangeMetres = (35, 5000) };

    /// <summary>Device to device at 2 GHz: 148 + 40·log10(d/km) dB.</summary>
    public static PathLoss DeviceToDevice { get; } = new LogDistancePathLoss(interceptDb: 148, slopeDb: 40);

    /// <summary>The distances for which the model's source declares it valid. Default: all.</summary>
    public (double Least, double Most) RangeMetres { get; init; } = (0, double.PositiveInfinity);

    /// <summary>Returns the selected model for links between a device and a base station.</summary>
    public static PathLoss Of(CellularPathLoss model) =>
        model == CellularPathLoss.Macro ? MacroCell : new UrbanMicroPathLoss { RangeMetres = (10, 5000) };

    /// <summary>Returns the selected model for links between two devices.</summary>
    public static PathLoss Of(D2dPathLoss model) =>
        model == D2dPathLoss.DistancePower ? DeviceToDevice : new WinnerB1PathLoss { RangeMetres = (3, 5000) };

    /// <summary>Returns the loss in dB.</summary>
    /// <param name="distanceMetres">Distance on the ground in metres, positive.</param>
    /// <param name="lineOfSight">True if the link has line of sight; some models ignore it.</param>
    public abstract double LossDb(double distanceMetres, bool lineOfSight);

    /// <summary>
    /// Returns the probability that a link of this length has line of sight; 1 for models that ignore line of sight.
    /// </summary>
    /// <param name="distanceMetres">Distance on the ground in metres, positive.</param>
    public virtual double LineOfSightProbability(double distanceMetres) => 1;

    /// <summary>
    /// Returns the probability of line of sight at distance d for urban micro cells and outdoor D2D links: min(18/d,
    /// 1)·(1 − e^(−d/36)) + e^(−d/36) (3GPP TR 38.901, 36.843).
    /// </summary>
    private protected static double UrbanMicroLineOfSightProbability(double distanceMetres)
    {
        var decay = Math.Exp(-distanceMetres / 36);
        return (Math.Min(18 / distanceMetres, 1) * (1 - decay)) + decay;
    }
}

/// <summary>The log-distance model: loss = intercept + slope·log10(distance in <b>kilometres</b>).</summary>
/// <param name="interceptDb">Loss at 1 km in dB.</param>
/// <param name="slopeDb">Loss per decade of distance in dB.</param>
internal sealed class LogDistancePathLoss(double interceptDb, double slopeDb) : PathLoss
{
    /// <inheritdoc/>
    public override double LossDb(double distanceMetres, bool lineOfSight) =>
        interceptDb + (slopeDb * Math.Log10(distanceMetres / 1000));
}

/// <summary>Urban micro cell, street canyon (3GPP TR 38.901 Table 7.4.1-1), distances in <b>metres</b>.</summary>
/// <param name="carrierGigahertz">Carrier in GHz. Default 2.</param>
/// <param name="baseStationHeightMetres">Height of the base station in metres. Default 10.</param>
/// <param name="deviceHeightMetres">Height of the device in metres. Default 1.5.</param>
internal sealed class UrbanMicroPathLoss(
    double carrierGigahertz = 2, double baseStationHeightMetres = 10, double deviceHeightMetres = 1.5) : PathLoss
{
    // The speed of light with which the specification computes the breakpoint.
    private const double LightMetresPerNanosecond = 0.3;

    private readonly double _heightDifferenceMetres = baseStationHeightMetres - deviceHeightMetres;

    // The breakpoint is the distance beyond which the line-of-sight loss grows faster: 4 × (base station height − 1 m)
    // × (device height − 1 m) × carrier frequency / speed of light.
    private readonly double _breakpointMetres =
        4 * (baseStationHeightMetres - 1) * (deviceHeightMetres - 1) * carrierGigahertz / LightMetresPerNanosecond;

    /// <inheritdoc/>
    public override double LossDb(double distanceMetres, bool lineOfSight)
    {
        // The breakpoint is compared with the distance on the ground, but the loss depends on the distance between the
        // antennas.
        var logDistance = Math.Log10(double.Hypot(distanceMetres, _heightDifferenceMetres));
        var logCarrier = Math.Log10(carrierGigahertz);
        var lineOfSightDb = distanceMetres <= _breakpointMetres
            ? 32.4 + (21 * logDistance) + (20 * logCarrier)
            : 32.4 + (40 * logDistance) + (20 * logCarrier)
                - (9.5 * Math.Log10(
                    (_breakpointMetres * _breakpointMetres) + (_heightDifferenceMetres * _heightDifferenceMetres)));
        var blockedDb = 22.4 + (35.3 * logDistance) + (21.3 * logCarrier) - (0.3 * (deviceHeightMetres - 1.5));
        return lineOfSight ? lineOfSightDb : Math.Max(lineOfSightDb, blockedDb);
    }

    /// <inheritdoc/>
    public override double LineOfSightProbability(double distanceMetres) =>
        UrbanMicroLineOfSightProbability(distanceMetres);
}

/// <summary>
/// An outdoor D2D link: the urban model B1 of the WINNER+ project, with the changes of 3GPP TR 36.843. Distances are in
/// <b>metres</b>, at least 3. The loss is never below that of free space.
/// </summary>
/// <param name="carrierGigahertz">Carrier in GHz. Default 2.</param>
/// <param name="antennaHeightMetres">Height of both antennas in metres. Default 1.5.</param>
internal sealed class WinnerB1PathLoss(double carrierGigahertz = 2, double antennaHeightMetres = 1.5) : PathLoss
{
    /// <inheritdoc/>
    public override double LossDb(double distanceMetres, bool lineOfSight)
    {
        var logDistance = Math.Log10(distanceMetres);
        var logCarrier = Math.Log10(carrierGigahertz);
        var logHeight = Math.Log10(antennaHeightMetres);
        var freeSpace = (20 * logDistance) + 46.6 + (20 * Math.Log10(carrierGigahertz / 5));

        // The final "- 5" is the offset in dB that TR 36.843 applies to links without line of sight.
        var loss = lineOfSight
            ? (22.7 * logDistance) + 27 + (20 * logCarrier)
            : ((44.9 - (6.55 * logHeight)) * logDistance) + (5.83 * logHeight) + 14.78 + (34.97 * logCarrier) - 5;
        return Math.Max(freeSpace, loss);
    }

    /// <inheritdoc/>
    public override double LineOfSightProbability(double distanceMetres) =>
        UrbanMicroLineOfSightProbability(distanceMetres);
}
