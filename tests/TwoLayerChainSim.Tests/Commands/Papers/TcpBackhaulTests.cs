using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Deployments;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>Checks the time between sites against measurements with Linux's TCP.</summary>
public class TcpBackhaulTests
{
    private static readonly ReproductionSettings Settings = new();

    [Theory]
    [InlineData("flows", true)]
    [InlineData("store-and-forward", false)]
    public void Flows_meet_every_bound_and_store_and_forward_meets_none(string transfer, bool meetsBound)
    {
        var errors = new RelativeErrors(
            from network in TcpNetwork.ReadAll()
            from measured in network.Seconds
            select (measured.Value, network.Replay(measured.Key, transfer, Settings)));

        Assert.Equal(24, errors.Signed.Length);
        Assert.Equal(meetsBound, errors.Median <= 8);
        Assert.Equal(meetsBound, errors.CountWithin(15) >= 20);
        Assert.Equal(meetsBound, errors.Worst <= 25);
    }

    [Fact]
    public void The_record_has_the_errors_of_the_program()
    {
        var comparison = new TcpBackhaul();
        var run = new ReproductionRun(comparison, comparison.Run(Settings));
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, ReproductionPage.FileName));

        Assert.Empty(RecordedVerdicts.OfThisVersion.Changes(run));
        Assert.All(run.Findings, row => Assert.Contains(row.Finding.Found, page, StringComparison.Ordinal));
    }

    [Fact]
    public void Errors_of_opposite_signs_do_not_cancel()
    {
        var errors = new RelativeErrors([(10, 7), (10, 11), (10, 12)]);

        Assert.Equal("median 20 %, worst 30 %; 1 of 3 within 15 %", errors.Describe(15, showsSigns: false));
        Assert.Equal("median 20 %, from −30 to +20 %; 2 of 3 within 25 %", errors.Describe(25, showsSigns: true));
    }
}
