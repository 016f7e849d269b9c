using System.Globalization;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The fit of FLchain to a system with its models on Fabric, and what validation.md says of it.</summary>
[Trait("Category", "EndToEnd")]
public class FabricModelsTests : ResultScratch
{
    private static readonly string Example = Path.Combine(SourceTree.Root, "examples", "fabric-models");
    private static readonly string Manual =
        File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "evidence", "validation.md"));
    private static readonly string[] Lines = File.ReadAllLines(Path.Combine(Example, "measured.csv"));

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_manual_states_the_errors_of_the_fit()
    {
        var groups = Fit(Lines).GroupBy(row => (row.Use, row.Clients)).ToArray();

        Assert.Equal(4, groups.Length);
        Assert.All(groups, rows => Assert.Contains(
            $"| {rows.Count()} {rows.Key.Use}, {rows.Key.Clients} clients "
                + $"| {FormatRange(rows.Select(row => (row.Simulated / row.Measured) - 1))} "
                + $"| {FormatRange(rows.Select(row => (row.Simulated - row.Measured) / row.Added))} |",
            Manual,
            StringComparison.Ordinal));
    }

    [Fact]
    public void The_manual_states_the_error_of_a_fit_to_five_clients()
    {
        var rows = Fit(Lines.Select(line => line.Replace(",yes,10,", ",no,10,", StringComparison.Ordinal)));

        var errors = rows.Where(row => row.Clients == "10").Select(row => (row.Simulated / row.Measured) - 1);
        Assert.Contains($"10 clients {FormatRange(errors)[1..]} too long", Manual, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1 Gbit/s", "1 Gbit/s")]
    [InlineData("100 kbit/s", "100 Gbit/s")]
    [Trait("Category", "LongFindings")]
    public void Rates_are_found_from_a_guess_that_is_far_off(string backbone, string wired)
    {
        var rows = Fit(Lines, "--set", $"backbone.rate={backbone}", "--set", $"network.wired-rate={wired}");

        // Five clients with 19.89 MB each, and the rates 16.5 and 20.5 Mbit/s.
        Assert.Equal(31.5 + (19.89 * 8 * ((2 / 16.5) + (5 / 20.5))), rows[2].Simulated, tolerance: 0.05);
    }

    [Fact]
    public void The_manual_states_what_the_default_chain_adds()
    {
        static double MeasureDelay(string scheme) => SchemeRuns.Run(
            scheme, "episodes=100", "network.mec-nodes=5", "network.devices-per-mec=1", "learning.parameters=4972500")
            .Reports.Average(report => report.Delay.Total.TotalSeconds);

        Assert.Equal(1.2, MeasureDelay("flchain") - MeasureDelay("vanilla-plain"), tolerance: 0.1);
        Assert.Contains("FLchain adds 1.2 s", Manual, StringComparison.Ordinal);
    }

    private FittedRow[] Fit(IEnumerable<string> lines, params string[] options)
    {
        File.WriteAllLines($"{Scratch}/m.csv", lines);
        InProcessCli.RunReal(
        [
            "calibrate", $"{Scratch}/m.csv", Path.Combine(Example, "fabric-models.yaml"),
            "--fit", "backbone.rate,network.wired-rate", "--output", $"{Scratch}/out", .. options,
        ]);
        return
        [
            .. from row in ResultFolderCheck.Rows($"{Scratch}/out/calibration.csv")
               let cells = Lines[(int)Parse(row["line"]) - 1].Split(',')
               let measured = Parse(row["measured"])
               let added = measured - Parse(cells[6])
               select new FittedRow(row["use"], Clients: cells[4], measured, Parse(row["simulated"]), added),
        ];
    }

    private static double Parse(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);

    private static string FormatRange(IEnumerable<double> errors)
    {
        var ends = new[] { errors.Min(), errors.Max() }
            .Select(error => (100 * error).ToString("+0.0;-0.0", CultureInfo.InvariantCulture));
        return $"{string.Join(" to ", ends.Distinct())} %";
    }

    /// <param name="Added">The measured time beyond that of a round without the chain.</param>
    private sealed record FittedRow(string Use, string Clients, double Measured, double Simulated, double Added);
}
