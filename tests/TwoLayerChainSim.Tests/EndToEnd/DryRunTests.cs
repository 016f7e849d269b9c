using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

[Trait("Category", "EndToEnd")]
public class DryRunTests
{
    [Theory]
    [InlineData("run")]
    [InlineData("compare")]
    [InlineData("plan", "--set", "plan.vary=[gmuc.shards=1]", "--set", "plan.targets=[accuracy >= 0.5]")]
    public void A_dry_run_gives_no_time_for_a_learning_program(params string[] command)
    {
        string[] builtIn = [.. command, SampleStudy.Resolve("samples/trained.yaml"), "--dry-run"];
        string[] own = [.. builtIn, "--set", "learning.program=[my-trainer]"];

        Assert.Matches("runs, .* s on one core", InProcessCli.RunAsTyped(builtIn).Out);
        Assert.Matches("runs, whose time depends on learning.program", InProcessCli.RunAsTyped(own).Out);
        Assert.Matches("\"core_seconds\": null", InProcessCli.RunAsTyped([.. own, "--format", "json"]).Out);
    }
}
