using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Planning;

namespace TwoLayerChainSim.Tests.Experiments.Studies;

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
    public void Scratch()
    {
        var lines = new List<string>();
        var cases = new List<(string Name, string Path, int Devices, string Design, int Shards)>();
        foreach (var design in new[] { "two-layer", "flchain", "vanilla-plain" })
        {
            cases.Add(("rediris", "/work/shared/topologies/Rediris.graphml", 400, design, 1));
        }

        cases.Add(("rediris", "/work/shared/topologies/Rediris.graphml", 400, "two-layer", 3));
        for (var seed = 1; seed <= 6; seed++)
        {
            cases.Add(($"random{seed}", WriteRandomNetwork(seed, 20, 6 + (2 * seed)), 100, seed % 2 == 0 ? "flchain" : "two-layer", seed == 5 ? 2 : 1));
        }

        foreach (var one in cases)
        {
            var analysis = Analyse(one.Path, one.Devices, one.Design, one.Shards);
            var screen = analysis.CreateScreen()!;
            foreach (var all in new[] { screen.AllLinks, screen.AllSites })
            {
                var chosen = screen.Choose(all);
                var ranked = analysis.Rank(all);
                var (found, worst) = (analysis.Rank(chosen)[0], ranked[0]);
                lines.Add($"{one.Name} {one.Design} {one.Shards}: {chosen.Length}/{all.Count()} found {found.Failure.Name} {found.Stalls} {found.Harm:0.000}; all " + string.Join(" | ", ranked.Take(3).Select(w => $"{w.Failure.Name} {w.Stalls} {w.Harm:0.000} {w.DevicesCutOff}")));
                File.WriteAllLines("/tmp/w/brute.txt", lines);
            }
        }
    }

    private static FailureAnalysis Analyse(string network, int devices, string design, int shards = 1)
    {
        var read = ScenarioReader.ReadText(
            $"plan: {{devices: {devices}, model-size: 3 MB, deadline: 1 h}}", "question.yaml",
            [new("backbone.file", network), new("scheme", design)]);
        var study = new PlanStudy(OperatorQuestion.Expand(read).Scenario!);
        var candidate = study.Candidates().First(one => one.Shards == shards);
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
