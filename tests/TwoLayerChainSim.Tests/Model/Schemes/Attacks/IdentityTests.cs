using System.Collections.Immutable;
using System.Text.Json;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Whitewashing and sybil identities, and the reputation settings that defend against attackers.</summary>
public class IdentityTests
{
    private const string Sybils = "attacks.sybil-identities=3";

    private static readonly string[] AlwaysCaught =
        ["attacks.malicious-fraction=0.25", "attacks.detected=1", "attacks.detected-first=1", "episodes=4"];

    public static TheoryData<string> Schemes => SchemeRuns.Schemes;

    [Fact]
    public void Selection_and_reputation_match_the_reference_cases() => Assert.All(LoadCases("whitewashing"), item =>
    {
        var input = item.At("input");
        var wait = input.At("wait");
        var seen = RunScripted(
            [.. input.At("accepted_if_selected").EnumerateArray().Select(verdict => verdict.GetBoolean())],
            $"reputation.success-probability-min={input.At("success_probability")}",
            $"reputation.success-probability-max={input.At("success_probability")}",
            $"reputation.freshness={input.At("freshness")}",
            $"reputation.uncertainty-weight={input.At("uncertainty_weight")}",
            $"two-layer.selection-threshold={input.At("threshold")}",
            wait.ValueKind == JsonValueKind.Null ? "attacks.whitewashing=false" : $"attacks.whitewashing-wait={wait}");

        var output = item.At("output");
        foreach (var (i, selection) in seen.Index())
        {
            Assert.Equal(output.At("selected")[i].GetBoolean(), selection.Selected.Contains(0));
            if (selection.Reputations is [var reputation])
            {
                Assert.Equal(output.At("reputation")[i].GetDouble(), reputation, tolerance: 1e-9);
            }
        }
    });

    [Fact]
    public void Every_incentive_runs_with_sybils() => Assert.All(IncentiveCatalog.Entries, incentive =>
    {
        var run = SchemeRuns.Run("two-layer", "attacks.malicious-fraction=0.25", Sybils, $"incentive={incentive.Name}");

        // Each of the 3 attackers among 12 devices has 2 extra identities.
        Assert.Equal(18, run.Run.World.Topology.Devices.Length);
        Assert.Equal(2, run.Reports.Count);
        Assert.True(run.Last.Counts.Aggregated > 0);
    });

    [Fact]
    public void Sybil_votes_stall_and_capture_as_in_the_reference_cases() => Assert.All(LoadCases("sybil"), item =>
    {
        var (input, output) = (item.At("input"), item.At("output"));
        var attackers = input.At("attackers").GetInt32();
        var devices = attackers + input.At("honest_voters").GetInt32();
        string[] settings =
        [
            "episodes=1", "network.mec-nodes=1", $"network.devices-per-mec={devices}", "two-layer.uplink=certified",
            FormattableString.Invariant($"attacks.malicious-fraction={(double)attackers / devices}"),
            $"attacks.sybil-identities={input.At("identities")}", "two-layer.quality-check=none",
        ];

        var peaceful = SchemeRuns.Run("two-layer", settings);
        var attacked = SchemeRuns.Run("two-layer", [.. settings, "attacks.malicious-votes=true"]).First.Counts;

        var committee = peaceful.Run.Tasks[0].Scheme.Chains[0].Committees[^1]!;
        var counts = peaceful.First.Counts;
        Assert.Equal(output.At("members").GetInt32(), committee.Members.Length);
        Assert.Equal(output.At("quorum").GetInt32(), committee.Quorum);
        Assert.Equal(
            output.At("share_of_equal_weights").GetDouble(), (double)counts.SelectedMalicious / counts.Aggregated, 9);
        Assert.Equal(output.At("captures").GetBoolean(), attacked.Captured > 0);
        Assert.Equal(output.At("stalls").GetBoolean(), attacked.Captured + attacked.Lost > 0);
    });

    [Theory, MemberData(nameof(Schemes))]
    public void Every_attacked_scheme_counts_each_sybil_identity(string scheme)
    {
        string[] settings = ["episodes=1", "attacks.malicious-fraction=0.25", "movement.model=random-waypoint"];

        var plain = SchemeRuns.Run(scheme, settings).First.Counts;
        var sybil = SchemeRuns.Run(scheme, [.. settings, Sybils]).First.Counts;

        Assert.Equal(3 * plain.SelectedMalicious, sybil.SelectedMalicious);
        Assert.Equal(plain.Selected - plain.SelectedMalicious, sybil.Selected - sybil.SelectedMalicious);
    }

    [Fact]
    public void Sybil_identities_share_the_samples_task_and_mining_power_of_their_owner()
    {
        var run = SchemeRuns.Create(
            "two-layer", SchemeRuns.Training, "attacks.malicious-fraction=0.25", Sybils, "load.tasks=2",
            "load.task-cells=2");
        var world = run.World;
        var learning = (RealLearning)run.Tasks[0].Task.Learning;

        var sybils = world.Topology.Devices.Where(device => device.SybilOwner is not null).ToArray();

        Assert.Equal(8, sybils.Length);
        Assert.All(sybils, sybil =>
        {
            var owner = sybil.SybilOwner!.Value;
            Assert.Equal(world.GetTask(owner), world.GetTask(sybil.Id));
            Assert.Equal(learning.ReadSamples(owner)[0].Features, learning.ReadSamples(sybil.Id)[0].Features);
            Assert.Equal(1.0 / 3, world.GetMiningShare(sybil.Id));
        });
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("blade-fl")]
    public void Excluded_attackers_return_after_their_wait(string scheme)
    {
        IEnumerable<int> CountAttackers(params string[] settings) =>
            SchemeRuns.Run(scheme, [.. AlwaysCaught, "aggregation.check=reference", .. settings])
                .Reports.Select(report => report.Counts.SelectedMalicious);

        Assert.Equal([3, 0, 0, 0], CountAttackers());
        Assert.Equal([3, 3, 3, 3], CountAttackers("attacks.whitewashing=true"));
        Assert.Equal([3, 0, 3, 0], CountAttackers("attacks.whitewashing=true", "attacks.whitewashing-wait=1"));
    }

    [Fact]
    public void A_newcomer_is_on_probation_until_enough_updates_have_passed()
    {
        var seen = RunScripted([false, true, true, true], "two-layer.newcomer-probation=2");

        Assert.Equal([false, true, true, false], seen.Select(selection => selection.OnProbation.Contains(0)));
    }

    [Fact]
    public void A_newcomer_on_probation_does_not_vote()
    {
        var run = SchemeRuns.Run(
            "two-layer", [.. AlwaysCaught, "attacks.whitewashing=true", "two-layer.newcomer-probation=1"]);

        var localChains = run.Run.Tasks[0].Scheme.Chains.Take(3);
        const int HonestDevicesAndMecNodes = 9 + 3;
        Assert.Equal(3, run.Last.Counts.SelectedMalicious);
        Assert.Equal(HonestDevicesAndMecNodes, localChains.Sum(chain => chain.Committees[^1]!.Members.Length));
    }

    [Fact]
    public void Reputation_can_be_slow_to_gain_and_quick_to_lose()
    {
        var book = new ReputationBook(1, [1.0], new SubjectiveLogicOptions { MaxGain = 0.1, RejectionWeight = 4 });
        double Record(bool accepted)
        {
            book.Record(mec: 0, device: 0, accepted);
            return book.Reputation(mec: 0, device: 0);
        }

        Assert.Equal(0.6, Record(accepted: true), 9);
        Assert.Equal(0.7, Record(accepted: true), 9);

        // The two accepted updates have faded to 0.64 + 0.8, and the rejected one weighs 4.
        Assert.Equal(1.44 / 5.44, Record(accepted: false), 9);
        Assert.Equal((1.44 / 5.44) + 0.1, Record(accepted: true), 9);
    }

    private static JsonElement[] LoadCases(string name) =>
        [.. ReferenceData.Load("robust-identities.json").At(name).EnumerateArray()];

    /// <summary>Runs two-layer with one whitewashing device, whose updates get the given verdicts.</summary>
    /// <returns>The cell's selection in each episode.</returns>
    private static List<CellSelection> RunScripted(bool[] verdicts, params string[] extraSettings)
    {
        string[] settings =
        [
            "network.mec-nodes=1", "network.devices-per-mec=1", "attacks.malicious-fraction=1",
            "attacks.whitewashing=true", "two-layer.probation=1000000", .. extraSettings,
        ];
        var template = SchemeRuns.Create("two-layer", settings);
        var (world, task) = (template.World, template.Tasks[0].Task);
        var options = SchemeRuns.Scenario(settings).Settings.Schemes.TwoLayer;
        var chain = new ScriptedChain(verdicts, new LocalChain(world, task, cell: 0, options).Certified);
        var scheme = new TwoLayerScheme(world, task, options, exchange: null, createLocalChain: _ => chain);

        SchemeRuns.Execute(new SchemeRun(world, [(task, scheme)], verdicts.Length));

        Assert.Equal(verdicts.Length, chain.Selections.Count);
        return chain.Selections;
    }

    /// <summary>A local chain that reports a given verdict for each episode and keeps the selections.</summary>
    private sealed class ScriptedChain(bool[] verdicts, CertifiedChain certified) : ILocalChain
    {
        public List<CellSelection> Selections { get; } = [];

        public CertifiedChain Certified => certified;

        public double EstimateCycles(int device, CellSelection selection, ILearningTask learning) => 0;

        public Task<LocalRecord?> Record(
            Episode episode, GlobalModel model, CellSelection selection, ImmutableArray<LocalUpdate> updates)
        {
            Selections.Add(selection);
            var opinions = selection.Selected.ToDictionary(device => device, _ => verdicts[episode.Number - 1]);
            return Task.FromResult<LocalRecord?>(new LocalRecord(Cell: 0, Block: null, opinions));
        }
    }
}
