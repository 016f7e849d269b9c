using System.Diagnostics;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// Tests that <c>--resume</c> continues a killed process and gives the bytes of an undisturbed run. They kill real
/// processes; <see cref="CrashSafetyTests"/> covers failures at each single disk step.
/// </summary>
[Trait("Category", "EndToEnd")]
public sealed class ResumeTests(ResumeTests.UndisturbedRun undisturbed) : IClassFixture<ResumeTests.UndisturbedRun>
{
    private const int Runs = 25;

    private const string Yaml = """
        name: small
        episodes: 1
        network:
          mec-nodes: 4
          devices-per-mec: 2
        learning:
          mode: timing-only
        compare:
          delay-replications: 5
          delay-episodes: 1
          delay-devices: [2]

        """;

    private readonly CliRunner _cli = undisturbed.Cli;
    private readonly SortedDictionary<string, string> _undisturbed = undisturbed.Hashes;
    private readonly TimeSpan _duration = undisturbed.Duration;

    [Fact]
    public void After_4_kills_at_random_moments_every_folder_ends_like_an_undisturbed_one() => KillAndResume(kills: 2);

    [Fact]
    [Trait("Category", "LongRandom")]
    public void After_50_kills_at_random_moments_every_folder_ends_like_an_undisturbed_one() =>
        Assert.Contains(KillAndResume(kills: 25), runs => runs is > 0 and < Runs);

    /// <summary>Kills each of two chains of processes. Returns the number of journalled runs after each kill.</summary>
    private List<int> KillAndResume(int kills)
    {
        var left = new List<int>();
        Parallel.For(0, 2, chain =>
        {
            var moments = new Random(chain);
            var folder = $"chain-{kills}-{chain}-0";
            for (var killed = 0; killed < kills;)
            {
                using var process = Compare(folder, "--resume");

                // The runs take only a small part of the process's time, so random moments may all miss them.
                // Every second kill therefore waits for the next journalled run.
                var hasEnded = killed % 2 == 0
                    ? process.WaitForExit(moments.NextDouble() * _duration)
                    : EndsBeforeAnotherRun(process, folder);
                if (hasEnded)
                {
                    Assert.Equal(0, process.ExitCode);
                    Assert.Equal(_undisturbed, Hashes(folder));
                    folder = $"chain-{kills}-{chain}-{killed}";
                    continue;
                }

                process.Kill();
                process.WaitForExit();
                killed++;
                lock (left)
                {
                    left.Add(CountJournalledRuns(folder));
                }
            }

            Assert.Equal(0, CliRunner.Finish(Compare(folder, "--resume")).ExitCode);
            Assert.Equal(_undisturbed, Hashes(folder));
        });

        Assert.Equal(2 * kills, left.Count);
        return left;
    }

    [Fact]
    public void Of_two_processes_at_once_one_writes_and_the_other_harms_nothing()
    {
        using var one = Compare("shared", "--resume");
        using var other = Compare("shared", "--resume");
        CliResult[] results = [CliRunner.Finish(one), CliRunner.Finish(other)];

        Assert.Contains(results, result => result.ExitCode == 0);
        Assert.All(results.Where(result => result.ExitCode != 0), result =>
        {
            Assert.Equal(2, result.ExitCode);
            Assert.Contains("another run is writing to", result.Error, StringComparison.Ordinal);
        });
        Assert.Equal(_undisturbed, Hashes("shared"));
    }

    [Fact]
    public void Results_that_were_begun_differently_are_refused_with_the_difference()
    {
        var folder = Path.Combine(_cli.Folder, "undisturbed");
        Assert.Contains("episodes was 1, is 3", Refused("--set", "episodes=3"), StringComparison.Ordinal);

        var manifest = Path.Combine(folder, "manifest.json");
        var older =
            File.ReadAllText(manifest).Replace("\"version\": \"", "\"version\": \"0.0.", StringComparison.Ordinal);
        File.WriteAllText(manifest, older);
        Assert.Contains("finished it, and the numbers of this build can differ", Refused());

        string Refused(params string[] more)
        {
            var result = CliRunner.Finish(Compare("undisturbed", ["--resume", .. more]));
            Assert.Equal(2, result.ExitCode);
            return result.Error;
        }
    }

    private static Process StartCompare(CliRunner cli, string output, params string[] more) =>
        cli.Start(["compare", "small.yaml", "--progress", "off", "--output", output, .. more]);

    private Process Compare(string output, params string[] more) => StartCompare(_cli, output, more);

    private SortedDictionary<string, string> Hashes(string folder) =>
        ResultFolderCheck.Hashes(Path.Combine(_cli.Folder, folder));

    /// <summary>
    /// Waits until the process has journalled one more run or has ended. Returns whether it has ended.
    /// </summary>
    private bool EndsBeforeAnotherRun(Process process, string folder)
    {
        for (var kept = Math.Max(0, CountJournalledRuns(folder)); CountJournalledRuns(folder) <= kept;)
        {
            if (process.WaitForExit(TimeSpan.FromMilliseconds(1)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the number of finished runs in a folder's journal.</summary>
    private int CountJournalledRuns(string folder)
    {
        try
        {
            return File.ReadAllText(Path.Combine(_cli.Folder, folder, "journal.ndjson"))
                .Count(character => character == '\n') - 1;
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return 0; // Not begun, or ended meanwhile.
        }
    }

    /// <summary>
    /// The reference run, which all tests share. Its hashes are taken before a test changes its folder.
    /// </summary>
    public sealed class UndisturbedRun : IDisposable
    {
        public UndisturbedRun()
        {
            Cli.Write("small.yaml", Yaml);
            var clock = Stopwatch.StartNew();
            using var process = StartCompare(Cli, "undisturbed");
            Assert.Equal(0, CliRunner.Finish(process).ExitCode);
            Duration = clock.Elapsed;
            Hashes = ResultFolderCheck.Hashes(Path.Combine(Cli.Folder, "undisturbed"));
        }

        internal CliRunner Cli { get; } = new();

        internal TimeSpan Duration { get; }

        internal SortedDictionary<string, string> Hashes { get; }

        public void Dispose() => Cli.Dispose();
    }
}
