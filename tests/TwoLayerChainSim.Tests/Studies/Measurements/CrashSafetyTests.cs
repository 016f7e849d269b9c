using System.Text.Json;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>
/// Tests that a failure at any disk step leaves each file complete or absent, a folder with a manifest valid, and every
/// journalled run readable.
/// </summary>
/// <remarks>Each test repeats <see cref="CrashSample"/> with a failure at step k, for every k.</remarks>
public class CrashSafetyTests
{
    private static readonly IReadOnlyDictionary<string, byte[]> Undisturbed = UndisturbedFiles(out StepsOfARun);
    private static readonly int StepsOfARun;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_kill_at_any_step_leaves_complete_files_and_all_kept_replications(bool powerIsLost)
    {
        for (var k = 0; k < StepsOfARun; k++)
        {
            var store = new MemoryStore { MishapAt = k, Mishap = Mishap.Killed };
            var kept = RunUntilKilled(store);

            Assert.Equal(string.Empty, FindDamage(store.Restart(powerIsLost), kept, $"killed at step {k}"));
        }
    }

    [Fact]
    public void After_a_kill_at_any_step_the_next_run_gives_the_undisturbed_files()
    {
        for (var k = 0; k < StepsOfARun; k++)
        {
            var store = new MemoryStore { MishapAt = k, Mishap = Mishap.Killed };
            RunUntilKilled(store);

            var next = store.Restart(afterPowerLoss: false);
            CrashSample.Run(next, force: true);

            AssertUndisturbed(next);
        }
    }

    /// <summary>
    /// The first process is killed at each step in turn, and the second at another step. The third finishes.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Category", "LongRandom")]
    public void After_two_kills_at_any_step_a_resumed_run_gives_the_undisturbed_files(bool powerIsLost)
    {
        for (var k = 0; k < StepsOfARun; k++)
        {
            var first = new MemoryStore { MishapAt = k, Mishap = Mishap.Killed };
            RunUntilKilled(first);
            var second = first.Restart(powerIsLost, killedAt: k * 7 % StepsOfARun);
            var kept = ReadJournalledRuns(second);
            var again = new List<ReplicationResult>();
            try
            {
                CrashSample.Run(second, resume: true, appended: again.Add);
            }
            catch (KilledException)
            {
                // The process may also finish before that step.
            }

            var third = second.Restart(powerIsLost);
            CrashSample.Run(third, resume: true);

            Assert.DoesNotContain(again, result => kept.Contains(result.Run));
            AssertUndisturbed(third);
        }
    }

    [Fact]
    public void An_interrupted_folder_is_valid_and_can_be_resumed()
    {
        for (var count = 0; count < CrashSample.Results.Count; count++)
        {
            var store = new MemoryStore();
            CrashSample.Run(store, results: CrashSample.Results.Take(count));
            Assert.Equal("interrupted", ResultReader.Open(SampleExperiment.Folder, store).Status);
            Assert.Equal(count, ReadJournalledRuns(store).Count);

            CrashSample.Run(store, resume: true);

            AssertUndisturbed(store);
        }
    }

    [Fact]
    public void A_refused_step_is_reported_in_a_sentence_and_loses_nothing()
    {
        for (var k = 0; k < StepsOfARun; k++)
        {
            var store = new MemoryStore { MishapAt = k, Mishap = Mishap.Refused };
            var kept = new List<ReplicationResult>();

            var exception = Assert.Throws<ResultFolderException>(() => CrashSample.Run(store, appended: kept.Add));

            Assert.Contains(SampleExperiment.Folder, exception.Message, StringComparison.Ordinal);
            Assert.Contains("No space left on device", exception.Message, StringComparison.Ordinal);
            Assert.False(exception.IsBadInput);
            Assert.Equal(string.Empty, FindDamage(store.Restart(afterPowerLoss: false), kept, $"refused at step {k}"));
        }
    }

    /// <summary>A full disk may leave half a line. Appending to it would corrupt the next line too.</summary>
    [Fact]
    public void After_a_refused_replication_the_journal_takes_no_other_and_stays_readable()
    {
        var store = new MemoryStore { MishapAt = FindFirstStep(CrashSample.Results[1]), Mishap = Mishap.Refused };
        var location = new ResultLocation { Output = SampleExperiment.Folder };
        using var folder = ResultFolder.Create(location, CrashSample.Plan, store, new SampleExperiment.FixedClock());
        folder.Append(CrashSample.Results[0]);
        Assert.Throws<ResultFolderException>(() => folder.Append(CrashSample.Results[1]));

        Assert.Throws<ResultFolderException>(() => folder.Append(CrashSample.Results[2]));

        var journal = ReadFiles(store)[ReplicationJournal.FileName];
        Assert.Equal(
            CrashSample.Results[0].Run,
            Assert.Single(ReplicationJournal.ReadRuns(new MemoryStream(journal))).Result.Run);
    }

    /// <summary>Positive control: the checker must detect a file that is overwritten in place.</summary>
    [Fact]
    public void The_checker_notices_a_writer_in_place()
    {
        var damaged = 0;
        for (var k = 0; k < Undisturbed.Count; k++)
        {
            var store = new MemoryStore { MishapAt = k, Mishap = Mishap.Killed };
            Assert.Throws<KilledException>(() =>
            {
                foreach (var (name, content) in Undisturbed)
                {
                    store.Write(Path.Combine(SampleExperiment.Folder, name), content);
                }
            });
            damaged += FindDamage(store.Restart(afterPowerLoss: false), [], "in place").Length > 0 ? 1 : 0;
        }

        Assert.Equal(Undisturbed.Count, damaged);
    }

    /// <summary>Positive control: without a flush, a power loss leaves empty files under their final names.</summary>
    [Fact]
    public void The_checker_notices_a_missing_flush()
    {
        var store = new MemoryStore { IgnoresSync = true };
        CrashSample.Run(store);

        Assert.NotEqual(string.Empty, FindDamage(store.Restart(afterPowerLoss: true), CrashSample.Results, "no flush"));
    }

    /// <summary>
    /// Positive control: a run that swallows a disk error seems to succeed, and the checker must detect it.
    /// </summary>
    [Fact]
    public void The_checker_notices_a_swallowed_error()
    {
        var noticed = 0;
        for (var k = 0; k < StepsOfARun; k++)
        {
            var store = new MemoryStore { MishapAt = k, Mishap = Mishap.Refused, SwallowsErrors = true };
            try
            {
                CrashSample.Run(store);
                noticed += FindDamage(store, CrashSample.Results, "swallowed").Length > 0 ? 1 : 0;
            }
            catch (Exception e) when (e is KeyNotFoundException or FormatException)
            {
                // The run itself fails on the missing or truncated file.
                noticed++;
            }
        }

        // The other steps, such as creating a folder again, may fail without harm.
        Assert.True(noticed >= Undisturbed.Count, $"{noticed} of {StepsOfARun} were noticed");
    }

    [Fact]
    public void The_sample_writes_every_format_of_a_figure()
    {
        var extensions = Undisturbed.Keys
            .Where(name => name.StartsWith("figures", StringComparison.Ordinal))
            .Select(name => Path.GetExtension(name));

        Assert.Equal([".csv", ".png", ".svg", ".tex"], extensions);
    }

    private static void AssertUndisturbed(MemoryStore store)
    {
        var files = ReadFiles(store);
        Assert.Equal(Undisturbed.Keys, files.Keys);
        Assert.All(
            Undisturbed.Where(file => file.Key != RunTiming.FileName),
            file => Assert.Equal(file.Value, files[file.Key]));
    }

    private static HashSet<RunKey> ReadJournalledRuns(MemoryStore store) =>
        ReadFiles(store).TryGetValue(ReplicationJournal.FileName, out var journal)
            ? [.. ReplicationJournal.ReadRuns(new MemoryStream(journal)).Select(run => run.Result.Run)]
            : [];

    private static int FindFirstStep(ReplicationResult replication)
    {
        var store = new MemoryStore();
        var step = 0;
        CrashSample.Run(store, results: CrashSample.Results.Select(result =>
        {
            step = result.Run == replication.Run ? store.Steps : step;
            return result;
        }));
        return step;
    }

    private static List<ReplicationResult> RunUntilKilled(MemoryStore store)
    {
        var kept = new List<ReplicationResult>();
        Assert.Throws<KilledException>(() => CrashSample.Run(store, appended: kept.Add));
        return kept;
    }

    /// <summary>Returns a description of the first damage in the folder; empty if there is none.</summary>
    private static string FindDamage(MemoryStore store, IReadOnlyList<ReplicationResult> kept, string when)
    {
        var files = ReadFiles(store);
        foreach (var (name, content) in files.Where(file => IsFinal(file.Key)))
        {
            if (name == RunTiming.FileName ? !IsJson(content) : !Undisturbed[name].AsSpan().SequenceEqual(content))
            {
                return $"{when}: {name} is torn";
            }
        }

        if (files.ContainsKey(Manifest.FileName))
        {
            try
            {
                ResultReader.Open(SampleExperiment.Folder, store);
            }
            catch (ResultFolderException e)
            {
                return $"{when}: {e.Message}";
            }
        }

        var found = files.TryGetValue(ReplicationJournal.FileName, out var journal)
            ? ReplicationJournal.ReadRuns(new MemoryStream(journal)).SelectMany(run => run.Result.Rows()).ToArray()
            : files.TryGetValue("metrics.csv", out var csv)
                ? [.. MetricCsv.Read(new MemoryStream(csv)).Rows]
                : [];
        var lost = kept.SelectMany(result => result.Rows()).Except(found).FirstOrDefault();
        return lost is null ? string.Empty : $"{when}: {lost} is lost";
    }

    private static bool IsJson(byte[] content)
    {
        try
        {
            using var document = JsonDocument.Parse(content);
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static bool IsFinal(string name) =>
        !name.EndsWith(ResultFolder.TemporaryEnding, StringComparison.Ordinal)
        && name is not (ResultFolder.LockName or ResultFiles.ListName or ReplicationJournal.FileName);

    private static SortedDictionary<string, byte[]> ReadFiles(MemoryStore store)
    {
        var folder = SampleExperiment.Folder + Path.DirectorySeparatorChar;
        return new SortedDictionary<string, byte[]>(
            store.Files.Where(file => file.Key.StartsWith(folder, StringComparison.Ordinal))
                .ToDictionary(file => file.Key[folder.Length..], file => file.Value), StringComparer.Ordinal);
    }

    private static SortedDictionary<string, byte[]> UndisturbedFiles(out int steps)
    {
        var store = new MemoryStore();
        CrashSample.Run(store);
        steps = store.Steps;
        return ReadFiles(store);
    }
}
