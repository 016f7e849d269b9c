using System.Text.Json;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Tests.Model.Incentives.Coupling;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A user's rule for the frequencies of devices.</summary>
public class AllocationTests
{
    private static readonly JsonElement Reference = ReferenceData.Load("allocation.json");

    [Fact]
    public void Time_and_energy_are_those_of_the_solver_of_FEDL()
    {
        const string Five = "vanilla-plain network.mec-nodes=1 network.devices-per-mec=5 learning.parameters=9000000 "
            + "devices.cpu-min=2_GHz devices.cpu-max=2_GHz";
        var cycles = Reference.At("fedl_setup", "cycles");
        var work = new GivenTerms(job =>
            new DeviceTerms(job.Device) { TrainingShare = cycles[job.Device].GetDouble() / job.TrainingCycles });

        Assert.All(ListRows("fedl", count: 10), row =>
        {
            var rule = new Rule(device => new(row.At("frequencies_hz")[device.Id].GetDouble()));
            var episode = DeviceRuleTests.Run(Five, new() { Allocation = rule }, work).Episodes[0];
            Assert.Equal(row.Number("training_s"), episode.Clock.Parts().Train.TotalSeconds, 1e-5);
            Assert.Equal(row.Number("energy_j"), episode.Energy.JoulesByDevice!.Values.Sum(), 1e-6);
        });
    }

    [Fact]
    public void Time_and_energy_follow_the_power_profile_of_the_phone()
    {
        static Episode RunAt(double share) => Run(
            "vanilla-plain learning.parameters=9000000 devices.power=measured devices.energy-coefficient=0",
            new(device => new(share * device.SpeedHz)))[0];
        var full = RunAt(1);

        Assert.All(ListRows("pixel", count: 4), row =>
        {
            var slow = RunAt(row.Number("speed_share"));
            var timeRatio = slow.Clock.Parts().Train.TotalSeconds / full.Clock.Parts().Train.TotalSeconds;
            Assert.Equal(row.Number("time_ratio"), timeRatio, 1e-3);
            Assert.Equal(row.Number("energy_ratio"), slow.Energy.DeviceJoules / full.Energy.DeviceJoules, 1e-3);
        });
    }

    [Theory]
    [MemberData(nameof(DeviceRuleTests.Designs), MemberType = typeof(DeviceRuleTests))]
    public void The_rule_acts_once_per_episode_and_sees_the_last_one(string design)
    {
        var rule = new Rule(device => device.Id == 1 ? new(2e8, 3e8) : default);

        var episodes = Run(design, rule);

        Assert.Equal([1, 2], rule.Inputs.Select(input => input.Episode));
        var (first, second, terms) = (rule.Inputs[0].Devices[1], rule.Inputs[1].Devices[1], episodes[1].Participation);
        Assert.Equal((2e8, 3e8), (terms.TrainingHz(1), terms.ConsensusHz(1)));
        Assert.Equal(new DeviceTerms(0), terms.FindTerms(0));
        Assert.Equal((null, null, null), (first.UploadSeconds, first.ComputeJoules, rule.Inputs[0].DurationSeconds));
        Assert.Equal((true, second.SpeedHz), (second.IsUsed, second.FrequencyHz));
        Assert.Equal(episodes[0].Energy.JoulesByDevice![1], second.ComputeJoules);
        var afterTraining = second.DelaySeconds!.Value - (second.TrainingCycles / 2e8);
        Assert.InRange(second.UploadSeconds!.Value, 1e-6, afterTraining + 1e-6);
    }

    [Fact]
    public void The_offer_and_deadline_of_a_contract_stay_and_the_cost_follows()
    {
        static Episode RunAt(double share) =>
            Run("flchain incentive=contract", new(device => new(share * device.FrequencyHz)))[0];
        var (agreed, slower) = (RunAt(1), new DeviceOutcomes(RunAt(0.9)));

        var quote = agreed.Participation.FindTerms(0)!.Quote!;
        var saving = slower.GetUtility(0)!.Value - new DeviceOutcomes(agreed).GetUtility(0)!.Value;
        Assert.Equal(quote.Offer.InTokens, slower.GetPayment(0));
        Assert.Equal(0.19, saving / quote.Costs!.Value.Training, 1e-9);
        Assert.Equal("late", new DeviceOutcomes(RunAt(0.01)).DescribeUpdate(0));
    }

    [Fact]
    public void Mining_at_half_the_frequency_takes_an_eighth_of_the_power()
    {
        static double Measure(double hz)
        {
            var energy = Run("blade-fl", new(_ => new(trainingHz: null, hz)))[0].Energy;
            return energy.DeviceJoules - energy.JoulesByDevice!.Values.Sum();
        }

        Assert.Equal(8, Measure(4e8) / Measure(2e8), 1e-3);
    }

    [Fact]
    public void Secure_aggregation_hides_the_updates_from_the_rule()
    {
        var rule = new Rule(_ => default);

        Run($"vanilla-plain privacy.group=4 {SchemeRuns.Training}", rule);

        Assert.All(rule.Inputs[1].Devices, device => Assert.True(device is { IsUsed: true, Update.IsEmpty: true }));
    }

    [Theory]
    [InlineData(1.5, null, "1.5 Hz for the training of device 0; allowed: a frequency in Hz from 1000 to its speed")]
    [InlineData(double.NaN, null, "NaN Hz for the training of device 0")]
    [InlineData(1e8, 1e11, "1e+11 Hz for the consensus of device 0")]
    public void A_frequency_out_of_range_names_the_device(double training, double? consensus, string expected)
    {
        var failure = Assert.ThrowsAny<Exception>(() => Run("flchain", new(_ => new(training, consensus))));

        Assert.Contains($"allocate in episode 1: it returned {expected}", failure.ToString());
    }

    private static JsonElement[] ListRows(string source, int count)
    {
        var rows = Reference.At("rows").EnumerateArray().Where(row => row.At("source").GetString() == source).ToArray();
        Assert.Equal(count, rows.Length);
        return rows;
    }

    private static List<Episode> Run(string design, Rule rule) =>
        DeviceRuleTests.Run(design, new() { Allocation = rule }).Episodes;

    private sealed class Rule(Func<DeviceObservation, DeviceFrequencies> allocate) : IAllocationRule
    {
        public List<RuleInput> Inputs { get; } = [];

        public IReadOnlyList<DeviceFrequencies> Allocate(RuleInput input)
        {
            Inputs.Add(input);
            return [.. input.Devices.Select(allocate)];
        }
    }
}
