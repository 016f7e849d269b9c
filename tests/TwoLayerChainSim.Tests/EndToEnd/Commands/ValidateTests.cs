namespace TwoLayerChainSim.Tests.Cli;

/// <summary><c>validate</c> finds what <c>run</c> finds: both do the same steps before the first run.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ValidateTests : IDisposable
{
    private readonly CliRunner _cli = new();

    public static TheoryData<string, string> Unusable { get; } = new()
    {
        { "backbone: { file: empty.graphml }", "backbone.file" },
        { "backbone: { regions: [eu-west-1, mars-1] }", "backbone.regions: found 'mars-1'" },
        { "backbone: { round-trips: empty.graphml }", "backbone.round-trips" },
        { "consensus: { client: mars-1 }", "consensus.client" },
        { "consensus: { replies: 4 }", "consensus.replies" },
        {
            "learning: { mode: timing-only }\n"
                + "network: { placement: uniform, cell-radius: 100 m, min-distance: 100 m, device-spacing: 20 m, "
                + "devices-per-mec: 40 }",
            "network.devices-per-mec"
        },
        {
            "learning: { partition: label-shards, samples-per-device: 4, shards-per-device: 5 }",
            "learning.shards-per-device"
        },
        { "learning: { data: idx, data-directory: . }", "learning.data-directory" },
        {
            "episodes: 10000\nnetwork: { mec-nodes: 1000, devices-per-mec: 10 }\nlearning: { mode: timing-only }",
            "events"
        },
    };

    [Theory]
    [MemberData(nameof(Unusable))]
    public void Validate_and_run_report_the_same_error(string yaml, string named)
    {
        _cli.Write("empty.graphml", """
            <graphml xmlns="http://graphml.graphdrawing.org/xmlns"><graph edgedefault="undirected"/></graphml>
            """);
        var file = Path.Combine(_cli.Folder, _cli.Write("study.yaml", yaml));
        var output = Path.Combine(_cli.Folder, "out");

        var validated = InProcessCli.RunReal("validate", file);
        var run = InProcessCli.RunReal("run", file, "--output", output, "--progress", "off");

        Assert.Equal((2, 2), (validated.ExitCode, run.ExitCode));
        var problem = validated.Error.Split('\n')[0];
        Assert.Matches(@"study\.yaml:\d+:\d+: ", problem);
        Assert.Contains(named, problem, StringComparison.Ordinal);
        Assert.Contains(problem, run.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(output));
    }

    [Fact]
    public void A_sweep_point_whose_devices_do_not_fit_is_rejected_before_running()
    {
        var file = Path.Combine(_cli.Folder, _cli.Write("study.yaml", """
            network: { placement: uniform, cell-radius: 100 m, min-distance: 100 m, device-spacing: 20 m }
            learning: { mode: timing-only }
            compare: { delay-devices: [2, 40], delay-replications: 2 }
            """));

        var result = InProcessCli.RunReal("validate", file);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(
            "study.yaml:3:27: compare.delay-devices: network.devices-per-mec: only", result.Error,
            StringComparison.Ordinal);
    }

    /// <summary>In one of them the hot spot is so close to a base station that a part of it is not free.</summary>
    [Theory]
    [InlineData("1", 0)]
    [InlineData("5", 2)]
    public void Devices_need_room_in_every_replication(string replications, int exitCode)
    {
        var file = Path.Combine(_cli.Folder, _cli.Write("study.yaml", """
            scheme: vanilla-ideal
            network: { mec-nodes: 7, devices-per-mec: 500 }
            learning: { mode: timing-only }
            """));

        Assert.Equal(exitCode, InProcessCli.RunReal("validate", file, "--replications", replications).ExitCode);
    }

    [Fact]
    public void Many_devices_are_valid_without_training()
    {
        var file = Path.Combine(_cli.Folder, _cli.Write("study.yaml", """
            scheme: vanilla-ideal
            network: { mec-nodes: 200, devices-per-mec: 500, placement: uniform }
            learning: { mode: timing-only }
            """));

        Assert.Equal(0, InProcessCli.RunReal("validate", file).ExitCode);
    }

    public void Dispose() => _cli.Dispose();
}
