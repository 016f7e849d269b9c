using System.Diagnostics;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World.Devices;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The failure of a user's rule for devices.</summary>
internal sealed class RuleException(string message) : Exception(message);

/// <summary>The calls of a task's rules: their input, and the validation of their results.</summary>
internal static class RuleCalls
{
    /// <summary>The lowest frequency of an allocation. It exposes values in GHz.</summary>
    private const double MinHz = 1e3;

    /// <summary>The share by which a frequency may exceed the speed, as after rounding to 32-bit floats.</summary>
    private const double SpeedTolerance = 1e-6;

    /// <summary>Calls a rule that gives each device a number within a range.</summary>
    /// <param name="name">The rule's name in Python and in messages.</param>
    public static IEnumerable<(int Device, double Value)> CallForNumbers(
        string name, RuleInput input, Func<RuleInput, IReadOnlyList<double>> rule, double minimum, double maximum) =>
        input.Devices.Zip(CallForEach(name, input, rule), (device, value) => value >= minimum && value <= maximum
            ? (device.Number, value)
            : throw Fail(name, input.Episode, FormattableString.Invariant(
                $"it returned {value} for device {device.Id}; allowed: a number from {minimum} to {maximum}")));

    public static IEnumerable<(int Device, DeviceFrequencies)> CallForFrequencies(RuleInput input, IAllocationRule rule)
    {
        double? Validate(DeviceObservation device, string work, double? hz) => hz switch
        {
            null => null,
            >= MinHz when hz <= device.SpeedHz * (1 + SpeedTolerance) => Math.Min(hz.Value, device.SpeedHz),
            _ => throw Fail("allocate", input.Episode, string.Create(
                CultureInfo.InvariantCulture,
                $"it returned {hz:g7} Hz for the {work} of device {device.Id}; "
                + $"allowed: a frequency in Hz from {MinHz} to its speed, {device.SpeedHz:g7}")),
        };
        return input.Devices.Zip(CallForEach("allocate", input, rule.Allocate), (device, wanted) =>
            (device.Number, new DeviceFrequencies(
                Validate(device, "training", wanted.TrainingHz), Validate(device, "consensus", wanted.ConsensusHz))));
    }

    public static SelectedDevices CallForChoice(RuleInput input, ISelectionRule rule)
    {
        var choice = Call("select", input, rule.Choose);
        var numbers = input.Devices.ToDictionary(device => device.Id, device => device.Number);
        int FindNumber(int id) => numbers.TryGetValue(id, out var number)
            ? number
            : throw Fail("select", input.Episode, $"it chose device {id}, which is not among the ids that it got");
        if (choice.Trainers.CountBy(id => id).FirstOrDefault(id => id.Value > 1) is { Value: > 1, Key: var repeated })
        {
            // A mask of zeros and ones would otherwise select the devices 0 and 1 without notice.
            throw Fail("select", input.Episode, $"it chose device {repeated} twice; return each id once");
        }

        var trainers = choice.Trainers.Select(FindNumber).ToHashSet();
        var voters = choice.Voters?.Select(FindNumber).ToHashSet();
        int[] passedOver = [.. numbers.Values.Where(one => !trainers.Contains(one) && voters?.Contains(one) != true)];
        return new SelectedDevices(input.Episode, trainers, voters, passedOver);
    }

    public static RuleException Fail(string name, int episode, string problem) =>
        new($"the rule {name} in episode {episode}: {problem}");

    /// <summary>Describes some devices to a rule.</summary>
    /// <param name="number">The episode that the rule decides about.</param>
    /// <param name="work">The work that the rule sees; null for none.</param>
    /// <param name="model">The model that the rule sees; null for the one from which the work started.</param>
    /// <param name="terms">The terms that the rule sees; null for those of the observed episode.</param>
    public static RuleInput Observe(
        this Episode episode, string name, int number, IEnumerable<int> devices, EpisodeWork? work,
        Dictionary<int, bool> verdicts, GlobalModel? model = null, Participation? terms = null)
    {
        var (world, task, log) = (episode.World, episode.Task, episode.Log);
        RecordLosses(episode);
        var used = work?.Used.ToHashSet();
        terms ??= episode.Participation;

        // Secure aggregation hides single updates.
        var updates = work?.Updates.Where(one => episode.Groups is null && log.ArrivedAt.ContainsKey(one.Device))
            .ToDictionary(one => one.Device);
        var joules = task.Book.HasOwnRules ? episode.Energy.JoulesByDevice : null;
        DeviceObservation Describe(int device)
        {
            var record = task.Book[device];

            // The episode belongs to the former identity of a device that has just returned.
            var sender = record.FirstEpisode <= episode.Number ? device : -1;
            return new DeviceObservation
            {
                Id = record.Id,
                Number = device,
                Cell = world.CellOf(device),
                Samples = task.Learning.SamplesOf(device),
                SpeedHz = world.FrequencyHz(device),
                Reputation = record.Reputation,
                HasPassed = verdicts.TryGetValue(sender, out var hasPassed) ? hasPassed : null,
                IsUsed = used?.Contains(sender) ?? false,
                PeerScore = log.PeerScores.TryGetValue(sender, out var score) ? score : null,
                DelaySeconds =
                    log.ArrivedAt.TryGetValue(sender, out var at) ? (at - episode.StartedAt).TotalSeconds : null,
                Offer = terms.FindTerms(terms == episode.Participation ? sender : device)?.Quote?.Offer.InTokens ?? 0,
                Workload = task.Book.HasOwnRules ? terms.GetWorkload(device) : default,
                UploadSeconds = log.FindUploadSeconds(sender),
                ComputeJoules = joules is not null && joules.TryGetValue(sender, out var spent) ? spent : null,
                TimesPassed = record.TimesPassed,
                TimesRejected = record.TimesRejected,
                TotalPay = record.TotalPay.InTokens,
                Loss = record.LastLoss?.Value,
                Update = updates?.GetValueOrDefault(sender)?.Delta,
            };
        }

        DeviceObservation[] observed = [.. devices.Select(Describe).OrderBy(device => device.Id)];
        return new RuleInput(task.Book.Scorer!, () => world.Streams.Stream($"rule-{name}", observed[0].Number, number))
        {
            Episode = number,
            Devices = observed,
            Model = (model ?? log.Model ?? task.Learning.InitialModel).Parameters,
            DurationSeconds =
                log.Model is null || work is null ? null : (world.Simulator.Now - episode.StartedAt).TotalSeconds,
        };
    }

    /// <summary>Notes the loss of each device whose update has arrived. Only own rules record arrivals.</summary>
    private static void RecordLosses(Episode episode)
    {
        foreach (var device in episode.Log.ArrivedAt.Keys)
        {
            var record = episode.Task.Book[device];
            var isNew = record.LastLoss?.Episode != episode.Number && record.FirstEpisode <= episode.Number;
            if (isNew && episode.Task.Learning is RealLearning learning)
            {
                var received = episode.Copies.FindSubstitute(device) ?? episode.Log.Model!;

                // The untampered samples hide an attack.
                var honest = new Trainee(device) { Behaves = true };
                record.LastLoss = (episode.Number, new(() => learning.ScoreOn(honest, received.Parameters!).MeanLoss));
            }
        }
    }

    private static IReadOnlyList<T> CallForEach<T>(string name, RuleInput input, Func<RuleInput, IReadOnlyList<T>> rule)
    {
        var values = Call(name, input, rule);
        return values.Count == input.Devices.Count
            ? values
            : throw Fail(name, input.Episode, $"it returned {values.Count} numbers for {input.Devices.Count} devices; "
                + "return one for each, in their order");
    }

    private static T Call<T>(string name, RuleInput input, Func<RuleInput, T> rule)
    {
        try
        {
            return rule(input) ?? throw new InvalidOperationException("it returned null");
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            throw Fail(name, input.Episode, failure.Message + Locate(failure));
        }
    }

    /// <summary>Names the innermost line of the user's C# code that an exception passed; empty if none.</summary>
    private static string Locate(Exception failure) => new StackTrace(failure, fNeedFileInfo: true).GetFrames()
        .Where(frame => frame.GetFileName() is not null && frame.GetMethod()?.Module.Assembly.GetName().Name
            is not ("TwoLayerChainSim.Engine" or "TwoLayerChainSim.Model" or "TwoLayerChainSim.Studies"))
        .Select(frame => $" ({Path.GetFileName(frame.GetFileName())}, line {frame.GetFileLineNumber()})")
        .FirstOrDefault("");
}
