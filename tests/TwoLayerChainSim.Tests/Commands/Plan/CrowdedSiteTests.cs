using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>The bound that rules out crowded sites, against full runs.</summary>
public class CrowdedSiteTests
{
    /// <summary>A longer deadline rules out less, so it suffices to test the time of the fastest run.</summary>
    [Theory]
    [InlineData("metro-5g", "published")]
    [InlineData("public-5g", "aggregate")]
    public void Sites_are_ruled_out_only_if_full_runs_are_late_with_any_shards(string environment, string crossChain)
    {
        var question = new Question()
            .With(Flag.Sites, "8").With(Flag.Devices, "256").With(Flag.Voters, "all").With(Flag.ModelSize, "100kB")
            .With(Flag.Environment, environment).With(new("two-layer.cross-chain", crossChain));
        var study = CreateStudy(question, deadlineSeconds: 1);
        double[][] secondsByShards = [.. study.Points.Select(point => TimeFirstRuns(study, point))];
        var fastest = secondsByShards.Min(seconds => seconds.Min());
        Assert.Equal(2, secondsByShards.Length);

        Assert.True(IsRuledOut(0.3 * fastest));
        Assert.False(IsRuledOut(fastest));

        bool IsRuledOut(double deadlineSeconds)
        {
            var changed = CreateStudy(question, deadlineSeconds);
            bool[] byShards = [.. changed.Candidates().Select(candidate => CrowdedSites.AreLate(changed, candidate))];
            return Assert.Single(byShards.Distinct());
        }
    }

    private static PlanStudy CreateStudy(Question question, double deadlineSeconds)
    {
        var deadline = FormattableString.Invariant($"{deadlineSeconds:0.######} s");
        question = question.With(new("plan.deadline", deadline));
        return new(QuestionResolver.Resolve(question, CommandTerms.Plan).Scenario!);
    }

    private static double[] TimeFirstRuns(PlanStudy study, PlannedRun point) =>
    [
        .. study.Runner.Simulate(study.Scenario, [point, point.WithReplication(1)], study.Measure)
            .Select(result => Assert.Single(result.Delays)),
    ];
}
