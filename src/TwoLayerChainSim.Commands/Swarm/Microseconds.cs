namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>Conversions between the whole microseconds of a <see cref="SwarmRecord"/> and simulator time.</summary>
internal static class Microseconds
{
    /// <summary>The number of nanoseconds in one microsecond.</summary>
    public const long NanosecondsEach = 1000;

    public static SimDuration ToDuration(long microseconds) => new(microseconds * NanosecondsEach);

    public static SimTime ToTime(long microseconds) => new(microseconds * NanosecondsEach);

    /// <summary>Returns the whole microseconds since the start of the run, rounded down.</summary>
    public static long FromTime(SimTime time) => time.Nanoseconds / NanosecondsEach;
}
