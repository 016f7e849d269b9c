using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class ResultFilesTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_our_unchanged_files_are_removed_also_after_a_kill_at_any_step(bool hasManifest)
    {
        var interrupted = new MemoryStore();
        using (var folder = Open(interrupted))
        {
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

    [Theory]
    [InlineData("summary.csv", true)]
    [InlineData("config.yaml", true)]
    [InlineData("manifest.json", true)]
    [InlineData("timing.json", true)]
    [InlineData(".lock", true)]
    [InlineData("again.csv", false)]
    [InlineData("figures/again.png", false)]
    public void A_file_that_the_user_added_or_changed_is_kept_until_it_is_moved(string name, bool isRefusedAtOnce)
    {
        var store = new MemoryStore();
        void Publish(bool isInterrupted)
        {
            using var folder = Open(store);
            Array.ForEach(["again.csv", "figures/again.svg"], file => folder.Write(file, $"{isInterrupted}"));
            folder.WritePicture("figures/again.png", [1]);
            folder.Finish(SampleExperiment.Facts with { IsInterrupted = isInterrupted });
        }

        Publish(isInterrupted: true);
        var path = Path.Combine([SampleExperiment.Folder, .. name.Split('/')]);
        store.Write(path, "mine"u8);

        var refusal = Assert.Throws<ResultFolderException>(() => Publish(isInterrupted: false));

        Assert.Contains(name, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(isRefusedAtOnce, refusal.IsBadInput);
        Assert.Equal("mine"u8, store.Read(path));
        store.Delete(path);
        Publish(isInterrupted: false);
        Assert.DoesNotContain(store.Files.Keys, file => file.EndsWith(".tmp", StringComparison.Ordinal));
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
