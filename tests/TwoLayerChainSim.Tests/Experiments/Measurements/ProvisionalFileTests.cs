using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Tests.Experiments.Measurements;

public class ProvisionalFileTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_our_unchanged_files_are_removed_also_after_a_kill_at_any_step(bool hasManifest)
    {
        var interrupted = new MemoryStore();
        using (var folder = Open(interrupted))
        {
            folder.IsProvisional = true;
            Array.ForEach(["old.csv", "edited.csv", "again.csv", "figures/old.svg"], name => folder.Write(name, "1"));
            folder.WritePicture("figures/old.png", [1]);
            if (hasManifest)
            {
                folder.Finish(SampleExperiment.Facts with { IsInterrupted = true });
            }
        }

        interrupted.Write(Path.Combine(SampleExperiment.Folder, "edited.csv"), "2"u8);
        interrupted.Write(Path.Combine(SampleExperiment.Folder, "mine.csv"), "1"u8);
        var undisturbed = Complete(interrupted.Restart(afterPowerLoss: false));

        Assert.Equal(
            ["again.csv", "config.yaml", "edited.csv", "manifest.json", "mine.csv", "timing.json"],
            undisturbed.ListEntries(SampleExperiment.Folder));
        Assert.All(Enumerable.Range(0, undisturbed.Steps), step =>
        {
            var killed = interrupted.Restart(afterPowerLoss: false, killedAt: step);
            Assert.Throws<KilledException>(() => Complete(killed));
            Assert.Equal(undisturbed.Files.Keys, Complete(killed.Restart(afterPowerLoss: false)).Files.Keys);
        });
    }

    private static MemoryStore Complete(MemoryStore store)
    {
        using var folder = Open(store);
        folder.Write("again.csv", "1");
        folder.Finish(SampleExperiment.Facts);
        return store;
    }

    private static ResultFolder Open(MemoryStore store) => ResultFolder.Create(
        new ResultLocation { Output = SampleExperiment.Folder, Resume = true }, SampleExperiment.Plan, store,
        new SampleExperiment.FixedClock());
}
