using MathNet.Numerics.Distributions;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public class DeadlineMarginTests
{
    private static readonly PlanTarget[] Targets = [PlanTarget.Parse("delay p95 <= 30 s", timeUnitSeconds: 1)!];

    [Theory]
    [InlineData(true, 1.5, 1.4, 1.6, 1.5, 1.7)]
    [InlineData(false, 1.5, 1.4, 1.6, 1.5)]
    [InlineData(false, 16.0, 16.0, 16.0, 16.0, 16.0)]
    [InlineData(false, 3.0, 14.0, 5.0, 9.0, 4.0)]
    public void Only_enough_steady_runs_far_below_the_deadline_confirm_it(bool isWide, params double[] seconds) =>
        Assert.Equal(isWide, IsWide(seconds));

    [Fact]
    public void Log_normal_delays_at_the_limit_pass_in_at_most_one_of_a_hundred_plans()
    {
        var random = new RandomStreams(1, 0).Stream("delays");
        double Draw() => 30 * Math.Exp(Normal.InvCDF(0, 1, random.NextDouble()) - Normal.InvCDF(0, 1, 0.95));

        var passes = Enumerable.Range(0, 20_000).Count(_ => IsWide([Draw(), Draw(), Draw(), Draw(), Draw()]));

        Assert.InRange(passes, 150, 250);
    }

    [Theory]
    [InlineData(true, 3000, "")]
    [InlineData(false, 20, "")]
    [InlineData(false, 3000, "attacks: {malicious-fraction: 0.1}")]
    [InlineData(false, 3000, "faults: [{kind: mec-down, count: 1}]")]
    public void Faults_and_cheap_runs_keep_the_trial(bool applies, int devices, string keys)
    {
        var read = ScenarioReader.ReadText(
            $"plan: {{devices: {devices}, sites: 4, deadline: 1 h}}\n{keys}", "q.yaml");
        var study = new PlanStudy(OperatorQuestion.Expand(read).Scenario!);

        Assert.Equal(applies, DeadlineMargin.AppliesTo(study, study.Candidates()[0]));
    }

    private static bool IsWide(double[] seconds) =>
        DeadlineMargin.IsWide(Targets, seconds.Select(delay => new PlanSample([delay], 1 / delay, double.NaN)));
}
