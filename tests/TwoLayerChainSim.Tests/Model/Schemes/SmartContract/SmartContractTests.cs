using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.SmartContract;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Model.Schemes.SmartContract;

/// <summary>Tests of the phases, blocks, gas and votes of the scheme smart-contract. It has 12 devices here.</summary>
public class SmartContractTests
{
    private const long StartGas = 53_740, SubmitGas = 76_200, AggregateGas = 54_100, EndGas = 53_164;

    /// <summary>Settings with which only blocks and polls take time.</summary>
    private static readonly string[] Instant =
    [
        "network.wired-rate=10000 Gbit/s", "backbone.rate=10000 Gbit/s", "backbone.delay-mean=0 s",
        "backbone.delay-deviation=0 s", "smart-contract.store-request=0 s", "smart-contract.store-rate=10000 Gbit/s",
        "smart-contract.poll=10 ms", "smart-contract.block-lead=0 s", "consensus.confirmations=0", "episodes=3",
    ];

    [Fact]
    public void Gas_follows_the_prices_of_Ethereum()
    {
        Assert.Equal(StartGas, ContractCall.Start.Gas);
        Assert.Equal(EndGas, ContractCall.End.Gas);
        Assert.Equal(SubmitGas, ContractCall.CreateSubmit(ContractPayload.Hash, 8 * 16_000).Gas);
        Assert.Equal(AggregateGas, ContractCall.CreateAggregate(ContractPayload.Hash, 8 * 16_000).Gas);
        Assert.Equal(21_000 + (4 * 460) + 221_000 + 10_000, ContractCall.CreateScore(10).Gas);

        // Large calldata pays the floor of 10 gas per token. Storage pays for 501 words, as the last is partly used.
        Assert.Equal(21_000 + (10 * 64_250), ContractCall.CreateSubmit(ContractPayload.Calldata, 8 * 16_000).Gas);
        Assert.Equal(
            31_000 + (4 * 64_254) + (22_100 * 503), ContractCall.CreateSubmit(ContractPayload.Storage, 8 * 16_001).Gas);
    }

    [Theory]
    [InlineData("0", 12, 0, 0)]
    [InlineData("3", 9, 3, 9)]
    [InlineData("all", 12, 12, 12)]
    public void An_episode_pays_for_every_call(string scorers, int submits, int scores, int scored)
    {
        var run = Run($"smart-contract.scorers={scorers}");
        var expected = StartGas + (submits * SubmitGas) + (scores * ContractCall.CreateScore(scored).Gas)
            + (3 * AggregateGas) + EndGas;
        Assert.All(run.Reports, report => Assert.Equal(expected, GetUsage(report).Gas));
        Assert.All(run.Reports, report => Assert.Equal(12, report.Counts.Selected));
        Assert.Equal(scores == 0 ? 12 : (int)Math.Ceiling(0.6 * submits), run.Last.Counts.Aggregated);
        Assert.Null(Assert.Single(run.Verdicts).Problem);
    }

    [Theory]
    [InlineData("smart-contract.scorers=0", 4, 4)]
    [InlineData("smart-contract.scorers=3", 5, 5)]
    [InlineData("consensus.confirmations=2", 12, 4)]
    [InlineData("smart-contract.block-lead=1 s", 8, 4)]
    [InlineData("smart-contract.block-period=3 s", 12, 4)]
    [InlineData("smart-contract.gas-limit=230000", 7, 7)] // Three submissions fit into a block.
    public void Each_phase_takes_its_blocks(string setting, double seconds, int blocks)
    {
        var report = Run([.. Instant, setting]).Last;
        Assert.Equal(seconds, report.Delay.Total.TotalSeconds, tolerance: 1e-6);
        Assert.Equal(blocks, GetUsage(report).Blocks);
    }

    [Fact]
    public void The_latency_of_a_transaction_leaves_out_its_confirmations()
    {
        var report = Run([.. Instant, "consensus.confirmations=5"]).Last;
        Assert.InRange(GetUsage(report).MeanLatencySeconds, 0.98, 1);
    }

    [Fact]
    public void A_block_skips_a_transaction_that_exceeds_its_remaining_gas()
    {
        var run = SchemeRuns.Create("smart-contract", Instant);
        var (world, task) = (run.World, run.Tasks[0].Task);
        var chain = new ContractChain(world, "test", new() { GasLimit = 140_000, BlockLead = SimDuration.Zero });
        var usage = new ChainUsage(new Episode(world, task, 1, new Dictionary<int, LocalUpdate>()), new());
        var submit = ContractCall.CreateSubmit(ContractPayload.Hash, 0);
        foreach (var (sender, call) in new[] { submit, submit, ContractCall.End, ContractCall.Start }.Index())
        {
            world.Simulator.Spawn(() => chain.Send(usage.Create(call, sender)));
        }

        world.Simulator.Run(cancellation: CancellationToken.None);
        Assert.Equal(
            [[0, 2], [1, 3]],
            chain.Certified.Chain.Blocks.Select(block => block.Transactions.Select(entry => entry.Sender).ToArray()));
    }

    [Fact]
    public void The_store_serves_one_request_at_a_time()
    {
        // 12 fetches of the model, 12 puts, 3 × 12 fetches by servers and 3 puts.
        var report = Run([.. Instant, "smart-contract.block-period=1 ms", "smart-contract.store-request=1 s"]).Last;
        Assert.InRange(report.Delay.Total.TotalSeconds, 62, 63.2);
    }

    [Fact]
    public void A_payload_on_the_chain_bypasses_the_store_and_grows_the_ledger()
    {
        string[] slowStore = [.. Instant, "smart-contract.store-request=1 s", "consensus.block-header=0 bit"];
        var (hash, calldata) = (Run(slowStore).Last, Run([.. slowStore, "smart-contract.payload=calldata"]).Last);
        Assert.Equal(4, calldata.Delay.Total.TotalSeconds, tolerance: 1e-6);
        Assert.Equal(150 + (15 * 173) + 114, Metrics.LedgerBytes.Of(hash));
        Assert.Equal(15 * 4 * 7_850, Metrics.LedgerBytes.Of(calldata) - Metrics.LedgerBytes.Of(hash));
    }

    [Fact]
    public void The_stages_show_that_the_chain_takes_the_time()
    {
        var delay = Run([.. Instant, "smart-contract.scorers=3", "learning.operations=1000000"]).Last.Delay;
        Assert.InRange(delay.Train.TotalSeconds, 0.08, 0.24); // 240 million cycles at 1 to 3 GHz.
        Assert.InRange(delay.Scoring.TotalSeconds, 0.24, 0.72); // 9 updates, each 80 million cycles.
        Assert.Equal(5, (delay.Train + delay.Scoring + delay.GlobalChain).TotalSeconds, tolerance: 1e-3);
    }

    [Fact]
    public void A_late_vote_costs_gas_but_no_time()
    {
        var run = Run([.. Instant, "smart-contract.gas-limit=110000", "network.mec-nodes=5"]);
        var expected = StartGas + (20 * SubmitGas) + (5 * AggregateGas) + EndGas;
        Assert.All(run.Reports, report => Assert.Equal(expected, GetUsage(report).Gas));

        // Two votes fill a block. The fifth shares its block with `end`.
        Assert.Equal(1 + 20 + 2 + 1, run.Last.Delay.Total.TotalSeconds, tolerance: 1e-6);
    }

    [Fact]
    public void A_server_that_falls_behind_skips_episodes()
    {
        // The third server needs about 8 s to fetch 60 updates across the world, and an episode takes about 1 s.
        var run = Run(
        [
            .. SchemeRuns.PromptContract, "backbone.regions=[eu-west-1, eu-west-2, ap-southeast-2]", "episodes=40",
            "network.devices-per-mec=20", "network.wired-rate=1 Gbit/s",
        ]);

        var votes = run.Reports.Select(report => GetUsage(report).Gas - StartGas - (60 * SubmitGas) - EndGas);
        Assert.Equal([2 * AggregateGas, 3 * AggregateGas], votes.Distinct().Order());
        Assert.InRange((run.Run.World.Simulator.Now - run.Last.EndedAt).TotalSeconds, 0, 10);
    }

    [Theory]
    [InlineData(3, 20, "0")]
    [InlineData(12, 10, "0")]
    [InlineData(3, 20, "10")]
    [InlineData(3, 20, "all")]
    public void The_estimate_of_events_is_close(int servers, int devices, string scorers)
    {
        string[] settings =
        [
            "scheme=smart-contract", $"network.mec-nodes={servers}", $"network.devices-per-mec={devices}",
            $"smart-contract.scorers={scorers}", "radio.access-mean=0.5 t",
        ];

        var estimate = WorkEstimate.EstimateRun(SchemeRuns.Scenario(settings)).Events;

        Assert.InRange(estimate / Run(settings).Run.World.Simulator.ExecutedEvents, 0.9, 1.1);
    }

    [Theory]
    [InlineData("collection.deadline=30 s")]
    [InlineData("collection.share=0.6")]
    public void A_slow_device_holds_up_neither_submissions_nor_scores(string setting)
    {
        string[] slow =
        [
            "smart-contract.scorers=5", "episodes=1", "devices.cycles-per-operation=10",
            "faults=[{kind: slow-device, nodes: [0, 1, 2], factor: 100000}]",
        ];
        Assert.True(Run(slow).Last.Delay.Total.TotalSeconds > 1000);
        var limited = Run([.. slow, setting]).Last;
        Assert.InRange(limited.Delay.Total.TotalSeconds, 10, 80);
        Assert.True(limited.Counts.Aggregated > 0);
    }

    [Fact]
    public void The_deadline_counts_from_the_start_of_the_phase_and_stops_training()
    {
        // Training takes 63 to 188 s.
        var run = Run([.. Instant, "devices.cycles-per-operation=100000", "collection.deadline=100 s"]);
        var inTime = Enumerable.Range(0, 12).Count(device => 188.4e9 / run.Run.World.FrequencyHz(device) < 99);
        Assert.InRange(inTime, 1, 11);
        Assert.Equal((inTime, 12 - inTime), (run.Last.Counts.Aggregated, run.Last.Incentive.Late));
        Assert.Equal(103, run.Last.Delay.Total.TotalSeconds, tolerance: 1e-6);
        Assert.Equal(100, run.Last.Delay.Train.TotalSeconds, tolerance: 0.02);
        Assert.Equal(StartGas + (inTime * SubmitGas) + (3 * AggregateGas) + EndGas, GetUsage(run.Last).Gas);
    }

    [Theory]
    [InlineData("collection.drop-out=1")]
    [InlineData("collection.drop-out=0.5")]
    [InlineData("movement.churn=0.6")]
    [InlineData("collection.sample=0.25")]
    [InlineData("collection.deadline=1 ms")]
    [InlineData("faults=[{kind: mec-down, fraction: 1, from-episode: 2, to-episode: 3}]")]
    public void Missing_participants_never_hang_a_phase(string setting)
    {
        foreach (var scorers in new[] { "0", "6", "all" })
        {
            var run = Run("episodes=6", "movement.churn=0.3", $"smart-contract.scorers={scorers}", setting);
            Assert.Equal(6, run.Reports.Count);
            var ends = run.Reports.Select(report => report.EndedAt - SimTime.Zero).ToArray();
            Assert.Equal(ends[^1] - ends[^2], run.Last.Delay.Total);
        }
    }

    [Theory]
    [InlineData(3, 1, false, true)]
    [InlineData(4, 2, false, false)]
    [InlineData(3, 2, true, true)]
    public void More_than_half_of_the_servers_decide(int servers, int colluders, bool isCaptured, bool isDecided)
    {
        string[] settings = [SchemeRuns.Training, $"network.mec-nodes={servers}"];
        var run = Run([.. settings, $"attacks.malicious-mec-nodes={colluders}"]);
        Assert.Equal(isCaptured ? 1 : 0, run.Last.Counts.Captured);
        Assert.Equal(isDecided ? VerdictKind.SafeAndLive : VerdictKind.NoProgress, run.Verdicts[0].Kind);
        Assert.Equal(isDecided && !isCaptured, run.Model().Digest == Run(settings).Model().Digest);
    }

    [Fact]
    public void Honest_scorers_keep_flipped_labels_out_and_a_lying_majority_lets_them_in()
    {
        string[] attacked =
        [
            SchemeRuns.Training, "smart-contract.scorers=all", "smart-contract.keep=0.3", "learning.local-epochs=5",
            "attacks.malicious-fraction=0.6", "episodes=1",
        ];
        var (honest, lying) = (Run(attacked).Last, Run([.. attacked, "attacks.malicious-votes=true"]).Last);
        Assert.Equal((0.0, 0, 8), (honest.Counts.MaliciousShare, honest.Counts.Captured, honest.Counts.Rejected));
        Assert.Equal((1.0, 1), (lying.Counts.MaliciousShare, lying.Counts.Captured));
    }

    [Fact]
    public void A_captured_committee_stays_captured_and_an_honest_one_stays_honest()
    {
        string[] settings =
        [
            SchemeRuns.Training, "smart-contract.scorers=3", "learning.local-epochs=5", "episodes=4",
            "attacks.malicious-fraction=0.34", "attacks.malicious-votes=true",
        ];
        var captures = Enumerable.Range(0, 12)
            .Select(replication => SchemeRuns.Execute(SchemeRuns.Create("smart-contract", replication, settings)))
            .Select(run => run.Reports.Sum(report => report.Counts.Captured));
        Assert.Equal([0, 4], captures.Distinct().Order());
    }

    [Theory]
    [InlineData("smart-contract.scorers=7", "found 7", "at most 6, or all")]
    [InlineData("smart-contract.payload=storage", "16 kB in contract storage would cost 11.4 million gas", "hash")]
    [InlineData("smart-contract.gas-limit=76199", "one submit transaction would cost 76,200 gas", "at least 76200")]
    [InlineData("smart-contract.scorers=all", "score transaction for 12 updates", "collection.sample")]
    public void Settings_that_cannot_run_are_refused(string setting, string problem, string remedy)
    {
        var scenario = SchemeRuns.Scenario(
            "scheme=smart-contract", "learning.parameters=4000", "smart-contract.gas-limit=200000", setting);
        var error = Assert.Throws<InputException>(
            () => Preparation.Create(scenario, Study.FromScenario(scenario).PlanRuns()));
        Assert.Contains(problem, error.Diagnostics[0].Problem, StringComparison.Ordinal);
        Assert.Contains(remedy, error.Diagnostics[0].Allowed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0", false)]
    [InlineData("3", true)]
    public void An_app_with_its_own_data_is_warned_that_scorers_cannot_use_theirs(string scorers, bool isWarned)
    {
        var facts = new ProgramFacts(ProgramCommand.None, 7850, 47100, Aggregates: false) { LoadsOwnData = true };
        var scenario =
            SchemeRuns.Scenario(SchemeRuns.Training, "scheme=smart-contract", $"smart-contract.scorers={scorers}");

        var warnings = ProgramMismatches.Find(scenario, facts);

        Assert.Equal(isWarned, warnings.Any(text => text.Contains("a scorer evaluates", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("smart-contract", false)]
    [InlineData("flchain", true)]
    public void Three_servers_are_too_few_only_for_Byzantine_agreement(string scheme, bool isWarned)
    {
        var warnings = DryRun.Check(SchemeRuns.Read($"scheme={scheme}", "attacks.malicious-mec-nodes=1")).Diagnostics;

        Assert.Equal(isWarned, warnings.Any(warning => warning.Key == "network.mec-nodes"));
    }

    [Theory]
    [InlineData(170_000, 400_001)]
    [InlineData(25_000, 75_000)]
    public void An_episode_costs_the_gas_of_the_users_contract(long update, long round)
    {
        var run =
            Run("network.mec-nodes=1", $"smart-contract.update-gas={update}", $"smart-contract.round-gas={round}");

        Assert.Equal((4 * update) + round, GetUsage(run.Last).Gas);
    }

    [Fact]
    public void Costly_updates_need_a_block_each() =>
        Assert.Equal(12 + 3, GetUsage(Run([.. Instant, "smart-contract.update-gas=16000000"]).Last).Blocks);

    [Theory]
    [InlineData("payload=calldata", 32_000, null)]
    [InlineData("payload=calldata", 33_000, "132.2 kB and 5.3 million gas: go-ethereum accepts at most 128 KiB. ")]
    [InlineData("payload=calldata", 150_000, "128 KiB, and EIP-7825")]
    [InlineData("payload=storage", 7_000, "gas: EIP-7825")]
    [InlineData("update-gas=16777216", 150_000, null)]
    [InlineData("update-gas=16777217", 150_000, "Use a lower smart-contract.update-gas")]
    [InlineData("round-gas=60000000", 150_000, "Use a lower smart-contract.round-gas")]
    public void A_transaction_that_Ethereum_would_refuse_is_named(string setting, int parameters, string? expected)
    {
        var read =
            SchemeRuns.Read("scheme=smart-contract", $"smart-contract.{setting}", $"learning.parameters={parameters}");

        var warning = DryRun.Check(read).Diagnostics.Select(diagnostic => diagnostic.Problem)
            .SingleOrDefault(problem => problem.StartsWith("Ethereum", StringComparison.Ordinal));

        Assert.Contains(expected ?? "no warning", warning ?? "no warning", StringComparison.Ordinal);
    }

    [Fact]
    public void Tasks_that_share_MEC_nodes_share_the_chain()
    {
        Assert.Single(Run("load.tasks=3", "load.task-cells=2").Verdicts);
        Assert.Equal(2, Run("network.mec-nodes=4", "gmuc.shards=2").Verdicts.Count);
    }

    private static FinishedRun Run(params IEnumerable<string> settings) => SchemeRuns.Run("smart-contract", settings);

    private static ChainUsage.Report GetUsage(EpisodeReport report) => Assert.IsType<ChainUsage.Report>(report.Own);
}
