using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Stragglers in every scheme in which devices train: who misses learning.deadline is left out.</summary>
public class DeadlineTests
{
    public static TheoryData<string> Schemes => [.. SchemeRuns.AllSchemes.Where(scheme => scheme != "crowdsensing")];

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Who_needs_longer_gives_up_and_holds_up_nobody(string scheme)
    {
        var run = SchemeRuns.Run(scheme, "learning.deadline=1 ms", "episodes=1");
        var learning = run.Run.Tasks[0].Task.Learning;
        var cycles = learning.OperationsPerSample * learning.SamplesOf(0);
        var late = Enumerable.Range(0, 12).Count(device => cycles / run.Run.World.FrequencyHz(device) > 1e-3);

        Assert.InRange(late, 1, 11);
        Assert.Equal((12 - late, late), (run.First.Counts.Aggregated, run.First.Incentive.Late));
        Assert.Equal(SimDuration.FromSeconds(1e-3), run.First.Delay.Train);
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }
}
