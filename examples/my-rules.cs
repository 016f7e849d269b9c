#:package TwoLayerChainSim@0.12.*
#:property PublishAot=false
using TwoLayerChainSim;
using TwoLayerChainSim.Model.Schemes;

// dotnet run my-rules.cs -- compare my-rules.yaml --variant "Built-in:" --variant "Mine: device-rules=mine"
return await TwoLayerChain.RunAsync(args, new DeviceRulesEntry("mine", "Beta reputation, pay by contribution",
    () => new DeviceRules { Reputation = new MyRules(), Selection = new MyRules(), Reward = new MyRules() }));

internal sealed class MyRules : IReputationRule, ISelectionRule, IRewardRule
{
    // Beta reputation, in which a rejected update weighs three times as much as one that passed.
    public IReadOnlyList<double> Rate(RuleInput input) =>
        [.. input.Devices.Select(one => (one.TimesPassed + 1.0) / (one.TimesPassed + (3 * one.TimesRejected) + 2))];

    // Trusted devices train. Each of the others gets another chance with a probability of 10 %.
    public DeviceChoice Choose(RuleInput input) => new([.. input.Devices
        .Where(device => device.Reputation >= 0.5 || input.Random.NextDouble() < 0.1).Select(device => device.Id)]);

    // Divides 10 tokens by how much the validation loss rises without each update (leave-one-out).
    public IReadOnlyList<double> Reward(RuleInput input)
    {
        var used = input.Devices.Where(device => device.IsUsed).ToArray();
        var canScore = !input.Model.IsEmpty && used.Length > 1;
        var loss = canScore ? ComputeLoss(input, used) : 0;
        var gains = input.Devices
            .Select(one => !one.IsUsed ? 0 : canScore ? ComputeLoss(input, [.. used.Except([one])]) - loss : 1)
            .Select(gain => double.IsFinite(gain) ? Math.Max(0, gain) : 0).ToArray();
        return [.. gains.Select(gain => gain > 0 ? 10 * gain / gains.Sum() : 0)];
    }

    private static double ComputeLoss(RuleInput input, DeviceObservation[] devices)
    {
        var samples = devices.Sum(device => device.Samples);
        float Average(int i) => devices.Sum(device => device.Update.Span[i] * device.Samples) / samples;
        return input.Score([.. input.Model.ToArray().Select((value, i) => value + Average(i))]).MeanLoss;
    }
}
