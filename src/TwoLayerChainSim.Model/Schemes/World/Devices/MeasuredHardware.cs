namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>
/// The costs of real phones and servers that the papers leave out.
/// </summary>
/// <remarks>
/// Phone powers are the currents in Google's power profile of the Pixel 3a (power_profile.xml in the Android device
/// tree, 2019) at its modem voltage of 3.7 V. "[P]" marks an assumption of this project.
/// </remarks>
internal static class MeasuredHardware
{
    /// <summary>Power of a phone that is awake and waits: 5.25 mA suspended plus 5.25 mA in the idle loop.</summary>
    public const double IdleWatts = 10.5 * WattsPerMilliampere;

    /// <summary>Additional power of a modem that receives: 116 mA.</summary>
    public const double ReceivingWatts = 116 * WattsPerMilliampere;

    /// <summary>Power of an NVIDIA A100 SXM that waits. Published outputs of nvidia-smi show 50 to 68 W.</summary>
    public const double AcceleratorIdleWatts = 60;

    /// <summary>Additional power of that GPU while it computes, taken to be at its power limit of 400 W [P].</summary>
    public const double AcceleratorComputingWatts = 400 - AcceleratorIdleWatts;

    /// <summary>Power of a MEC node that computes [P].</summary>
    public const double ServerWatts = 100;

    /// <summary>
    /// Arithmetic operations to hash one bit for a signature [P]. A phone that does 0.6 billion operations per second
    /// then hashes 300 MB/s.
    /// </summary>
    public const double HashOperationsPerBit = 0.25;

    private const double WattsPerMilliampere = 3.7e-3;

    /// <summary>The current of one fast core at each of its frequencies.</summary>
    private static readonly (double Megahertz, double Milliamperes)[] CoreCurrents =
    [
        (300, 48.12), (652.8, 55.12), (825.6, 58), (979.2, 63.35), (1132.8, 69.06), (1363.2, 77.77), (1536, 86.15),
        (1747.2, 97.41), (1843.2, 129.14), (1996.8, 139.61), (2016, 153.09),
    ];

    /// <summary>
    /// Returns the additional power of computing: 21.89 mA for the processor, 5.29 mA for its group (cluster) of fast
    /// cores, and the interpolated current of two fast cores. The number of busy cores is [P].
    /// </summary>
    /// <param name="speedShare">The share of the phone's full speed. Beyond the profile, its nearest end holds.</param>
    public static double GetComputingWatts(double speedShare)
    {
        var megahertz = Math.Max(CoreCurrents[0].Megahertz, Math.Min(1, speedShare) * CoreCurrents[^1].Megahertz);
        var step = CoreCurrents.Length - 1;
        while (CoreCurrents[step - 1].Megahertz > megahertz)
        {
            step--;
        }

        var (low, high) = (CoreCurrents[step - 1], CoreCurrents[step]);
        var slope = (high.Milliamperes - low.Milliamperes) / (high.Megahertz - low.Megahertz);
        var core = high.Milliamperes - (slope * (high.Megahertz - megahertz));
        return (21.89 + 5.29 + (2 * core)) * WattsPerMilliampere;
    }

    /// <summary>
    /// Returns the additional power of a modem that sends: 122 mA at its lowest level and 377 mA at its highest. The
    /// highest level is taken as 200 mW (23 dBm), and the current as linear in the radiated power [P].
    /// </summary>
    public static double GetSendingWatts(double radiatedWatts) =>
        (122 + ((377 - 122) * radiatedWatts / 0.2)) * WattsPerMilliampere;
}
