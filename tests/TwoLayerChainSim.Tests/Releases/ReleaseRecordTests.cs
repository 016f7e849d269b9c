using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.Releases;

public sealed class ReleaseRecordTests : IDisposable
{
    /// <summary>An exit code, standard output, and the name and text of two files, separated by bars.</summary>
    private const string Released = """
        0|{"tables": [{"mean": 1}]}|bars.csv|design,time_s
        Server of 2 sites,1.5|metrics.csv|scheme,sites,replication,metric,value
        flchain,2,0,delay,9
        flchain,2,1,delay,11
        flchain,4,0,delay,90
        flchain,4,1,delay,90
        central,2,0,delay,500
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tlc-record-");
    private readonly ReleaseRecord _record;

    public ReleaseRecordTests()
    {
        _record = new(Path.Combine(_folder.FullName, "study.txt"));
        _record.Write("1.0.0", Observe(Released));
    }

    [Theory]
    [InlineData("0|{", "2|{", "Exit of the command: 0 became 2")]
    [InlineData("bars.csv", "bar.csv", "Files of the folder: bars.csv is missing")]
    [InlineData("time_s", "delay_s", "Columns of bars.csv: time_s is missing")]
    [InlineData("design,time_s", "time_s,design", "Columns of bars.csv: time_s has moved")]
    [InlineData("Server", "Hub", "Words of bars.csv design: Server of # sites is missing")]
    [InlineData("mean", "average", "Fields of stdout.tables[]: mean is missing")]
    [InlineData("delay", "time", "Means of delay: all are missing")]
    [InlineData("central", "ideal", "Means of delay: central is missing")]
    [InlineData(",90", ",94", "Means of delay: flchain=50±0.5 became 52")]
    [InlineData("500", "490", "Means of delay: central=500 became 490")]
    public void A_loss_or_a_change_is_a_difference(string before, string after, string difference) =>
        Assert.Contains($"1.0.0 study: {difference}", _record.ListDifferences(ObserveChanged(before, after)));

    [Theory]
    [InlineData("|bars.csv", "|more.csv|x|bars.csv")]
    [InlineData("time_s\nServer of 2 sites,1.5", "time_s,n\nServer of 3 sites,1.6,2\nHub,1,2")]
    [InlineData("1}", "1, \"n\": 2}")]
    [InlineData("500", "500\nideal,2,0,delay,1\nideal,2,0,energy,1")]
    [InlineData(",90", ",92")]
    public void An_addition_or_noise_is_no_difference(string before, string after) =>
        Assert.Empty(_record.ListDifferences(ObserveChanged(before, after)));

    [Fact]
    public void Each_listed_study_has_its_own_means()
    {
        const string Output = "0||metrics.csv|scheme,study,replication,metric,value\nflchain,study-a,0,delay,1";
        _record.Write("1.0.0", Observe(Output));

        Assert.Empty(_record.ListDifferences(Observe($"{Output}\nflchain,study-b,0,delay,9")));
        Assert.Equal(
            ["1.0.0 study: Means of delay: study-a/flchain=1 became 10"],
            _record.ListDifferences(Observe($"{Output}0")));
    }

    [Fact]
    public void A_lost_interval_is_a_difference()
    {
        const string Output = "0||summary.csv|scheme,mean,ci95_low\nflchain,2,1\ncentral,3,";
        _record.Write("1.0.0", Observe($"{Output}2"));

        Assert.Equal(
            ["1.0.0 study: Intervals of summary.csv: ci95_low of central is missing"],
            _record.ListDifferences(Observe(Output)));
    }

    [Fact]
    public void Recording_a_release_keeps_the_earlier_ones()
    {
        var renamed = ObserveChanged("time_s", "delay_s");

        _record.Write("1.1.0", renamed);

        Assert.Equal(["1.0.0 study: Columns of bars.csv: time_s is missing"], _record.ListDifferences(renamed));
        Assert.Equal(
            ["1.1.0 study: Columns of bars.csv: delay_s is missing"], _record.ListDifferences(Observe(Released)));
    }

    [Fact]
    public void The_changelog_names_every_correction()
    {
        var unwrapped = Regex.Replace(Changelog.Read(), @"\s+", " ");

        Assert.All(Correction.All, one => Assert.Contains(one.ChangelogWords, unwrapped, StringComparison.Ordinal));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private List<Observation> ObserveChanged(string before, string after)
    {
        Assert.Contains(before, Released, StringComparison.Ordinal);
        return Observe(Released.Replace(before, after, StringComparison.Ordinal));
    }

    private List<Observation> Observe(string output)
    {
        var parts = output.Split('|');
        var folder = _folder.CreateSubdirectory(Path.GetRandomFileName()).FullName;
        foreach (var file in parts[2..].Chunk(2))
        {
            File.WriteAllText(Path.Combine(folder, file[0]), $"{file[1]}\n");
        }

        return OutputObserver.Observe(new CliResult(int.Parse(parts[0]), parts[1], Error: ""), folder);
    }
}
