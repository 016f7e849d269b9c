using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The worst link and site that plan names agree with the numbers that it states.</summary>
[Trait("Category", "EndToEnd")]
public class WorstFailureTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>Three leaders in a row fail with Salzburg, which the median episode does not show.</summary>
    [Fact]
    public void The_worst_site_is_chosen_by_the_stated_delay() => Assert.Matches(
        "Worst site, .*: Salzburg, which cuts off 45 devices",
        AskAboutBackhaul($"--devices 150 --model-size 1MB {LeadersInTurn}"));

    [Fact]
    public void The_one_election_after_the_loss_of_the_leader_makes_no_site_the_worst()
    {
        var links = from first in Enumerable.Range(0, 7) from second in Enumerable.Range(0, first)
                    select $"S{second},S{first},1000,1";
        var mesh = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "mesh.csv");
        File.WriteAllLines(mesh, links.Prepend("from,to,rate (Mbit/s),delay (ms)"));

        var text = CommandReply.Ask(
            $"plan --network {mesh.Replace(' ', '~')} --devices 7 --model-size 4kB --deadline 2s --verbose",
            scratch.NewFolder()).Text;

        Assert.Contains("Worst site", text);
        Assert.DoesNotContain("times as long", text);
    }

    /// <summary>The first replication, in which the failures run, is 8 % slower than the mean.</summary>
    [Fact]
    public void The_delay_without_a_link_agrees_with_its_percentage()
    {
        var text = AskAboutBackhaul("--devices 100 --model-size 3MB");

        var numbers = Regex.Match(text, @"an episode takes (\S+) s.*? (\d+) % longer \((\S+) s").Groups.Values
            .Skip(1).Select(group => double.Parse(group.Value)).ToArray();
        Assert.Equal(numbers[0] * (1 + (numbers[1] / 100)), numbers[2], tolerance: 0.6);
    }

    private string AskAboutBackhaul(string question)
    {
        var links = Path.Combine(SourceTree.Root, "examples", "backhaul", "links.csv").Replace(' ', '~');
        var command = $"plan --network {links} {question} --shards 1 --verbose {NarrowRadio} {SpreadCells} {Averaged}";
        return CommandReply.Ask(command, scratch.NewFolder()).Text;
    }
}
