using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A few validators keep the chain of many sites.</summary>
public class ValidatorTests
{
    private const string Four = "gmuc.validators=4";
    private const string ByArea = "load.tasks=1 load.task-cells=0 gmuc.chains=area gmuc.shards=2";
    private const string Cooperating = "gmuc.shards=2 gmuc.strategy=cooperation gmuc.exchange-interval=1";
    private const string OtherSites = "1, 2, 4, 5, 7, 8, 10, 11";

    private static readonly string[] Sites =
    [
        "network.mec-nodes=12", "network.devices-per-mec=2", "two-layer.quality-check=none",
        "learning.train-samples=4000",
    ];

    private static readonly string[] Designs = ["two-layer", "flchain", "flchain-edge"];

    public static TheoryData<string> Schemes => [.. Designs];

    public static TheoryData<string, string> Layouts
    {
        get
        {
            string[] layouts =
            [
                "seed=1", ByArea, Cooperating, "gmuc.shards=2", "load.tasks=3 load.task-cells=5",
                "load.tasks=2 load.task-cells=2 gmuc.members=7",
                "load.tasks=3 load.task-cells=7 gmuc.chains=area gmuc.shards=2",
            ];
            var data = new TheoryData<string, string>();
            Array.ForEach(Designs, design => Array.ForEach(layouts, layout => data.Add(design, layout)));
            return data;
        }
    }

    [Theory]
    [InlineData(6, 4, 250_000, 22_139_528)]
    [InlineData(6, 6, 250_000, 30_158_600)]
    [InlineData(100, 4, 1_663_370, 3_276_052_824)]
    [InlineData(100, 7, 1_663_370, 5_232_246_600)]
    [InlineData(100, 16, 1_663_370, 11_100_933_912)]
    [InlineData(100, 100, 1_663_370, 65_883_015_000)]
    public void The_bytes_between_sites_are_those_of_the_definition(int sites, int count, int parameters, long bytes)
    {
        var (_, episodes) = Run(
            "flchain-edge", "environment=metro-5g", "movement.churn=0", $"network.mec-nodes={sites}",
            $"gmuc.validators={count}", $"learning.parameters={parameters}", "episodes=1");

        Assert.Equal(bytes, episodes[0].Traffic.BackboneBits / 8);
    }

    [Theory]
    [MemberData(nameof(Layouts))]
    public void The_settings_name_the_validators_that_sign(string scheme, string layout)
    {
        var (run, _) = Run(scheme, [Four, .. layout.Split(' ')]);

        var chains = run.Tasks.SelectMany(task => task.Scheme.Chains).Where(chain => chain.MecNodes is not null);
        Assert.Equal(
            ShardLayout.ListFewValidators(run.World.Options).Select(sites => Join(sites)).Order(),
            chains.Select(chain => Join(chain.MecNodes!)).Distinct().Order());
        Assert.All(chains, chain => Assert.All(chain.Chain.Blocks, block =>
        {
            Assert.InRange(block.Certificate!.Signers.Length, 3, 4);
            Assert.Subset(chain.MecNodes!.ToHashSet(), block.Certificate.Signers.ToHashSet());
        }));
    }

    [Theory]
    [MemberData(nameof(Layouts))]
    public void The_validators_do_not_change_the_model(string scheme, string layout)
    {
        double[] Train(string validators) =>
        [
            .. SchemeRuns.Run(scheme, [.. Sites, SchemeRuns.Training, validators, .. layout.Split(' ')]).Reports
                .OrderBy(report => (report.Task, report.Episode)).Select(report => report.Loss!.Value),
        ];

        Assert.Equal(Train("gmuc.validators=all"), Train(Four), (all, few) => Math.Abs(all - few) < 1e-6);
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void As_many_validators_as_sites_change_nothing(string scheme)
    {
        string[] attack = ["attacks.malicious-mec-nodes=2", "attacks.placement=spread", TakeDown("5")];
        (long, long, long)[] Measure(string validators) =>
        [
            .. Run(scheme, [validators, .. attack]).Episodes.Select(
                one => (one.StartedAt.Nanoseconds, one.Traffic.BackboneBits, one.Traffic.Storage.FullestBits)),
        ];

        Assert.Equal(Measure("gmuc.validators=all"), Measure("gmuc.validators=12"));
        Assert.Equal(Measure("gmuc.validators=all"), Measure("gmuc.validators=99"));
        Assert.NotEqual(Measure("gmuc.validators=all"), Measure("gmuc.validators=11"));
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Two_crashed_validators_stop_the_chain_and_other_sites_never_do(string scheme)
    {
        bool Decides(string down) => Run(scheme, Four, TakeDown(down)).Run.Tasks[0].Scheme.Model.Version == 2;

        Assert.All(["0", "3", "6", "9", OtherSites, $"3, {OtherSites}"], down => Assert.True(Decides(down)));
        Assert.All(["0, 3", "3, 9", "6, 9"], down => Assert.False(Decides(down)));
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void One_validator_may_lie_two_stop_the_chain_and_three_capture_it(string scheme)
    {
        string Attack(int sites, string placement)
        {
            var (run, episodes) = Run(
                scheme, Four, "episodes=4", $"attacks.malicious-mec-nodes={sites}", $"attacks.placement={placement}");
            var hasStalled = run.Tasks[0].Scheme.Chains[^1].Audit.IsStalled;

            // A site that averages forges its own mean, which is counted too.
            var forgedMeans = scheme == "flchain-edge" ? sites : 0;
            return episodes.Any(one => one.Counts.Captured > forgedMeans) ? "captured"
                : hasStalled ? "stopped"
                : "held";
        }

        Assert.Equal(["held", "stopped", "captured"], new[] { 1, 2, 3 }.Select(sites => Attack(sites, "together")));
        Assert.Equal(["held", "held", "stopped"], new[] { 8, 9, 10 }.Select(sites => Attack(sites, "spread")));
    }

    [Theory]
    [InlineData("7", 6, 9)]
    [InlineData("10", 9, 0)]
    public void A_site_gets_the_model_from_the_validator_before_it_or_else_from_the_next(
        string site, int own, int next)
    {
        // Only this site has to be served, and only the set-up's leader, site 3, proposes a whole model.
        var others = string.Join(", ", OtherSites.Split(", ").Except([site]));
        int FindSender(string down)
        {
            var world = Run("flchain-edge", Four, "episodes=1", "learning.parameters=1000000", TakeDown(down))
                .Run.World;
            return new[] { 0, 6, 9 }.MaxBy(validator => world.Backbone.Traffic.GetSentBits(validator));
        }

        Assert.Equal(own, FindSender(others));
        Assert.Equal(next, FindSender($"{others}, {own}"));
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void The_sites_of_a_corrupting_validator_ask_the_next_one(string scheme)
    {
        string[] corrupting =
            ["attacks.malicious-mec-nodes=1", "attacks.mec-attack=corrupt", "attacks.placement=together"];
        long CountCopies(params string[] settings) => Run(scheme, [Four, .. settings]).Episodes
            .Select(episode => episode.Traffic.CrossingBits / episode.ModelBits).First();

        Assert.Equal(8, CountCopies());
        Assert.Equal(8 + 2, CountCopies(corrupting));
    }

    [Fact]
    public void Only_validators_keep_the_global_ledger()
    {
        IReadOnlyDictionary<int, long> Store(string scheme, string validators) =>
            Run(scheme, validators).Episodes[0].Traffic.Storage.BitsBySite;

        Assert.Equal([0, 3, 6, 9], Store("flchain", Four).Keys.Order());

        // Any other site of two-layer keeps only its local block, with two updates and their mean.
        var (few, updateBits) = (Store("two-layer", Four), Run("two-layer").Episodes[0].UpdateBits);
        Assert.InRange(few[1], 3 * updateBits, 4 * updateBits);
        Assert.InRange((double)few[0] / Store("two-layer", "gmuc.validators=all")[0], 0.98, 1);
    }

    [Theory]
    [InlineData(3, 2)]
    [InlineData(4, 0)]
    public void Only_a_validator_fetches_blocks_on_its_return(int site, int blocks)
    {
        var fault = $"faults=[{{kind: mec-down, nodes: [{site}], from-episode: 2, to-episode: 3}}]";

        var fetched = Run("flchain", Four, "episodes=6", fault).Run.World.Outages.CatchUp.Longest!;

        Assert.Equal((blocks, 1), (fetched.Blocks, fetched.Models));
    }

    [Fact]
    public void A_leader_that_alone_has_the_updates_can_omit_every_site_without_a_vote()
    {
        var (_, episodes) = Run(
            "flchain", Four, "attacks.malicious-mec-nodes=1", "attacks.mec-attack=omit", "episodes=4",
            "attacks.placement=together", "consensus.early-broadcast=false");

        // The liar rejects its own honest devices, and needs the votes of two other validators.
        Assert.Equal([22, 22, 22, 4], episodes.Select(episode => episode.Work.Used.Count));
    }

    private static string Join(IEnumerable<int> sites) => string.Join(' ', sites.Order());

    private static string TakeDown(string sites) => $"faults=[{{kind: mec-down, nodes: [{sites}]}}]";

    private static (SchemeRun Run, List<Episode> Episodes) Run(string scheme, params string[] settings)
    {
        var run = SchemeRuns.Create(scheme, [.. Sites, .. settings]);
        var episodes = new List<Episode>();
        run.EpisodeStarted += episodes.Add;
        run.Execute(CancellationToken.None);
        return (run, episodes);
    }
}
