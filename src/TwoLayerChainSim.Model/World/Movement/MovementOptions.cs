using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.World;

/// <summary>The mobility model of the devices.</summary>
public enum MovementModel
{
    [Choice("Devices stand still", "Feng 2022 mentions no movement")]
    None,

    [Choice("Go straight to a random point, pause, repeat; starts in the stationary distribution",
        "Johnson & Maltz 1996; Le Boudec & Vojnovic 2005")]
    RandomWaypoint,

    [Choice("The velocity changes gradually; walls reflect", "Liang & Haas 1999")]
    GaussMarkov,

    [Choice("Follow movement.trace-file", "SUMO FCD output; BonnMotion")]
    Trace,
}

/// <summary>The treatment of a model update whose device changed base station during training.</summary>
public enum HandoverPolicy
{
    [Choice("Forwarded over the new base station and the backbone to the original MEC node", "[P]")]
    Forward,

    [Choice("Lost", "[P]")]
    Drop,
}

/// <summary>Settings of device movement, handover and churn (temporary absence).</summary>
public sealed record MovementOptions
{
    [Setting("How devices move; at speed 0 they stand still", "[P]")]
    public MovementModel Model { get; init; }

    [Setting("Mean speed for random-waypoint and gauss-markov", "[P] a pedestrian", "0 m/s", "100 m/s",
        When = "movement.model=random-waypoint|gauss-markov")]
    public double SpeedMetresPerSecond { get; init; } = 1.4;

    // A leg's speed is drawn uniformly from mean · (1 ± spread). The spread must stay below 1. With speeds near 0, the
    // walk has no stationary distribution, and its mean speed decays forever (Yoon et al. 2003).
    [Setting(
        "Relative spread of random-waypoint speeds around the mean, drawn uniformly per leg",
        "Yoon 2003: none may be near 0", 0, 0.95,
        When = "movement.model=random-waypoint")]
    public double SpeedSpread { get; init; } = 0.5;

    [Setting("Pause at each point in random-waypoint", "[P]", "0 s", "24 h",
        When = "movement.model=random-waypoint")]
    public SimDuration Pause { get; init; }

    [Setting("Correlation between velocities one second apart in gauss-markov", "[P]", 0, 0.999,
        When = "movement.model=gauss-markov")]
    public double Memory { get; init; } = 0.9;

    // A table is a CSV file with time, id, x and y.
    [Setting("Device positions over time: SUMO FCD, BonnMotion or a table, plain or .gz, in metres or degrees",
        "[P]", Form = TextForm.File, When = "movement.model=trace")]
    public string? TraceFile { get; init; }

    // A trace of a whole day may have little movement before the morning.
    [Setting("Time to skip at the start of movement.trace-file", "[P] many traces begin at 7 o'clock", "0 s", "1000 h",
        When = "movement.model=trace")]
    public SimDuration TraceOffset { get; init; }

    [Setting("What happens to the update of a device that changed base station while training", "[P]",
        When = "movement.model!=none")]
    public HandoverPolicy Handover { get; init; }

    [Setting("Probability that a device is away for an episode, redrawn each episode", "[P]", 0, 0.95,
        When = "devices.trace-file!=online-times")]
    public double Churn { get; init; }

    /// <summary>True if devices change position.</summary>
    public bool Moves => Model == MovementModel.Trace || (Model != MovementModel.None && SpeedMetresPerSecond > 0);

    /// <summary>Draws whether a physical device is offline for an episode.</summary>
    internal bool DrawAbsence(Device device, int episode, RandomStreams streams) =>
        Churn > 0 && streams.Stream("churn", device.StableId, episode).NextDouble() < Churn;
}
