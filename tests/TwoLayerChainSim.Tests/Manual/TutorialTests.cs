using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The tutorial, followed in an empty folder as a reader would.</summary>
[Trait("Category", "Soak")]
public class TutorialTests
{
    /// <summary>What the tutorial tells the reader to look for in the player, and what its still shows.</summary>
    private static readonly string[] Sights =
    [
        "rejects the update of device 2 ", "rejects the update of device 43 ", "Site 2 relays a corrupt block",
        "refetches the block of site 2 from device 14", "Device 2 (an attacker) is excluded",
        "Device 43 (an attacker) is excluded",
        "Device 34 (an attacker) stays out: it failed the update check in episode 1",
    ];

    [Fact]
    [Trait("Category", "LongManual")]
    public void Each_command_prints_what_the_page_shows()
    {
        using var cli = new CliRunner();

        var results =
            CommandPage.AssertTranscriptIsTrue("tutorial.md", arguments => CommandPage.RunInFolder(cli, arguments));

        Assert.Equal([0, 0, 0, 0, 0, 4, 0], results.Select(result => result.ExitCode));
        Assert.DoesNotContain(results, result => result.Error.Contains("warning"));
        var player = File.ReadAllText(Path.Combine(cli.Folder, "episode.html"));
        Assert.All(Sights, sight => Assert.Contains(sight, player));
    }
}
