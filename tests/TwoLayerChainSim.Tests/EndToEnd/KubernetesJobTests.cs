using System.Diagnostics;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using YamlDotNet.RepresentationModel;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command of deploy/kubernetes/study.yaml, with a process as the stand-in for each pod.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public sealed class KubernetesJobTests
{
    private const string Locks = "/proc/locks";
    private const string PartFolder = "results/parts/part-1-of-20";

    [ProgramFact($"flock --shared --no-fork {Locks} true")]
    public async Task A_second_pod_for_an_index_waits_for_the_first_and_does_not_fail_the_job()
    {
        // The study is too long to finish, so the first pod has the part's folder until it is stopped.
        using var cli = CreateVolumes();
        using var first = new Pod(cli);
        await first.WaitUntilAsync(() => File.Exists(Path.Combine(cli.Folder, PartFolder, "journal.ndjson")));
        using var second = new Pod(cli);
        await second.WaitUntilAsync(() => second.IsWaitingForLock);

        var firstResult = first.Stop();
        await second.WaitUntilAsync(() => second.HeldLockCount == 2); // The lock of the index and that of the folder.
        var secondResult = second.Stop();

        Assert.All([firstResult, secondResult], result =>
        {
            Assert.DoesNotContain($"{result.ExitCode}", ReadCodesThatFailTheJob());
            Assert.Equal(143, result.ExitCode);

            // A flock that SIGTERM kills gives 143 too, so check that the signal reached the simulator.
            Assert.Contains("Finished runs are saved", result.Error, StringComparison.Ordinal);
        });
    }

    private static CliRunner CreateVolumes()
    {
        var cli = new CliRunner();
        Directory.CreateDirectory(Path.Combine(cli.Folder, "results"));
        Directory.CreateDirectory(Path.Combine(cli.Folder, "study"));
        cli.Write("study/study.yaml", """
            scheme: vanilla-plain
            episodes: 100000
            replications: 20
            learning: {mode: timing-only}
            sweep: {axes: ["network.devices-per-mec=10"]}
            """);
        return cli;
    }

    private static YamlNode ReadJobSpec()
    {
        using var file = File.OpenText(Path.Combine(SourceTree.Root, "deploy", "kubernetes", "study.yaml"));
        var yaml = new YamlStream();
        yaml.Load(file);
        return yaml.Documents[0].RootNode["spec"];
    }

    private static IEnumerable<string> ReadList(YamlNode list) => ((YamlSequenceNode)list).Select(item => $"{item}");

    private static IEnumerable<string> ReadCodesThatFailTheJob() =>
        ((YamlSequenceNode)ReadJobSpec()["podFailurePolicy"]["rules"])
            .Where(rule => $"{rule["action"]}" == "FailJob")
            .SelectMany(rule => ReadList(rule["onExitCodes"]["values"]));

    /// <summary>A process with the container's command line, whose volumes are in the runner's folder.</summary>
    private sealed class Pod : IDisposable
    {
        private readonly Process _process;

        public Pod(CliRunner cli)
        {
            var container = ReadJobSpec()["template"]["spec"]["containers"][0];
            string[] words =
            [
                .. ReadList(container["command"]).Concat(ReadList(container["args"])).Select(word =>
                    Regex.Replace(word, "^/(study|results)/", "$1/")
                        .Replace("/app/twolayerchain.dll", cli.Program, StringComparison.Ordinal)
                        .Replace("$(JOB_COMPLETION_INDEX)", "0", StringComparison.Ordinal)
                        .Replace("$(THREADS)", "1", StringComparison.Ordinal)),
            ];

            // A process group stands in for the container, so that nothing outlives the main process.
            var start = new ProcessStartInfo("setsid", words)
            {
                WorkingDirectory = cli.Folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment = { ["JOB_COMPLETION_INDEX"] = "0" },
            };
            _process = Process.Start(start)!;
        }

        public bool IsWaitingForLock => CountLocks(marker: "-> ") > 0;

        public int HeldLockCount => CountLocks(marker: "");

        /// <summary>Waits until the condition holds or the process has ended.</summary>
        public async Task WaitUntilAsync(Func<bool> condition)
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
            while (!_process.HasExited && !condition())
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), timeout.Token);
            }
        }

        /// <summary>Sends SIGTERM to the main process only, as Kubernetes does, and waits for its end.</summary>
        public CliResult Stop()
        {
            Signal("TERM", _process.Id);
            _process.WaitForExit(TimeSpan.FromMinutes(1));
            Signal("KILL", -_process.Id);
            return CliRunner.Finish(_process);
        }

        public void Dispose()
        {
            _process.Kill(entireProcessTree: true);
            _process.WaitForExit();
            _process.Dispose();
        }

        /// <summary>Sends a signal to a process, or to a group if the id is negative. Either may have ended.</summary>
        private static void Signal(string name, int id)
        {
            var start = new ProcessStartInfo("kill", ["-s", name, "--", $"{id}"]) { RedirectStandardError = true };
            using var kill = Process.Start(start)!;
            kill.WaitForExit();
        }

        /// <remarks>The kernel repeats a line if another process takes a lock between two reads of the list.</remarks>
        private int CountLocks(string marker) =>
            Regex.Matches(File.ReadAllText(Locks), $@": {marker}FLOCK +ADVISORY +WRITE +{_process.Id} (?<file>\S+)")
                .DistinctBy(match => match.Groups["file"].Value).Count();
    }
}
