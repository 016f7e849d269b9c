using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>Tests of tables larger than memory: only the rows of one point and those for reports stay loaded.</summary>
public sealed class LongTableTests : ResultScratch
{
    [Fact]
    public void Results_are_the_same_bytes_whether_the_numbers_are_in_memory_or_not()
    {
        var (inMemory, onDisk) = (Path.Combine(Scratch, "memory"), Path.Combine(Scratch, "disk"));
        Publish(Exact(inMemory));
        using (var folder = Create(Exact(onDisk)))
        {
            folder.MaximumMeasurementsInMemory = 0;
            SampleExperiment.Results().ToList().ForEach(folder.Append);
            SampleExperiment.Publish(folder, SampleExperiment.Facts, SampleExperiment.BuildContent);
        }

        Assert.All(
            Directory.EnumerateFiles(inMemory).Select(Path.GetFileName).Where(name => name != RunTiming.FileName),
            name => Assert.Equal(
                File.ReadAllBytes(Path.Combine(inMemory, name!)), File.ReadAllBytes(Path.Combine(onDisk, name!))));
    }

    [Fact]
    public void Numbers_that_are_on_the_disk_are_not_in_memory()
    {
        using var folder = Create(Exact(Path.Combine(Scratch, "out")));
        folder.MaximumMeasurementsInMemory = 0;
        var numbers = Append(folder);

        GC.Collect();

        Assert.False(numbers.IsAlive);
        Assert.Equal(
            SampleExperiment.Results()[0].Measurements, folder.Find(SampleExperiment.Results()[0].Run)!.Measurements);
    }

    /// <summary>The first summary row is available after one point of the study has been read.</summary>
    [Fact]
    public void A_summary_needs_the_rows_of_one_point_at_a_time()
    {
        const int points = 1000, runs = 3;
        var taken = 0;
        var rows =
            from point in Enumerable.Range(0, points)
            from replication in Enumerable.Range(0, runs)
            let run = new RunKey("long", "flchain", [new("network.mec-nodes", $"{point}")], replication, 1)
            from row in new MetricTable(
                ["network.mec-nodes"],
                ReplicationResult.Finished(run, [new(Metrics.Delay, point + replication)]).Rows()).Rows
            select (Row: row, Taken: ++taken);

        var summary = Summary.Compute(rows.Select(row => row.Row)).Take(2).ToArray();

        Assert.Equal([Metrics.Completed, Metrics.Delay], summary.Select(row => row.Metric));
        Assert.Equal(1, summary[1].Estimate.Mean);
        Assert.Equal((2 * runs) + 1, taken);
    }

    /// <summary>Runs with different sets of measurements are still merged into the same rows.</summary>
    [Fact]
    public void Runs_with_different_measurements_are_merged_correctly()
    {
        ReplicationResult[] results =
        [
            Run(0, (Metrics.Delay, 1, 1), (Metrics.Accuracy, 0.5, 1)), Run(1, (Metrics.Delay, 2, 1)),
            Run(2, (Metrics.Delay, 3, 1), (Metrics.Delay, 9, 2)), Run(3, (Metrics.Delay, 6, 1)),
            ReplicationResult.Censored(Key(4), RunOutcome.Parse("failed")),
        ];

        var summary = Summary.Compute(new MetricTable([], results.SelectMany(result => result.Rows())));

        Assert.Equal(
            [("completed", null, 5, 0.8), ("accuracy", 1, 1, 0.5), ("delay", 1, 4, 3), ("delay", 2, 1, 9)],
            summary.Select(row => (row.Metric.Name, row.Episode, row.Estimate.Count, row.Estimate.Mean!.Value)));
        Assert.All(summary, row => Assert.Equal(5, row.Planned));

        static RunKey Key(int replication) => new("s", "flchain", [], replication, 1);
        static ReplicationResult Run(int replication, params (Metric Metric, double Value, int Episode)[] numbers) =>
            ReplicationResult.Finished(
                Key(replication),
                [.. numbers.Select(number => new Measurement(number.Metric, number.Value, number.Episode))]);
    }

    [Fact]
    public void Lines_of_any_length_are_read_with_their_offsets()
    {
        string[] lines = ["a", "", new('b', 1_000_000), "c"];
        var file = new MemoryStream(System.Text.Encoding.ASCII.GetBytes(string.Join('\n', lines) + "\ntorn"));

        var read = FileLines.Read(file)
            .Select(line => (line.Start, Text: System.Text.Encoding.ASCII.GetString(line.Line.Span))).ToArray();

        Assert.Equal(lines, read.Select(line => line.Text));
        Assert.Equal([0, 2, 3, 1_000_004], read.Select(line => line.Start));
    }

    private static WeakReference Append(ResultFolder folder)
    {
        var result = SampleExperiment.Results()[0];
        folder.Append(result);
        return new(result.Measurements);
    }
}
