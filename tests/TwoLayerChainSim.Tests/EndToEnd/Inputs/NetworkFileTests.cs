using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Simulation;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// A GraphML file as backbone: what it says in place of keys, which nodes it gives, and what is wrong with it.
/// </summary>
[Trait("Category", "EndToEnd")]
public class NetworkFileTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string Traps = $"backbone.file={SensitivityContexts.GraphMl("traps.graphml")}";

    [Fact]
    public void Keys_that_the_network_file_overrides_are_shown()
    {
        var result = Show("traps.graphml", "backbone.rate=5 Mbit/s");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains(
            "backbone.rate,5 Mbit/s,5000000 bit/s,--set; used for the 1 of 3 links without a speed in backbone.file,\n",
            result.Out, StringComparison.Ordinal);
        Assert.Contains(
            "backbone.delay-mean,2 t,0.2 s,default; not used: backbone.file gives the delays,\"Feng 2022",
            result.Out, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "backbone.file gives", InProcessCli.Run("show-config", study.Scenario).Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "disconnected.graphml", ":6: the network is disconnected", "backbone.largest-component", "false", "true")]
    [InlineData(
        "missing-positions.graphml", ":9: node hub has no position", "backbone.missing-position", "refuse",
        "median-of-neighbours")]
    public void A_refusal_names_path_and_line_and_a_key_that_helps(
        string file, string message, string key, string strict, string value)
    {
        var refused = Show(file, $"{key}={strict}");
        var helped = Show(file, $"{key}={value}");

        Assert.Equal((2, 0), (refused.ExitCode, helped.ExitCode));
        Assert.Contains(SensitivityContexts.GraphMl(file) + message, refused.Error, StringComparison.Ordinal);
        Assert.Contains($"set {key} to {value}", refused.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "the network has 3 nodes: network.mec-nodes must be at least 3, found 2", "network.mec-nodes=2",
        "backbone.sites=all")]
    [InlineData(
        "backbone.site-names: found 'Twin', which 2 nodes share; write one of",
        "backbone.sites=by-name", "backbone.site-names=[3, Twin, x]")]
    public void Nodes_that_the_file_does_not_have_are_refused(string message, params string[] settings)
    {
        var scenario = SchemeRuns.Scenario([Traps, .. settings]);

        Assert.Contains(
            message, Assert.Throws<InputException>(() => BackboneFile.Load(scenario)).Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "found [] (backbone.sites is by-name, network.mec-nodes is 3); allowed: 3 names", "backbone.sites=by-name")]
    [InlineData("found [\"3\"] (backbone.sites is first, ", "backbone.site-names=[3]")]
    public void Names_that_do_not_fit_the_choice_of_sites_are_refused(string message, string setting) =>
        Assert.Contains(
            message, string.Join('\n', SchemeRuns.Read([Traps, setting]).Diagnostics), StringComparison.Ordinal);

    [Fact]
    public void Sites_in_a_full_mesh_are_refused() => Assert.Contains(
        "found random (in a full mesh all nodes are alike)",
        string.Join('\n', SchemeRuns.Read("backbone.sites=random").Diagnostics), StringComparison.Ordinal);

    private CliResult Show(string file, params IEnumerable<string> settings) => InProcessCli.Run(
    [
        "show-config", study.Scenario, "--format", "csv", "--set", $"backbone.file={SensitivityContexts.GraphMl(file)}",
        .. settings.SelectMany(setting => (string[])["--set", setting]),
    ]);
}
