using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The program as people install it.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Soak")]
public sealed class ToolPackageTests : IDisposable
{
    /// <summary>
    /// Prefixes of the README's install commands. The test packs the existing build and installs it into a folder.
    /// </summary>
    public static readonly string[] Commands =
        ["dotnet pack -c Release src/TwoLayerChainSim.Cli ", "dotnet tool install "];

    private readonly CliRunner _cli = new();

    [Fact]
    public async Task The_package_installs_from_a_folder_alone_and_works()
    {
        var project = Path.Combine(SourceTree.Root, "src", "TwoLayerChainSim.Cli");
        var packages = Path.Combine(_cli.Folder, "nupkg");
        _cli.Write("nuget.config", """
            <configuration><packageSources><clear /><add key="here" value="nupkg" /></packageSources></configuration>
            """);

        Works(_cli.Execute("dotnet", "pack", "--no-build", "-c", SourceTree.Configuration, project, "-o", packages));
        Works(_cli.Execute(
            "dotnet", "tool", "install", "TwoLayerChainSim.Tool", "--tool-path", "tool", "--configfile",
            "nuget.config"));

        // One package serves all usual kinds of machine. The drawing libraries of the others would double its size.
        Assert.InRange(Assert.Single(new DirectoryInfo(packages).EnumerateFiles()).Length, 1, 55_000_000);
        Assert.Equal(
            ["ScottPlot.txt", "SkiaSharp.txt", "dotnet.txt"],
            Directory.GetDirectories(_cli.Folder, "notices", SearchOption.AllDirectories)
                .SelectMany(Directory.GetFiles).Select(Path.GetFileName).Order(StringComparer.Ordinal));
        var list = _cli.Execute(Path.Combine(_cli.Folder, "tool", "twolayerchain"), "list");
        Works(list);
        Assert.Contains("two-layer", list.Out, StringComparison.Ordinal);
        Works(_cli.Execute(Path.Combine(_cli.Folder, "tool", "twolayerchain"), "compare", "feng2022", "--dry-run"));
        Assert.Matches($@"Tool\.{VersionTests.Version}\.\d+\.nupkg$", Directory.GetFiles(packages)[0]);
        using (var page = new ExploreProcess(
            _cli.StartProgram(Path.Combine(_cli.Folder, "tool", "twolayerchain"), ["explore"])))
        {
            Assert.Contains(
                "loadResults", await page.Client.GetStringAsync(page.Address, TestContext.Current.CancellationToken));
            Assert.Contains("<svg", await page.ReadFirstAsync("delay", "sites=2"));
        }

        var doctor = _cli.Execute(Path.Combine(_cli.Folder, "tool", "twolayerchain"), "doctor");
        Works(doctor);
        Assert.Contains("ok    figures have PNG files", doctor.Out, StringComparison.Ordinal);
        if (SourceTree.Configuration == "Release")
        {
            // The trace of .NET's launcher lists the libraries that it has chosen.
            _cli.Environment["COREHOST_TRACE"] = "1";
            var trace = _cli.Execute(Path.Combine(_cli.Folder, "tool", "twolayerchain"), "--version").Error;
            Assert.Matches(@"TRUSTED_PLATFORM_ASSEMBLIES = .*/runtimes/[^:]*/TwoLayerChainSim\.Model\.dll", trace);
        }
    }

    public void Dispose() => _cli.Dispose();

    private static void Works(CliResult result) => Assert.True(result.ExitCode == 0, result.Out + result.Error);
}
