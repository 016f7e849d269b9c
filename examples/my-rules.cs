#:package TwoLayerChainSim@0.5.*
#:property PublishAot=false
using TwoLayerChainSim;
using TwoLayerChainSim.Model.Schemes;

// dotnet run my-rules.cs -- compare my-rules.yaml --variant "Built-in:" --variant "Mine: device-rules=mine"
return await TwoLayerChain.RunAsync(args, new DeviceRulesEntry("mine", "Beta reputation, pay by contribution", () =>
{
    var rules = new MyRules();
    return new DeviceRules { Reputation = rules, Selection = rules, Reward = rules };
}));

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
        double[] gains = [.. input.Devices.Select(device => device.IsUsed ? 1.0 : 0)];
        if (!input.Model.IsEmpty && gains.Sum() > 1)
        {
            var loss = ComputeLoss(input, without: null);
            gains = [.. input.Devices.Select(device => device.IsUsed ? ComputeLoss(input, device) - loss : 0)
                .Select(gain => double.IsFinite(gain) ? Math.Max(0, gain) : 0)];
        }

        return [.. gains.Select(gain => gain > 0 ? 10 * gain / gains.Sum() : 0)];
    }

    private static double ComputeLoss(RuleInput input, DeviceObservation? without)
    {
        var used = input.Devices.Where(device => device.IsUsed && device != without).ToArray();
        var (model, samples) = (input.Model.ToArray(), used.Sum(device => device.Samples));
        foreach (var device in used)
        {
            var update = device.Update.Span;
            for (var i = 0; i < update.Length; i++)
            {
                model[i] += update[i] * device.Samples / samples;
            }
        }

        return input.Score(model).MeanLoss;
    }
}
