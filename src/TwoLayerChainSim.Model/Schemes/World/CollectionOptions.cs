using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The settings for which devices an episode asks for an update, and for how long it waits (Bonawitz et al. 2019). By
/// default it asks all devices and waits for the last one.
/// </summary>
public sealed record CollectionOptions
{
    /// <summary>
    /// The condition under which a setting about waiting has an effect. It excludes asynchronous FLchain, which closes
    /// its blocks by its own settings.
    /// </summary>
    private const string IsSynchronous = "scheme!=flchain or flchain.mode=synchronous";

    [Setting("Share of each cell's devices that is drawn at random for an episode, rounded up",
        "McMahan 2017: the fraction C", 0.0001, 1)]
    public double Sample { get; init; } = 1;

    // Bonawitz et al. select 130 % of the devices that they need, so they wait for a share of 1 / 1.3 = 0.77.
    [Setting(
        "Stop waiting when this share of the selected updates has arrived, rounded up; per cell, but per task in "
            + "vanilla FL, BLADE-FL, crowdsensing and smart-contract",
        "Bonawitz 2019: 130 % are selected, which is 0.77", 0.0001, 1, When = IsSynchronous)]
    public double Share { get; init; } = 1;

    [Setting(
        "Stop waiting for updates this long after training began; 0 s for no limit. With measured rates, a download "
            + "also ends after this time",
        "Bonawitz 2019: the reporting window", "0 s", "1000 h", When = IsSynchronous + " or devices.trace-file=rates")]
    public SimDuration Deadline { get; init; }

    [Setting("Abandon an episode in which less than this share of the selected updates has arrived",
        "Bonawitz 2019", 0, 1, When = IsSynchronous)]
    public double Minimum { get; init; }

    [Setting("Probability that a selected device drops out, at a random point of its training",
        "Bonawitz 2019: 6 to 10 %", 0, 1)]
    public double DropOut { get; init; }

    /// <summary>True if a collection can end before the last update has arrived.</summary>
    internal bool CanCloseEarly => Share < 1 || Deadline > SimDuration.Zero;

    /// <summary>True if no setting differs from its default.</summary>
    internal bool IsDefault => this == new CollectionOptions();

    /// <summary>Returns the number of arrivals that ends a collection of the given number of updates.</summary>
    internal int CountRequiredArrivals(int updates) => Rounding.Up(Share * updates);
}
