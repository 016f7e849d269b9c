using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>The classes of docs/extending/csharp.md compile and do what the page says.</summary>
public class OwnPartsPageTests
{
    private static readonly string[] Blocks = PageCode.Blocks("extending/csharp.md");

    [Fact]
    public void The_page_shows_the_files_that_are_built_with_the_analyzers() => Assert.Equal(
        Blocks,
        ((string[])["PeerFl.cs", "EqualVotes.cs", "Backwards.cs"])
            .Select(name => File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "code", name))));

    [Fact]
    public void Each_part_is_a_small_file()
    {
        Assert.Equal(3, Blocks.Length);
        Assert.All(Blocks, block => Assert.InRange(block.TrimEnd().Split('\n').Length, 10, 45));
    }

    [Fact]
    public void The_scheme_learns_and_its_stages_take_time()
    {
        var entry = PeerFl.Entry;
        var host = SchemeRuns.Create("vanilla-ideal", SchemeRuns.Training, "episodes=6");
        var task = host.Tasks[0].Task;
        var scheme = entry.Create(new(host.World, [task], new())).Single();

        var run = SchemeRuns.Execute(new(host.World, [(task, scheme)], host.Episodes));

        Assert.Equal(6, run.Reports.Count);
        Assert.True(run.Last.Accuracy > run.First.Accuracy);
        Assert.True(run.First.Delay.CrossChain > SimDuration.Zero);
    }

    [Fact]
    public void The_rule_counts_devices_instead_of_samples()
    {
        var rule = new EqualVotes();
        var aggregate = new float[1];

        rule.Combine([new(0, 100, new float[] { 1 }), new(1, 1, new float[] { 3 })], aggregate);

        Assert.Equal(2, aggregate[0]);
    }

    [Fact]
    public void The_attack_reverses_an_update()
    {
        var attack = Backwards.Entry;
        var update = new HonestUpdate([1, -2], null, null, 1.5, new RandomStreams(1, 0).Stream("attack"));

        Assert.Equal([-1.5f, 3f], attack.Update!(update)!);
    }
}
