using System.Reflection;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>
/// The code that the manual of the first release taught goes on compiling and running; its files are never changed.
/// </summary>
public class EarlierProgramTests
{
    private static readonly Lazy<Assembly> Program = new(() => PageCode.Compile(Directory
        .EnumerateFiles(Path.Combine(SourceTree.Root, "tests/TwoLayerChainSim.Tests/Architecture/Data/first-release"))
        .Select(File.ReadAllText)));

    [Fact]
    public void The_scheme_of_the_first_manual_runs_and_learns()
    {
        var host = SchemeRuns.Create("vanilla-ideal", SchemeRuns.Training, "episodes=4");
        var task = host.Tasks[0].Task;
        var scheme = Entry<SchemeEntry>("PeerFl").Create(new(host.World, [task], new())).Single();

        var run = SchemeRuns.Execute(new(host.World, [(task, scheme)], host.Episodes));

        Assert.Equal(4, run.Reports.Count);
        Assert.True(run.Last.Accuracy > run.First.Accuracy);
    }

    [Fact]
    public void The_aggregation_rule_and_attack_of_the_first_manual_work()
    {
        var rule = (IAggregationRule)Activator.CreateInstance(Program.Value.GetType("EqualVotes")!)!;
        var aggregate = new float[1];
        rule.Combine([new(0, 100, new float[] { 1 }), new(1, 1, new float[] { 3 })], aggregate);
        var update = new HonestUpdate([1, -2], null, null, 1.5, new RandomStreams(1, 0).Stream("attack"));

        Assert.Equal(2, aggregate[0]);
        Assert.Equal([-1.5f, 3f], Entry<LearningAttack>("Backwards").Update!(update)!);
    }

    [Fact]
    public void The_consensus_protocol_of_the_first_manual_decides()
    {
        var outcome = (ConsensusOutcome)Program.Value.GetType("Trial")!.GetMethod("Run")!.Invoke(null, [10, 5])!;

        Assert.Equal((ConsensusStatus.Decided, 5), (outcome.Status, outcome.Decisions.Length));
    }

    private static T Entry<T>(string type) => (T)Program.Value.GetType(type)!.GetProperty("Entry")!.GetValue(null)!;
}
