using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Who downloads the model, and who is waited for, if devices are offline, busy or not hired.</summary>
public class AbsenceTests
{
    private const long ModelBits = 32 * 10_000;
    private const string Asynchronous = "flchain.mode=asynchronous";

    public static TheoryData<int> Seeds => [1, 2, 3, 4];

    [Theory]
    [InlineData("flchain")]
    [InlineData("vanilla-plain")]
    public void Under_a_budget_each_hired_device_downloads_once(string design)
    {
        var run = Run(design, "incentive=stackelberg", "budget=0.01", "collection.sample=0.5");

        Assert.All(run.Reports, report =>
        {
            Assert.InRange(report.Counts.Selected, 1, 5);
            Assert.Equal(report.Counts.Selected * ModelBits, report.Effort.DownlinkBits);
        });
    }

    [Theory]
    [InlineData("blockfl-pow", "updates")]
    [InlineData("blockfl-pow", "model")]
    [InlineData("blockfl-bft", "model")]
    public void Under_a_budget_a_device_that_comes_online_gets_no_block(string design, string download)
    {
        var run = Run(
            design, "incentive=stackelberg", "budget=0.02", "movement.churn=0.3", $"blockfl.download={download}");

        // Each hired device may fetch the model, and gets a block whose header is smaller than a model.
        long GetLimit(int hired) => hired * (2 + (download == "model" ? 1 : hired)) * ModelBits;
        Assert.Contains(run.Reports, report => report.Counts.Selected > 0);
        Assert.All(
            run.Reports, report => Assert.InRange(report.Effort.DownlinkBits, 0, GetLimit(report.Counts.Selected)));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void In_blockfl_bft_only_devices_that_were_offline_download_the_model(int seed)
    {
        var run = SchemeRuns.Create("blockfl-bft", "movement.churn=0.1", "episodes=12", $"seed={seed}");
        var trainers = new List<int[]>();
        run.EpisodeSettled += episode => trainers.Add([.. episode.Work.Updates.Select(update => update.Device)]);

        var downloads = SchemeRuns.Execute(run).Reports.Select(report => report.Delay.Download > SimDuration.Zero);

        Assert.Contains(true, downloads);
        Assert.Equal([false, .. trainers.Zip(trainers[1..], (before, now) => now.Except(before).Any())], downloads);
    }

    [Fact]
    public void Only_the_devices_of_an_asynchronous_block_download_its_model() => Assert.All(
        Run("flchain", Asynchronous, "flchain.block-share=0.25").Reports,
        report => Assert.Equal(3 * ModelBits, report.Effort.DownlinkBits));

    [Theory]
    [InlineData("collection.drop-out=0.3")]
    [InlineData("movement.churn=0.3")]
    [InlineData("collection.drop-out=0.95")]
    public void An_asynchronous_block_closes_when_no_update_can_come(string absence)
    {
        var run = Run("flchain", Asynchronous, "flchain.block-share=1", absence);

        Assert.Equal(Run("flchain", absence).Reports.Select(one => one.Counts.Aggregated),
            run.Reports.Select(one => one.Counts.Aggregated));
        Assert.All(run.Reports, report => Assert.InRange(report.Delay.Total.TotalSeconds, 0, 10));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("blockfl-bft")]
    [InlineData("blade-fl")]
    public void No_block_is_due_if_all_workers_drop_out(string design)
    {
        var run = Run(design, "network.devices-per-mec=1", "collection.drop-out=0.9");

        Assert.Contains(run.Reports, report => report.Counts.Aggregated == 0);
        Assert.All(run.Reports, report => Assert.Equal(0, report.Counts.Lost));
    }

    [Theory]
    [InlineData("blockfl-bft")]
    [InlineData("blade-fl")]
    public void No_block_is_due_if_a_budget_hires_nobody(string design) => Assert.All(
        Run(design, "incentive=stackelberg", "budget=0.000001").Reports,
        report => Assert.Equal((0, 0), (report.Counts.Aggregated, report.Counts.Lost)));

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Late_clients_of_blade_fl_may_go_offline(int seed) => Assert.All(
        Run("blade-fl", "collection.deadline=20 ms", "movement.churn=0.3", $"seed={seed}").Reports,
        report => Assert.Equal(report.Counts.Selected, report.Incentive.Late));

    private static FinishedRun Run(string design, params string[] settings) =>
        SchemeRuns.Run(design, ["episodes=8", "learning.parameters=10000", "radio.downlink=unicast", .. settings]);
}
