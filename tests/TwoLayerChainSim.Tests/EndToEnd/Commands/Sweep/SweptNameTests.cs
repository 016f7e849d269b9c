using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Sweeps over sites whose names are in other scripts, or differ only in punctuation.</summary>
[Trait("Category", "EndToEnd")]
public class SweptNameTests : ResultScratch
{
    private const string Scenario = """
        name: s
        scheme: flchain
        episodes: 1
        replications: 1
        network: { mec-nodes: 4, devices-per-mec: 1 }
        backbone: { round-trips: r.csv }
        flchain: { consensus: raft }
        attacks: { malicious-fraction: 0, malfunctioning-mec-nodes: 0 }
        learning: { mode: timing-only }
        """;

    [Theory]
    [InlineData("北京,上海,Москва,दिल्ली", "北京,上海,Москва,दिल्ली")]
    [InlineData("São Paulo,a b,a/b,a.b", "São-Paulo,a-b,a-b-2,a-b-3")]
    public void Each_site_has_its_own_label_and_curve(string sites, string labels)
    {
        var names = sites.Split(',');
        var pairs =
            from first in Enumerable.Range(0, names.Length)
            from second in Enumerable.Range(0, first)
            select $"{names[first]},{names[second]},{10 * (first + second)}";
        File.WriteAllLines($"{Scratch}/r.csv", pairs.Prepend("from,to,rtt"));
        File.WriteAllText($"{Scratch}/s.yaml", Scenario);

        var result = InProcessCli.RunReal(
            "sweep", $"{Scratch}/s.yaml", "--axis", "network.devices-per-mec=1,2", "--axis",
            $"consensus.leader={sites}", "--output", $"{Scratch}/out");

        Assert.True(result.ExitCode == 0, result.Error);
        var rows = ResultFolderCheck.Rows($"{Scratch}/out/summary.csv");
        Assert.Equal(labels.Split(',').Order(), rows.Select(row => row["consensus.leader"]).Distinct().Order());
        var columns = File.ReadLines($"{Scratch}/out/figures/delay-by-devices-per-mec.csv").First().Split(',');
        Assert.Equal(4, columns.Distinct().Count(column => column.EndsWith("_delay_s", StringComparison.Ordinal)));
    }
}
