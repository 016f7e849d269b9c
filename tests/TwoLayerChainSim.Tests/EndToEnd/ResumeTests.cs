using System.Diagnostics;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// A run that was killed is continued by <c>--resume</c> and ends with the bytes of an undisturbed one. What the disk may do at
/// each single step of the program is in <see cref="Experiments.Measurements.CrashSafetyTests"/>; here real processes are killed.
/// </summary>
public sealed class ResumeTests : IDisposable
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

    private readonly CliRunner _cli = new();
    private readonly SortedDictionary<string, string> _undisturbed;
    private readonly TimeSpan _duration;

    public ResumeTests()
    {
        _cli.Write("small.yaml", Yaml);
        var clock = Stopwatch.StartNew();
        Assert.Equal(0, CliRunner.Finish(Compare("undisturbed")).ExitCode);
        _duration = clock.Elapsed;
        _undisturbed = Hashes("undisturbed");
    }

    [Fact]
    public void After_50_kills_at_random_moments_every_folder_ends_like_an_undisturbed_one()
    {
        const int kills = 25;
        var left = new List<int>();
        Parallel.For(0, 2, chain =>
        {
            var moments = new Random(chain);
            var folder = $"chain-{chain}-0";
            for (var killed = 0; killed < kills;)
            {
                using var process = Compare(folder, "--resume");

                // Runs end in a short part of the whole time, which random moments may all miss.
                if (killed % 2 == 0 ? process.WaitForExit(moments.NextDouble() * _duration) : EndsBeforeAnotherRun(process, folder))
                {
                    Assert.Equal(0, process.ExitCode);
                    Assert.Equal(_undisturbed, Hashes(folder));
                    folder = $"chain-{chain}-{killed}";
                    continue;
                }

                process.Kill();
                process.WaitForExit();
                killed++;
                lock (left)
                {
                    left.Add(RunsIn(folder));
                }
            }

            Assert.Equal(0, CliRunner.Finish(Compare(folder, "--resume")).ExitCode);
            Assert.Equal(_undisturbed, Hashes(folder));
        });

        Assert.Equal(2 * kills, left.Count);
        Assert.Contains(left, runs => runs is > 0 and < Runs);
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
        var older = File.ReadAllText(manifest).Replace("\"version\": \"", "\"version\": \"0.0.", StringComparison.Ordinal);
        File.WriteAllText(manifest, older);
        var finished = CliRunner.Finish(Compare("undisturbed", "--resume"));
        Assert.Equal(0, finished.ExitCode);
        Assert.Contains("complete already, of version 0.0.", finished.Out, StringComparison.Ordinal);

        string Refused(params string[] more)
        {
            var result = CliRunner.Finish(Compare("undisturbed", ["--resume", .. more]));
            Assert.Equal(2, result.ExitCode);
            return result.Error;
        }
    }

    public void Dispose() => _cli.Dispose();

    private Process Compare(string output, params string[] more) =>
        _cli.Start(["compare", "small.yaml", "--progress", "off", "--output", output, .. more]);

    private SortedDictionary<string, string> Hashes(string folder) => ResultFolderCheck.Hashes(Path.Combine(_cli.Folder, folder));

    /// <summary>Waits until a process has kept one more run, or has ended.</summary>
    private bool EndsBeforeAnotherRun(Process process, string folder)
    {
        for (var kept = Math.Max(0, RunsIn(folder)); RunsIn(folder) <= kept;)
        {
            if (process.WaitForExit(TimeSpan.FromMilliseconds(1)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Finished runs in the journal that a killed process left.</summary>
    private int RunsIn(string folder)
    {
        try
        {
            return File.ReadAllText(Path.Combine(_cli.Folder, folder, "journal.ndjson")).Count(character => character == '\n') - 1;
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return 0; // Not begun, or ended meanwhile.
        }
    }
}
