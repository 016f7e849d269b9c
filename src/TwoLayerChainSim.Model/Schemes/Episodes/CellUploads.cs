using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>A device that trains and then uploads.</summary>
/// <param name="Index">The index of its update among all updates of the episode.</param>
/// <param name="Training">The duration of its training.</param>
/// <param name="Sends">False if it has no update to send after training.</param>
internal readonly record struct Uploader(int Index, int Device, SimDuration Training, bool Sends);

/// <summary>
/// The training and uploads of one cell, simulated in advance on a separate event calendar, which is faster. This is
/// valid while nothing else uses the cell's uplink. The main simulation then reads the finishing times, earliest first.
/// </summary>
/// <param name="sizeBits">The size of one upload.</param>
internal sealed class CellUploads(SimulatedWorld world, int cell, ImmutableArray<Uploader> devices, long sizeBits)
    : IEventHandler
{
    // A device passes through up to three steps: training (0), transmission (1) and, if the scenario has one, a radio
    // access delay (2). Each event carries one number, its token: (index into devices) × StepCount + the step that has
    // ended. Adding 1 to a token thus gives the same device's next step. No code tests for step 2, which is the last.
    private const int Trained = 0;
    private const int Transmitted = 1;
    private const int StepCount = 3;

    /// <summary>The finishing time of each device with its index into <c>devices</c>, earliest first.</summary>
    private readonly List<(SimTime At, int Index)> _ends = new(devices.Length);
    private Simulator? _simulator;
    private RadioChannel? _uplink;
    private int _next;

    /// <summary>The cell's number.</summary>
    public int Cell => cell;

    /// <summary>The finishing time of the device that <see cref="Take"/> returns next; null after the last.</summary>
    public SimTime? NextAt => _next < _ends.Count ? _ends[_next].At : null;

    /// <summary>The finishing time of the last device; null if there is none.</summary>
    public SimTime? LastAt => _ends.Count > 0 ? _ends[^1].At : null;

    /// <summary>Returns the next device in order of finishing time.</summary>
    public Uploader Take() => devices[_ends[_next++].Index];

    /// <summary>Schedules the end of each device's training on the separate calendar.</summary>
    public void Begin(Simulator simulator)
    {
        _simulator = simulator;
        _uplink = world.Cellular.CreateSeparateUplink(cell, simulator);
        for (var i = 0; i < devices.Length; i++)
        {
            simulator.After(devices[i].Training, this, (StepCount * (long)i) + Trained);
        }
    }

    /// <summary>Starts a device's next step, or records its finishing time if it has none left.</summary>
    public void Handle(long token)
    {
        var (index, step) = Math.DivRem(token, StepCount);
        var device = devices[(int)index];
        var nextStepToken = token + 1;
        if (step == Trained && device.Sends)
        {
            // The path is computed for this upload only, as caching one for each of a million devices costs memory.
            var path = world.Cellular.UplinkPath(device.Device, cell);
            _uplink!.Start(device.Device, path, sizeBits, this, nextStepToken);
        }
        else if (step == Transmitted && world.Options.Radio.Access is not null)
        {
            _simulator!.After(world.Cellular.Access.Draw(device.Device), this, nextStepToken);
        }
        else
        {
            _ends.Add((_simulator!.Now, (int)index));
        }
    }
}
