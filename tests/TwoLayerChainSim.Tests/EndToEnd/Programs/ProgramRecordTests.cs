using System.Security.Cryptography;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A result reruns and resumes with its unchanged programs, and rejects changed ones.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ProgramRecordTests : IDisposable
{
    private static readonly string[] Small =
        ["--threads", "1", "--set", "replications=1", "--set", "learning.mode=timing-only"];

    private readonly ProgramFolder _folder = new("import helper\nserve(net, train, score)");

    public ProgramRecordTests() => WriteHelper(1);

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void A_result_reruns_without_warnings_until_an_imported_module_changes()
    {
        AssertDone(_folder.Study("run", "results", Small));
        var rerun = Rerun("run", "again");
        AssertDone(rerun);
        Assert.DoesNotContain("has no effect", rerun.Error, StringComparison.Ordinal);
        Assert.Equal(Read("results/metrics.csv"), Read("again/metrics.csv"));

        WriteHelper(2);
        AssertRejected(Rerun("run", "changed"), "it or a module that it imports has changed");
        AssertRejected(_folder.Study("run", "results", [.. Small, "--resume"]), "learning.program-sha256 was");
        AssertDone(Rerun("run", "accepted", "--set", "learning.program-sha256=any"));

        File.Delete(_folder.PathOf("model.py"));
        AssertRejected(Rerun("run", "missing"), "are missing");
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void A_program_below_the_current_folder_is_found_by_its_hash()
    {
        using var cli = new CliRunner();
        foreach (var name in (string[])["a decoy", "study"])
        {
            Directory.CreateDirectory(Path.Combine(cli.Folder, name));
            foreach (var file in (string[])["tiny.yaml", "model.py", "helper.py"])
            {
                cli.Write($"{name}/{file}", Read(file));
            }
        }

        cli.Write("a decoy/helper.py", "VALUE = 'other'");
        AssertDone(cli.Run(["run", "study/tiny.yaml", "--output", "output/first", .. Small]));
        AssertDone(cli.Run("run", "output/first/config.yaml", "--output", "output/second", "--threads", "1"));
        Assert.False(Directory.Exists(Path.Combine(cli.Folder, "a decoy", "started")));
    }

    [PythonFact]
    [Trait("Category", "LongPrograms")]
    public void The_program_of_a_variant_is_recorded_too()
    {
        File.WriteAllText(_folder.PathOf("other.py"), "import model");
        File.AppendAllText(
            _folder.Scenario,
            $"  variants: {{own: {{}}, other: {{learning.program: [{Python.WithNumpy}, other.py]}}}}\n"
                + "sweep: {axes: ['network.devices-per-mec=2']}\n");
        AssertDone(_folder.Study("sweep", "results", Small));
        AssertDone(Rerun("sweep", "again"));
        Assert.Equal(Read("results/config.yaml"), Read("again/config.yaml"));

        File.AppendAllText(_folder.PathOf("other.py"), "  # changed");
        AssertRejected(Rerun("sweep", "changed"), "other.py' in");
        AssertRejected(_folder.Study("sweep", "results", [.. Small, "--resume"]), "input-files was");
    }

    [PythonFact]
    public void A_result_with_the_hash_of_earlier_releases_reruns()
    {
        AssertDone(_folder.Study("run", "results", Small));
        byte[] namedFiles = [.. File.ReadAllBytes(Python.WithNumpy!), .. File.ReadAllBytes(_folder.PathOf("model.py"))];
        var legacyHash = Convert.ToHexStringLower(SHA256.HashData(namedFiles));
        var config = Read("results/config.yaml");
        Assert.DoesNotContain(legacyHash, config, StringComparison.Ordinal);
        File.WriteAllText(
            _folder.PathOf("results/config.yaml"),
            Regex.Replace(config, "(?<=program-sha256: \")[0-9a-f]+", legacyHash));

        AssertDone(Rerun("run", "again"));
    }

    public void Dispose() => _folder.Dispose();

    private static void AssertDone(CliResult result) => Assert.True(result.ExitCode == 0, result.Error);

    private static void AssertRejected(CliResult result, string message)
    {
        Assert.True(result.ExitCode == 2, result.Error);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    private CliResult Rerun(string command, string output, params string[] options) => InProcessCli.RunReal(
        [
            command, _folder.PathOf("results/config.yaml"), "--output", _folder.PathOf(output), "--threads", "1",
            .. options,
        ]);

    private string Read(string name) => File.ReadAllText(_folder.PathOf(name));

    private void WriteHelper(int value) => File.WriteAllText(_folder.PathOf("helper.py"), $"VALUE = {value}\n");
}
