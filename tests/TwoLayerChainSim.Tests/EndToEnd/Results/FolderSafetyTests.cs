using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A result folder never harms what is there, and a disk that refuses is explained.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public class FolderSafetyTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Mount = "mount -t tmpfs -o size=48k,mode=700 tmpfs small";

    [Theory]
    [InlineData]
    [InlineData("--force")]
    [InlineData("--resume")]
    public void A_folder_with_files_of_others_is_refused_and_left_as_it_is(params string[] more)
    {
        var folder = study.NewFolder();
        File.WriteAllText(Path.Combine(folder, "thesis.tex"), "years of work");

        var result = Run(folder, more);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("holds unrelated files", result.Error, StringComparison.Ordinal);
        Assert.Equal(["thesis.tex"], Directory.EnumerateFileSystemEntries(folder).Select(Path.GetFileName));
        Assert.Equal("years of work", File.ReadAllText(Path.Combine(folder, "thesis.tex")));
    }

    [Fact]
    public void Force_moves_results_aside_each_time_with_all_that_is_beside_them()
    {
        var folder = study.NewFolder();
        Assert.Equal(0, Run(folder).ExitCode);
        File.WriteAllText(Path.Combine(folder, "thesis.tex"), "years of work");

        Assert.Equal(0, Run(folder, "--force").ExitCode);
        var second = ResultFolderCheck.Hashes(folder);
        Assert.Equal(0, Run(folder, "--force", "--seed", "2").ExitCode);

        Assert.Equal("years of work", File.ReadAllText(Path.Combine(folder + ".bak-1", "thesis.tex")));
        Assert.Equal(second, ResultFolderCheck.Hashes(folder + ".bak-2"));
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void Force_moves_an_unfinished_folder_of_an_earlier_version()
    {
        var folder = study.NewFolder();
        foreach (var file in Directory.EnumerateFiles(
            Path.Combine(AppContext.BaseDirectory, "Data", "earlier", "interrupted")))
        {
            File.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
        }

        var refused = Run(folder, "--resume");
        Assert.Equal(2, refused.ExitCode);
        Assert.Contains("results without a readable journal", refused.Error, StringComparison.Ordinal);
        Assert.Contains("--force moves the folder aside", refused.Error, StringComparison.Ordinal);

        Assert.Equal(0, Run(folder, "--force").ExitCode);
        Assert.True(File.Exists(Path.Combine(folder + ".bak-1", "journal.ndjson")));
    }

    [Fact]
    public void Force_also_moves_results_that_an_earlier_version_wrote()
    {
        var folder = study.NewFolder();
        Assert.Equal(0, Run(folder).ExitCode);
        var manifest = Path.Combine(folder, "manifest.json");
        File.WriteAllText(
            manifest, File.ReadAllText(manifest).Replace("\"sweptKeys\"", "\"unknown\"", StringComparison.Ordinal));

        Assert.Equal(0, Run(folder, "--force").ExitCode);
        Assert.True(Directory.Exists(folder + ".bak-1"));
    }

    /// <summary>
    /// A folder that is renamed takes the user's shell with it, also when it was named through a link.
    /// </summary>
    [Theory]
    [InlineData("results", ".")]
    [InlineData("results/figures", "..")]
    [InlineData("results/figures", "../../link/results")]
    public void Force_never_moves_the_current_folder_or_one_above_it(string current, string output)
    {
        using var cli = new CliRunner();
        var folder = Path.Combine(cli.Folder, "results");
        Assert.Equal(0, Run(folder).ExitCode);
        Directory.CreateSymbolicLink(Path.Combine(cli.Folder, "link"), cli.Folder);

        var result = cli.Execute(
            "sh", "-c", $"cd '{current}' && dotnet '{cli.Program}' run --progress off --force --output '{output}'");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("because it is the current folder or one above it", result.Error, StringComparison.Ordinal);
        Assert.Equal(
            ["link", "results"], Directory.EnumerateFileSystemEntries(cli.Folder).Select(Path.GetFileName).Order());
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Theory]
    [InlineData("an empty folder that is there already", true)]
    [InlineData("Ergebnisse für Zürich/übung 1", false)]
    public void An_empty_folder_and_any_new_path_are_accepted(string name, bool exists)
    {
        var folder = Path.Combine(study.NewFolder(), name);
        if (exists)
        {
            Directory.CreateDirectory(folder);
        }

        var before = Environment.CurrentDirectory;
        var result = Run(folder);

        Assert.Equal(0, result.ExitCode);
        Assert.EndsWith(folder + "\n", result.Error, StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.Equal(before, Environment.CurrentDirectory);
    }

    [Fact]
    public void A_file_in_place_of_the_folder_is_bad_input_and_stays()
    {
        var file = Path.Combine(study.NewFolder(), "results");
        File.WriteAllText(file, "years of work");

        var result = Run(file);

        Assert.Equal(2, result.ExitCode);
        Assert.Equal($"error: the output folder {file} is a file\n", result.Error);
        Assert.Equal("years of work", File.ReadAllText(file));
    }

    [Theory]
    [InlineData("/proc/results")]
    [InlineData("/dev/null/results")]
    public void A_place_that_cannot_be_written_is_explained_in_one_line(string folder)
    {
        var result = Run(folder);

        Assert.Equal(1, result.ExitCode);
        Assert.Matches(@"\Aerror: cannot use the output folder \S+: [^\n]+\n\z", result.Error);
        Assert.Empty(result.Out);
    }

    [Fact]
    public void A_folder_without_a_name_is_bad_input() => Assert.Equal(2, Run(" ").ExitCode);

    [ProgramFact("unshare -rm mount -t tmpfs tmpfs /mnt")]
    public void A_full_disk_is_explained_in_one_line_and_keeps_what_was_finished_for_later()
    {
        using var cli = new CliRunner();
        var later =
            $"mount -o remount,size=9m small && {Program(cli)} --resume >/dev/null 2>&1 && cp -r small/results whole";

        var result = Confined(cli, $"{Mount} && {Program(cli)}; code=$?; ls small/results; {later}; exit $code");

        Assert.Equal(1, result.ExitCode);
        Assert.Matches(
            @"\Aerror: cannot write \S+: No space left on device[^\n]*are kept in that folder\n\z", result.Error);
        Assert.Contains("journal.ndjson", result.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("manifest.json", result.Out, StringComparison.Ordinal);
        Assert.Equal(
            ResultFolderCheck.Hashes(study.Baseline), ResultFolderCheck.Hashes(Path.Combine(cli.Folder, "whole")));
    }

    [ProgramFact("unshare -rm mount -t tmpfs tmpfs /mnt")]
    public void A_read_only_disk_is_explained_in_one_line()
    {
        using var cli = new CliRunner();

        var result = Confined(cli, $"{Mount.Replace("mode=700", "ro", StringComparison.Ordinal)} && {Program(cli)}");

        Assert.Equal(1, result.ExitCode);
        Assert.Matches(@"\Aerror: cannot use the output folder \S+: Read-only file system[^\n]*\n\z", result.Error);
    }

    private CliResult Run(string output, params string[] more) => InProcessCli.RunFull(
    [
        "run", study.Scenario, "--environment", "feng2022", "--set", "episodes=1", "--progress", "off",
        "--output", output, .. more,
    ]);

    /// <summary>A shell with mounts of its own, which go when it ends.</summary>
    private static CliResult Confined(CliRunner cli, string script)
    {
        Directory.CreateDirectory(Path.Combine(cli.Folder, "small"));
        return cli.Execute("unshare", "-rm", "sh", "-c", script);
    }

    private string Program(CliRunner cli) =>
        $"dotnet '{cli.Program}' compare '{study.Scenario}' --progress off "
        + "--set attacks.malicious-fraction=0.5 --output small/results";
}
