using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public sealed class FailureAnalysisTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(1, "two-layer")]
    [InlineData(2, "flchain")]
    [InlineData(3, "vanilla-plain")]
    public void The_screen_finds_the_failures_that_trying_every_one_finds(int seed, string design)
    {
        var analysis = Analyse(WriteRandomNetwork(seed, sites: 12, extraLinks: 5), devices: 48, design);
        var screen = analysis.CreateScreen()!;

        foreach (var all in new[] { screen.AllLinks, screen.AllSites })
        {
            var chosen = screen.Choose(all);
            var (found, worst) = (analysis.Rank(chosen)[0], analysis.Rank(all)[0]);

            Assert.True(chosen.Length < all.Count());
            Assert.False(worst.IsHarmless);
            Assert.Equal(worst.Stalls, found.Stalls);
            Assert.True(found.Stalls || found.Harm >= 0.97 * worst.Harm, $"{found} against {worst}");
        }
    }

    [Fact]
    public void A_temporary_outage_does_not_change_the_effects_of_lasting_failures()
    {
        IEnumerable<(string, double)> Rank(string faults)
        {
            var analysis = Analyse(WriteRandomNetwork(1, sites: 4, extraLinks: 1), devices: 8, "two-layer", faults);
            return analysis.Rank(analysis.CreateScreen()!.AllLinks).Select(one => (one.Failure.Name, one.Slowdown));
        }

        Assert.NotEmpty(Rank("[]"));
        Assert.Equal(Rank("[]"), Rank("[{kind: mec-down, count: 1, start: 20 s, stop: 60 s}]"));
    }

    private static FailureAnalysis Analyse(string network, int devices, string design, string faults = "[]")
    {
        var read = ScenarioReader.ReadText(
            $"plan: {{devices: {devices}, model-size: 3 MB, deadline: 1 h}}", "question.yaml",
            [new("backbone.file", network), new("scheme", design), new("faults", faults)]);
        var study = new PlanStudy(OperatorQuestion.Expand(read).Scenario!);
        var candidate = study.Candidates()[0];
        return new FailureAnalysis(study, candidate, new VariationRuns(study, new PlanBudget(1000), () => { }));
    }

    /// <summary>Writes a random tree with some further links, whose rates and delays differ widely.</summary>
    private string WriteRandomNetwork(int seed, int sites, int extraLinks)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("network");
        var ends = Enumerable.Range(1, sites - 1).Select(site => (random.NextInt(site), site)).ToHashSet();
        while (ends.Count < sites - 1 + extraLinks)
        {
            var site = 1 + random.NextInt(sites - 1);
            ends.Add((random.NextInt(site), site));
        }

        int[] rates = [50, 200, 1000, 1000];
        var rows = ends.Select(link =>
            $"S{link.Item1},S{link.Item2},{rates[random.NextInt(rates.Length)]},{1 + random.NextInt(10)}");
        var path = Path.Combine(_folder.FullName, $"links-{seed}.csv");
        File.WriteAllLines(path, ["from,to,rate (Mbit/s),delay (ms)", .. rows]);
        return path;
    }
}
