using System.Reflection;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>The code that the manual of the first release taught goes on compiling and running; its files are never changed.</summary>
public class EarlierProgramTests
{
    private static readonly Lazy<Assembly> Program = new(() => PageCode.Compile(Directory
        .EnumerateFiles(Path.Combine(SourceTree.Root, "tests/TwoLayerChainSim.Tests/Architecture/Data/first-release"))
        .Select(File.ReadAllText)));

    [Fact]
    public void Its_scheme_runs_and_learns()
    {
        var host = SchemeRuns.Create("vanilla-ideal", SchemeRuns.Training, "episodes=4");
        var task = host.Tasks[0].Task;
        var scheme = Entry<SchemeEntry>("PeerFl").Create(new(host.World, [task], new())).Single();

        var run = SchemeRuns.Execute(new(host.World, [(task, scheme)], host.Episodes));

        Assert.Equal(4, run.Reports.Count);
        Assert.True(run.Last.Accuracy > run.First.Accuracy);
    }

    [Fact]
    public void Its_aggregation_rule_and_its_attack_work()
    {
        var rule = (IAggregationRule)Activator.CreateInstance(Program.Value.GetType("EqualVotes")!)!;
        var aggregate = new float[1];
        rule.Combine([new(0, 100, new float[] { 1 }), new(1, 1, new float[] { 3 })], aggregate);
        var update = new HonestUpdate([1, -2], null, null, 1.5, new RandomStreams(1, 0).Stream("attack"));

        Assert.Equal(2, aggregate[0]);
        Assert.Equal([-1.5f, 3f], Entry<LearningAttack>("Backwards").Update!(update)!);
    }

    [Fact]
    public void Its_consensus_decides()
    {
        var outcome = (ConsensusOutcome)Program.Value.GetType("Trial")!.GetMethod("Run")!.Invoke(null, [10, 5])!;

        Assert.Equal((ConsensusStatus.Decided, 5), (outcome.Status, outcome.Decisions.Length));
    }

    /// <summary>The build fails when something public is gone, unless it is listed as removed.</summary>
    [Fact]
    public void Nothing_that_was_public_is_gone_but_calls_that_still_compile()
    {
        string[] compiling =
        [
            "Schemes.Episode.Collect(", // An extension method now.
            "NormalDistribution.Fill(", // The inherited one does the same.
            "Learning.IModel.", // Inherited from IModelSize now, which other parameters take too.
            "Schemes.TimedLearning.TimedLearning(",
            "QualityOptions.Operations(",
            "Schemes.LearningMaterial.", // Its model may be null.
            "IdxReader.LoadDirectory(", // It has one more optional parameter.
            "FlChainScheme.", // Inherited from FlChainChannel.
            "Engine.DelayLaw", "Model.Look!", "GroupFare?", // They convert to and from the types that replace them.
            "UpdateIntake.", "World.Whereabouts", "IPartitionLaw! law", // They inherit from the types that replace them.
        ];
        var gone = Directory.EnumerateFiles(Path.Combine(SourceTree.Root, "src"), "PublicAPI.Unshipped.txt", SearchOption.AllDirectories)
            .SelectMany(File.ReadLines)
            .Where(line => line.StartsWith("*REMOVED*", StringComparison.Ordinal))
            .Where(line => !compiling.Any(call => line.Contains(call, StringComparison.Ordinal)));
        Assert.True(!gone.Any(), string.Join('\n', gone));
    }

    private static T Entry<T>(string type) => (T)Program.Value.GetType(type)!.GetProperty("Entry")!.GetValue(null)!;
}
