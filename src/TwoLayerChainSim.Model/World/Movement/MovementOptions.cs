namespace TwoLayerChainSim.Model.World;

/// <summary>How devices move.</summary>
public enum MovementModel
{
    [Choice("Not at all", "Feng 2022 mentions no movement")]
    None,

    [Choice("Straight to a random place, a pause, on to the next one; started in its stationary distribution",
        "Johnson & Maltz 1996; Le Boudec & Vojnovic 2005")]
    RandomWaypoint,

    [Choice("The velocity changes gradually; walls reflect", "Liang & Haas 1999")]
    GaussMarkov,

    [Choice("As a file says", "SUMO FCD output; BonnMotion")]
    Trace,
}

/// <summary>What becomes of the update of a device that has changed its base station while it trained.</summary>
public enum HandoverPolicy
{
    [Choice("Sent to the new base station and over the backbone to the MEC node of the old one", "[P]")]
    Forward,

    [Choice("Lost", "[P]")]
    Drop,
}

/// <summary>Devices that move, leave and come back.</summary>
public sealed record MovementOptions
{
    [Setting("How devices move; a speed of 0 is none", "[P]")]
    public MovementModel Model { get; init; }

    [Setting("Mean speed, of random-waypoint and gauss-markov", "[P] a pedestrian", "0 m/s", "100 m/s",
        When = "movement.model=random-waypoint|gauss-markov")]
    public double SpeedMetresPerSecond { get; init; } = 1.4;

    // A least speed of 0 has no stationary distribution: devices get slower for ever (Yoon et al. 2003).
    [Setting("Legs of random-waypoint have speeds uniform within this share around the mean", "Yoon 2003: none may be near 0", 0, 0.95,
        When = "movement.model=random-waypoint")]
    public double SpeedSpread { get; init; } = 0.5;

    [Setting("Time that a device stays at each place of random-waypoint", "[P]", "0 s", "24 h",
        When = "movement.model=random-waypoint")]
    public SimDuration Pause { get; init; }

    [Setting("Correlation of the velocity with that of a second before, of gauss-markov", "[P]", 0, 0.999,
        When = "movement.model=gauss-markov")]
    public double Memory { get; init; } = 0.9;

    [Setting("Where each device is at which time: SUMO FCD, BonnMotion or a table, plain or .gz, in metres or degrees, for the model trace",
        "[P]", Form = TextForm.File, When = "movement.model=trace")]
    public string? TraceFile { get; init; }

    [Setting("The run begins so long after the first record of movement.trace-file", "[P] many traces begin at 7 o'clock", "0 s", "1000 h",
        When = "movement.model=trace")]
    public SimDuration TraceOffset { get; init; }

    [Setting("What becomes of the update of a device that has changed its base station while it trained", "[P]",
        When = "movement.model!=none")]
    public HandoverPolicy Handover { get; init; }

    [Setting("Probability that a device is away in an episode; drawn anew for each", "[P]", 0, 0.95)]
    public double Churn { get; init; }

    /// <summary>True when devices change their places.</summary>
    public bool Moves => Model == MovementModel.Trace || (Model != MovementModel.None && SpeedMetresPerSecond > 0);
}
