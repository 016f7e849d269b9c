using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>A program's rules for the devices of one task (docs/reference/program-protocol.md).</summary>
internal sealed class ProgramDeviceRules(ReservedProcess reserved, int task)
    : IReputationRule, ISelectionRule, IRewardRule, IAllocationRule
{
    private const string Activity = "applying it";

    /// <summary>Returns some rules, with the program's in place of those that it has.</summary>
    public DeviceRules AddTo(DeviceRules others, RuleKinds kinds) => new()
    {
        Reputation = kinds.HasFlag(RuleKinds.Reputation) ? this : others.Reputation,
        Selection = kinds.HasFlag(RuleKinds.Selection) ? this : others.Selection,
        Reward = kinds.HasFlag(RuleKinds.Reward) ? this : others.Reward,
        Allocation = kinds.HasFlag(RuleKinds.Allocation) ? this : others.Allocation,
    };

    public IReadOnlyList<double> Rate(RuleInput input) => Call("reputation", input);

    public IReadOnlyList<double> Reward(RuleInput input) => Call("reward", input);

    public IReadOnlyList<DeviceFrequencies> Allocate(RuleInput input) =>
    [
        .. Call("allocate", input).Chunk(4).Select(row => row.Length == 4
            ? new DeviceFrequencies(trainingHz: row[0] == 0 ? null : row[1], consensusHz: row[2] == 0 ? null : row[3])
            : throw new ProgramException("its answer must have four numbers for each device")),
    ];

    public DeviceChoice Choose(RuleInput input)
    {
        static int[] ToIds(double[] numbers) => Array.ConvertAll(numbers, number =>
            double.IsInteger(number) && Math.Abs(number) <= int.MaxValue
                ? (int)number
                : throw new ProgramException(FormattableString.Invariant($"it chose {number}, which is no id")));
        var chosen = Call("select", input);
        var separator = Array.IndexOf(chosen, double.PositiveInfinity);
        return separator < 0 ? new(ToIds(chosen)) : new(ToIds(chosen[..separator]), ToIds(chosen[(separator + 1)..]));
    }

    private static JsonObject Describe(DeviceObservation device) => new()
    {
        ["id"] = device.Id,
        ["cell"] = device.Cell,
        ["samples"] = device.Samples,
        ["speed"] = device.SpeedHz,
        ["reputation"] = device.Reputation,
        ["passed"] = device.HasPassed == true,
        ["rejected"] = device.HasPassed == false,
        ["used"] = device.IsUsed,
        ["peer_score"] = device.PeerScore,
        ["delay"] = device.DelaySeconds,
        ["offer"] = device.Offer,
        ["times_passed"] = device.TimesPassed,
        ["times_rejected"] = device.TimesRejected,
        ["total_pay"] = device.TotalPay,
        ["training_cycles"] = device.TrainingCycles,
        ["consensus_cycles"] = device.ConsensusCycles,
        ["frequency"] = device.FrequencyHz,
        ["upload_time"] = device.UploadSeconds,
        ["compute_energy"] = device.ComputeJoules,
    };

    /// <summary>Serves a rule's questions until it sends its result.</summary>
    private static double[] ReceiveResult(ProgramProcess process, RuleInput input)
    {
        while (true)
        {
            switch (process.ReceiveAnswer('R', Activity))
            {
                case [(byte)'N', .. var numbers]:
                    return MemoryMarshal.Cast<byte, double>(numbers).ToArray();
                case [(byte)'U']:
                    var none = new float[input.Model.Length];
                    var updates = input.Devices.Select(device => device.Update.IsEmpty ? none : device.Update);
                    process.Send('V', Activity, bytes: [], [input.Model, .. updates]);
                    break;
                case var question when ScoringQuestions.TryAnswer(process, question, input.Scorer):
                    break;
                case [(byte)'L']:
                    double[] losses = [.. input.Devices.Select(device => device.LastLoss ?? double.NaN)];
                    process.Send('V', Activity, MemoryMarshal.AsBytes<double>(losses));
                    break;
                default:
                    throw process.CreateFailure(Activity, "its answer to R must begin with N, U, S, D or L");
            }
        }
    }

    private double[] Call(string rule, RuleInput input) => reserved.Request(process =>
    {
        var request = new JsonObject
        {
            ["rule"] = rule,
            ["run"] = reserved.Run,
            ["task"] = task,
            ["episode"] = input.Episode,
            ["duration"] = input.DurationSeconds,
            ["seed"] = (uint)(input.Random.NextDouble() * uint.MaxValue),
            ["parameters"] = input.Model.Length,
            ["devices"] = new JsonArray([.. input.Devices.Select(Describe)]),
        };
        process.Send('R', Activity, Encoding.UTF8.GetBytes(request.ToJsonString()));
        return ReceiveResult(process, input);
    });
}
