using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>
/// A variant of FLchain overrides one step of its round; the mean of updates travels as any update does.
/// </summary>
public class HierarchicalFlChainTests
{
    [Fact]
    public void A_variant_of_FLchain_needs_few_lines()
    {
        var path = Path.Combine(SourceTree.Root, "tests/TwoLayerChainSim.Tests/Model/Schemes/HierarchicalFlChain.cs");
        Assert.InRange(File.ReadLines(path).Count(), 10, 25);
    }

    [Fact]
    public void Cell_means_reduce_backbone_traffic_and_give_the_same_model()
    {
        string[] settings = [SchemeRuns.Training, "episodes=3"];
        var (all, means) = (SchemeRuns.Run("flchain", settings), Run(settings));

        Assert.All(means.Verdicts, verdict => Assert.Null(verdict.Problem));
        Assert.All(means.Reports, report => Assert.Equal(12, report.Counts.Aggregated));
        Assert.True(means.Last.Effort.BackboneBits < 0.7 * all.Last.Effort.BackboneBits);

        // Cells have equally many samples, so a mean of means is the mean, but for rounding.
        Assert.All(means.Model().Parameters!.Zip(all.Model().Parameters!), pair =>
            Assert.Equal(pair.First, pair.Second, 1e-4f));
    }

    [Theory]
    [InlineData("aggregation.check=reference")]
    [InlineData("aggregation.rule=median")]
    [InlineData("attacks.malfunctioning-mec-nodes=1", "attacks.malfunction=sign-reversal")]
    [InlineData("incentive=contract")]
    public void A_mean_is_validated_aggregated_corrupted_and_paid_for_like_an_update(params string[] settings)
    {
        var run = Run([SchemeRuns.Training, .. settings]);

        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
        Assert.All(run.Reports, report =>
            Assert.Equal(report.Counts.Selected, report.Counts.Aggregated + report.Counts.Rejected));
    }

    [Fact]
    public void A_variant_can_select_the_training_devices()
    {
        var run = Run((world, task) => new EveryOther(world, task), []);

        Assert.All(run.Reports, report => Assert.Equal((6, 6), (report.Counts.Selected, report.Counts.Aggregated)));
    }

    private static FinishedRun Run(params string[] settings) =>
        Run((world, task) => HierarchicalFlChain.Entry.Create(new(world, [task], new())).Single(), settings);

    private static FinishedRun Run(Func<SimulatedWorld, FederatedTask, IScheme> create, string[] settings)
    {
        var host = SchemeRuns.Create("flchain", settings);
        var task = host.Tasks[0].Task;
        return SchemeRuns.Execute(new(host.World, [(task, create(host.World, task))], host.Episodes));
    }

    private sealed class EveryOther(SimulatedWorld world, FederatedTask task) : FlChainScheme(world, task, "pbft")
    {
        protected override IReadOnlyList<int> SelectDevices(Episode episode) =>
            [.. base.SelectDevices(episode).Where(device => device % 2 == 0)];
    }
}
