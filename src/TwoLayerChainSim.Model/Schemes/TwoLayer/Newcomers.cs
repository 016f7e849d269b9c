namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The probation of identities that join a task after its start. A newcomer trains and is validated, but it does not
/// vote and its updates are not aggregated until enough of them have passed in a row.
/// </summary>
/// <remarks>
/// The devices that are present from the task's start have no probation, for two reasons. No update would be aggregated
/// in the first episodes. And the update check cannot tell poisoned updates from honest ones while the model is
/// untrained.
/// </remarks>
/// <param name="requiredPasses">The number of updates that must pass in a row; 0 for no probation.</param>
internal sealed class Newcomers(int requiredPasses)
{
    /// <summary>For each device on probation, the number of its latest updates that have passed in a row.</summary>
    private readonly Dictionary<int, int> _passes = [];

    /// <summary>Starts the probation of a device that has a new identity.</summary>
    public void Add(int device)
    {
        if (requiredPasses > 0)
        {
            _passes[device] = 0;
        }
    }

    /// <summary>Returns true for a newcomer that has not finished its probation.</summary>
    public bool IsOnProbation(int device) => _passes.ContainsKey(device);

    /// <summary>Records the verdict on a device's update. It has no effect unless the device is on probation.</summary>
    public void RecordVerdict(int device, bool hasPassed)
    {
        if (!_passes.TryGetValue(device, out var passes))
        {
            return;
        }

        _passes[device] = hasPassed ? passes + 1 : 0;
        if (_passes[device] >= requiredPasses)
        {
            _passes.Remove(device);
        }
    }
}
