using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Tests.Model.Consensus;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Faults of whole runs: nothing of strength 0 does anything, and only those chosen change.</summary>
[Trait("Category", "Soak")]
public class FaultRelationTests
{
    private static readonly FaultWindow AfterTheEnd = FaultWindow.From(SimTime.Zero + SimDuration.FromSeconds(1e8));

    /// <summary>Ways to ask for nothing.</summary>
    private static readonly ImmutableArray<Func<FaultSpec, FaultSpec>> Nothings =
    [
        fault => fault with { Select = new FaultSelection { Count = 0 }, Between = [] },
        fault => fault with { Select = new FaultSelection { Fraction = 0 }, Between = [] },
        fault => fault with { Select = new FaultSelection { Nodes = [] }, Between = [] },
        fault => fault with { Window = AfterTheEnd },
        fault => fault with { Window = new(SimTime.Zero, SimTime.Zero) },
        fault => fault with { FirstEpisode = 1000 },
        fault => fault with
        {
            Probability = 0,
            Delay = SimDuration.Zero,
            Factor = 1,
            Strength = 0,
            Select = HasStrength(fault),
            Between = [],
        },
    ];

    public static TheoryData<string> Schemes => SchemeRuns.Schemes;

    public static TheoryData<string> Kinds => [.. MisbehaviourCatalog.Entries.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Faults_of_strength_0_change_nothing(string scheme)
    {
        var plan = new FaultPlan(
            [.. Nothings.SelectMany(nothing => MisbehaviourCatalog.Entries.Select(entry => nothing(Strong(entry))))]);
        foreach (var settings in RandomScenario.Some(10))
        {
            RandomScenario.AssertSame(Run(scheme, settings), Run(scheme, settings, plan), scheme, settings);
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_way_to_configure_no_faults_gives_the_same_run(string kind)
    {
        string[] settings = ["network.mec-nodes=4", "episodes=1"];
        var plain = Run("two-layer", settings);
        foreach (var nothing in Nothings)
        {
            RandomScenario.AssertSame(
                plain, Run("two-layer", settings, FaultPlan.Of(nothing(Strong(Find(kind))))), kind, settings);
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Each_fault_kind_has_an_effect(string kind)
    {
        // The canary of the tests above.
        string[] settings = ["network.mec-nodes=4", "episodes=2", "attacks.malicious-fraction=0.3"];
        var changed = Run("two-layer", settings, FaultPlan.Of(Strong(Find(kind))));
        Assert.NotEqual(Run("two-layer", settings).Reports, changed.Reports);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Crashed_and_silent_MEC_nodes_are_the_same_to_the_others(string scheme)
    {
        foreach (var settings in RandomScenario.Some(10))
        {
            string[] four = [.. settings, "network.mec-nodes=4", RandomScenario.WorkingNodes];
            FaultSpec Down(MisbehaviourEntry kind) =>
                new() { Kind = kind, On = FaultTarget.MecNodes, Select = new() { Count = 1 } };
            RandomScenario.AssertSame(
                Run(scheme, four, FaultPlan.Of(Down(CrashedReplica.Entry) with { Layers = ChainLayers.Global })),
                Run(scheme, four, FaultPlan.Of(Down(SilentReplica.Entry) with { Layers = ChainLayers.Global })), scheme,
                four);
        }
    }

    [Fact]
    public void Random_faults_of_one_MEC_node_never_break_the_global_chain_and_happen_again_bit_by_bit()
    {
        var index = 0;
        foreach (var settings in RandomScenario.Some(25))
        {
            var stream = new RandomStreams(77, index++).Stream("random-faults");
            string[] four = [.. settings, "network.mec-nodes=4", RandomScenario.WorkingNodes, "episodes=3"];
            var plan = RandomPlan(stream, new FaultSelection { Nodes = [stream.NextInt(4)] });
            var run = Run("two-layer", four, plan);
            RandomScenario.AssertSame(run, Run("two-layer", four, plan), string.Join('\n', plan.Faults), four);
            Assert.All(run.Verdicts, verdict => Assert.True(
                verdict.Kind != VerdictKind.Diverged,
                $"{verdict.Chain}: {verdict.Reason}\n{string.Join('\n', plan.Faults)}"));
        }
    }

    [Fact]
    public void A_larger_fault_target_includes_the_nodes_of_a_smaller_one()
    {
        double Draw(long id) => new RandomStreams(5, 0).Stream("choice", id).NextDouble();
        var chosen = Enumerable.Range(0, 11)
            .Select(count => new FaultSelection { Count = count }.Choose(10, i => i, Draw)).ToArray();
        for (var count = 0; count < 10; count++)
        {
            Assert.Equal(count, chosen[count].Count(isChosen => isChosen));
            Assert.All(Enumerable.Range(0, 10), node => Assert.True(chosen[count + 1][node] || !chosen[count][node]));
        }
    }

    [Fact]
    public void Untargeted_committee_members_are_unaffected()
    {
        var world = SchemeRuns.World("network.mec-nodes=4");
        foreach (var entry in MisbehaviourCatalog.Entries)
        {
            var fault = Strong(entry) with { Select = new FaultSelection { Nodes = [2] } };
            var schedule = new FaultSchedule(
                FaultPlan.Of(fault), 4, [.. Enumerable.Range(0, 16).Select(i => (long)i)], world.Streams);
            var members = Enumerable.Range(0, 4)
                .Select(node => new CommitteeMember(
                    node, new HonestApplication()))
                .ToArray();
            var wiring =
                new CommitteeWiring(members, null!, new KeyRing(1));
            var hit =
                schedule.Apply(wiring, new("gmuc", ChainLayers.Global, 1, SimTime.Zero, SimTime.Zero, SimTime.Zero));
            Assert.All([0, 1, 3], replica => Assert.Same(members[replica], hit.Members[replica]));
        }
    }

    private static MisbehaviourEntry Find(string kind) =>
        MisbehaviourCatalog.Entries.Single(entry => entry.Name == kind);

    /// <summary>A fault that does something.</summary>
    private static FaultSpec Strong(MisbehaviourEntry kind) => new()
    {
        Kind = kind,
        Name = kind.Name,
        On = kind.Targets[0],
        Between = kind == LinkOutage.Entry ? ["0", "1"] : [],
        Select =
            kind.Name is "crash" or "mec-down" or "partition" ? new FaultSelection { Count = 1 } : FaultSelection.All,
        Probability = 0.5,
        Delay = SimDuration.FromSeconds(0.3),
        Factor = 3,
    };

    /// <summary>A kind that has no strength to be 0 gets nobody instead.</summary>
    private static FaultSelection HasStrength(FaultSpec fault) =>
        fault.Kind.Needs.IsEmpty && fault.Kind != Collusion.Entry ? new FaultSelection { Count = 0 } : fault.Select;

    private static FaultPlan RandomPlan(RandomStream stream, FaultSelection node) =>
        new([.. Enumerable.Range(0, 3).Select(i =>
        {
            var kind =
                MisbehaviourCatalog.Entries[stream.NextInt(MisbehaviourCatalog.Entries.IndexOf(SlowDevice.Entry))];
            var first = 1 + stream.NextInt(3);
            var start = SimTime.Zero + SimDuration.FromSeconds(stream.NextDouble() * 4);
            var byTime = stream.NextInt(2) == 0;
            return Strong(kind) with
            {
                Name = $"random-{i}",
                On = FaultTarget.MecNodes,
                Layers = ChainLayers.Global,
                Select = node,
                Window =
                    byTime ? new(start, start + SimDuration.FromSeconds(stream.NextDouble() * 4)) : FaultWindow.Always,
                FirstEpisode = byTime ? 1 : first,
                LastEpisode = byTime ? 3 : first + stream.NextInt(2),
                Pauses = stream.NextInt(2) == 0,
                OneWay = stream.NextInt(2) == 0,
            };
        })]);

    private static FinishedRun Run(string scheme, IEnumerable<string> settings, FaultPlan? plan = null) =>
        SchemeRuns.Execute(
            SchemeRuns.Compose(scheme, settings, change: options => options with { Faults = plan ?? FaultPlan.None }));
}
