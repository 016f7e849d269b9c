using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The built-in reputation: the subjective logic of Kang et al. 2019 on the recorded verdicts.</summary>
/// <remarks>The global chain keeps one history of a device in all cells, so there is a single publisher.</remarks>
internal sealed class SubjectiveLogicRule(SimulatedWorld world, SubjectiveLogicOptions options) : IReputationRule
{
    private readonly ReputationBook _opinions = new(
        mecNodes: 1, [.. world.Topology.Devices.Select(one => options.PacketSuccess(one.StableId, world.Streams))],
        options);

    public IReadOnlyList<double> Rate(RuleInput input) => [.. input.Devices.Select(Rate)];

    public void Forget(int device) => _opinions.Forget(device);

    private double Rate(DeviceObservation device)
    {
        if (device.HasPassed is not { } hasPassed)
        {
            return device.Reputation;
        }

        _opinions.Record(mec: 0, device.Number, hasPassed);
        return _opinions.Reputation(mec: 0, device.Number);
    }
}
