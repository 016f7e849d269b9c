using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>The loads of links and sites, and the metric storage, against counts by hand.</summary>
public class NetworkLoadTests
{
    // The small world has 3 sites of 4 devices. Its model has 7,850 parameters.
    private const double Model = 7_850 * 4;
    private const double Signature = 64;
    private const double Update = Model + Signature;
    private const double Header = 25_000;
    private const double Digest = 32;
    private const string SuccessiveOutages =
        "faults=[{kind: mec-down, nodes: [0], from-episode: 2, to-episode: 3}, "
        + "{kind: mec-down, nodes: [1], from-episode: 5, to-episode: 6}, "
        + "{kind: mec-down, nodes: [2], from-episode: 8, to-episode: 9}, "
        + "{kind: mec-down, nodes: [3], from-episode: 11, to-episode: 12}]";

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void In_a_mesh_the_links_and_sites_carry_the_backbone_bytes(string scheme)
    {
        var run = SchemeRuns.Run(scheme, "network.mec-nodes=4", "consensus.processing=0 t");

        var loads = run.Run.NetworkLoad.Measure();
        var bytes = run.Reports.Average(report => report.Effort.BackboneBits / 8.0);
        Assert.Equal(bytes, loads.Links.Sum(link => link.Bytes), tolerance: 1e-6);
        Assert.Equal(bytes, loads.Sites.Sum(site => site.SentBytes), tolerance: 1e-6);
        Assert.Equal(bytes, loads.Sites.Sum(site => site.ReceivedBytes), tolerance: 1e-6);
    }

    [Theory]
    [InlineData("true", "digests", 12 * Digest)]
    [InlineData("true", "updates", 0)]
    [InlineData("false", "digests", 0)]
    public void A_site_of_FLchain_keeps_the_block_all_updates_and_the_model(
        string broadcasts, string content, double digestBytes)
    {
        var run = SchemeRuns.Run("flchain", $"consensus.early-broadcast={broadcasts}", $"gmuc.block-content={content}");

        var block = Header + digestBytes + CountCertificateBytes(run, "flchain");
        Assert.Equal(block + (12 * Update) + Model, Metrics.Storage.Of(run.Last));
    }

    [Theory]
    [InlineData("digests", 12 * Digest)]
    [InlineData("updates", 0)]
    public void A_site_of_two_layer_keeps_both_blocks_and_each_update_once(string content, double digestBytes)
    {
        var run = SchemeRuns.Run(
            "two-layer", "two-layer.cross-chain=updates", "consensus.early-broadcast=true",
            $"gmuc.block-content={content}");

        var localBlock = Header + (4 * Digest) + CountCertificateBytes(run, "lmuc");
        var opinions = 12 * Digest;
        var globalBlock = Header + digestBytes + opinions + CountCertificateBytes(run, "gmuc");
        Assert.Equal(localBlock + globalBlock + (12 * Update) + Model, Metrics.Storage.Of(run.Last));
    }

    [Fact]
    public void If_cells_send_means_a_site_keeps_its_own_updates_and_the_mean_of_each_cell()
    {
        var run = SchemeRuns.Run("two-layer", "consensus.early-broadcast=true");

        var localBlock = Header + ((4 + 1) * Digest) + CountCertificateBytes(run, "lmuc");
        var globalBlock = Header + ((3 + 12) * Digest) + CountCertificateBytes(run, "gmuc");
        Assert.Equal(localBlock + globalBlock + ((4 + 3) * Update) + Model, Metrics.Storage.Of(run.Last));
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Only_a_design_with_a_ledger_has_storage(string scheme)
    {
        var run = SchemeRuns.Run(scheme);

        var storage = Metrics.Storage.Of(run.Last);
        Assert.Equal(run.Verdicts.Count > 0, storage is not null);
        Assert.InRange(storage ?? Model, Model, (14 * Update) + (8 * Header));
    }

    [Theory]
    [InlineData("two-layer", "0 1 2 3|4 5 6 7")]
    [InlineData("flchain", "0 1 2 3 4 5 6 7")]
    public void The_shards_are_the_committees_that_voted(string scheme, string expected)
    {
        var loads = SchemeRuns.Run(scheme, "network.mec-nodes=8", "gmuc.shards=2").Run.NetworkLoad.Measure();

        Assert.Equal(expected, string.Join('|', loads.Shards.Select(sites => string.Join(' ', sites))));
    }

    [Fact]
    public void A_site_keeps_the_ledgers_of_all_its_tasks()
    {
        var run = SchemeRuns.Run("flchain", "network.mec-nodes=8", "gmuc.shards=2");

        Assert.Equal(2 * Metrics.Storage.Of(run.Last)!.Value, run.Run.NetworkLoad.FullestSiteBytes);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    public void The_loads_of_tasks_on_shared_sites_do_not_depend_on_the_number_of_episodes(int tasks)
    {
        double[] Measure(int episodes)
        {
            var run = SchemeRuns.Run(
                "two-layer", "network.mec-nodes=4", $"load.tasks={tasks}", "load.task-cells=0", $"episodes={episodes}");
            var meter = run.Run.NetworkLoad;
            return [meter.FullestSiteBytes, meter.Measure().Links.Sum(link => link.Bytes)];
        }

        Assert.All(Measure(3).Zip(Measure(60)), pair => Assert.Equal(1, pair.First / pair.Second, tolerance: 0.07));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("blockfl-pow")]
    public void A_site_that_is_down_stores_nothing(string scheme)
    {
        var run = SchemeRuns.Run(scheme, "network.mec-nodes=4", "faults=[{kind: mec-down, nodes: [3]}]");

        var sites = run.Run.NetworkLoad.Measure().Sites;
        Assert.Equal([true, true, true, false], sites.Select(site => site.StorageBytes > 0));
    }

    [Theory]
    [InlineData("two-layer", "collection.drop-out=0.5")]
    [InlineData("two-layer", SuccessiveOutages)]
    [InlineData("flchain", SuccessiveOutages)]
    [InlineData("blockfl-pow", SuccessiveOutages)]
    public void The_episodes_add_up_to_the_storage_of_the_fullest_site(string scheme, string absences)
    {
        var run = SchemeRuns.Run(scheme, "network.mec-nodes=4", "episodes=12", absences);

        var fullest = run.Run.NetworkLoad.Measure().Sites.Max(site => site.StorageBytes)!.Value;
        Assert.Equal(fullest, run.Reports.Average(Metrics.Storage.Of)!.Value, tolerance: 1e-6);
    }

    [Fact]
    public void A_large_mesh_lists_only_its_busiest_links()
    {
        var loads = SchemeRuns.Run("flchain", "network.mec-nodes=20").Run.NetworkLoad.Measure();

        Assert.True(loads.OmitsLinks);
        Assert.Equal(NetworkLoads.MaxMeshLinks, loads.Links.Count);
    }

    [Fact]
    public void The_mean_leaves_out_runs_with_other_sites_and_counts_an_unused_link_as_idle()
    {
        static NetworkLoads Create(int node, params LinkLoad[] links) =>
            new([new SiteLoad(0, node, 1, 0, 0, null, null)], links, [[0]], OmitsLinks: false);

        var mean = NetworkLoads.Average(
            [null, Create(0, new LinkLoad(7, 10, 2, 0.5)), Create(1, new LinkLoad(7, 99, 99, 1)), Create(0)])!;

        Assert.Equal(2, mean.Runs);
        Assert.Equal([new LinkLoad(7, 5, 1, 0.25)], mean.Links);
    }

    private static double CountCertificateBytes(FinishedRun run, string chainName) =>
        Signature * run.Run.Tasks[0].Scheme.Chains
            .Where(chain => chain.Chain.Name.StartsWith(chainName, StringComparison.Ordinal))
            .Max(chain => chain.Chain.Head!.Certificate!.Signers.Length);
}
