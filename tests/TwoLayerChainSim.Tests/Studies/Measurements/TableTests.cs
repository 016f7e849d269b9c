using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using FsCheck;
using FsCheck.Fluent;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>Tests of the format and content of metrics.csv and summary.csv.</summary>
public class TableTests
{
    [Fact]
    public void The_metrics_table_is_written_as_reviewed() =>
        GoldenFile.AssertEqual("results/metrics.csv", MetricsText(SampleExperiment.Table));

    [Fact]
    public void The_summary_table_is_written_as_reviewed() =>
        GoldenFile.AssertEqual("results/summary.csv", Rounded(SummaryText(SampleExperiment.Table)));

    [Fact]
    public void The_order_of_the_rows_does_not_show_which_run_finished_first()
    {
        var reversed = new MetricTable([SampleExperiment.Key], SampleExperiment.Table.Rows.Reverse());

        Assert.Equal(MetricsText(SampleExperiment.Table), MetricsText(reversed));
    }

    [Theory]
    [InlineData(" =1+1", true)]
    [InlineData("\t+cmd|' /C calc'!A0", true)]
    [InlineData("\r@SUM(A1)", true)]
    [InlineData("\u00A0\u200B-2+3", true)]
    [InlineData("=HYPERLINK(\"x\")", true)]
    [InlineData("' =1+1", true)]
    [InlineData("-3", false)]
    [InlineData("-1E-05", false)]
    [InlineData("-174 dBm", false)]
    [InlineData("--set", false)]
    [InlineData("--set; not used", false)]
    [InlineData("--set; SUM(A1)", true)]
    [InlineData(" a=b", false)]
    [InlineData("'quoted'", false)]
    public void No_text_is_written_as_a_formula_and_each_reads_back_unchanged(string text, bool isEscaped)
    {
        var csv = new ResultTable("names", Title: "", [text, "number"], [[text, -2.5]]).ToCsv();

        var rows = Csv.Read(new MemoryStream(Encoding.UTF8.GetBytes(csv)));

        var firstCells = csv.TrimEnd().Split('\n').Select(line => line.TrimStart('"'));
        Assert.All(firstCells, cell => Assert.Equal(isEscaped ? $"'{text[0]}" : text[..2], cell[..2]));
        Assert.Equal([[text, "number"], [text, "-2.5"]], rows);
    }

    [Fact]
    public void Numbers_sort_by_value_and_before_names()
    {
        string[] values = ["name", "10", "9", "", "-1", "1E3", "1e-05"];

        Assert.Equal(
            ["", "-1", "1e-05", "9", "10", "1E3", "name"],
            values.Order(Comparer<string>.Create(RowOrder.CompareTexts)));
    }

    [Fact]
    public void A_written_table_reads_back_unchanged()
    {
        var configured =
            Finished(0, 1).Rows().Select(row => new MetricRow(row.Run with { Configuration = "a1" }, row.Measurement));
        Assert.All(MetricCsv.Read(Utf8(MetricsText(new([], configured)))).Rows, row =>
            Assert.Equal("a1", row.Run.Configuration));
        var text = MetricsText(SampleExperiment.Table);

        var read = MetricCsv.Read(Utf8(text));

        Assert.Equal(SampleExperiment.Table.Rows, read.Rows);
        Assert.Equal(text, MetricsText(read));
    }

    [Fact]
    public void Any_finite_number_reads_back_to_the_same_bits()
    {
        Prop.ForAll(ArbMap.Default.ArbFor<NormalFloat>(), value =>
        {
            var table = Table(Finished(0, value.Get));
            var read =
                MetricCsv.Read(Utf8(MetricsText(table))).Rows.Single(row => row.Measurement.Metric == Metrics.Loss);
            return BitConverter.DoubleToInt64Bits(read.Measurement.Value!.Value)
                == BitConverter.DoubleToInt64Bits(value.Get);
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void The_culture_of_the_user_changes_no_byte()
    {
        var (metrics, summary) = (MetricsText(SampleExperiment.Table), SummaryText(SampleExperiment.Table));

        using var culture = new HostileCulture();

        Assert.Equal(metrics, MetricsText(MetricCsv.Read(Utf8(metrics))));
        Assert.Equal(summary, SummaryText(MetricCsv.Read(Utf8(metrics))));
        Assert.Equal(summary, Text(SummaryCsv.Columns([SampleExperiment.Key]), SummaryCsv.Read(Utf8(summary))));
    }

    [Fact]
    public void Every_line_has_as_many_cells_as_there_are_columns_and_no_cell_needs_quotes()
    {
        foreach (var text in (string[])[MetricsText(SampleExperiment.Table), SummaryText(SampleExperiment.Table)])
        {
            Assert.DoesNotContain('\r', text);
            Assert.DoesNotContain('"', text);
            Assert.EndsWith("\n", text, StringComparison.Ordinal);
            var cells =
                text.TrimEnd('\n').Split('\n').Select(line => line.Count(character => character == ',')).Distinct();
            Assert.Single(cells);
        }
    }

    [Fact]
    public void A_missing_number_is_an_empty_cell_and_never_a_word()
    {
        var table = Table(Finished(0, null));

        var text = MetricsText(table) + SummaryText(table);

        Assert.Contains("loss,1,\n", text, StringComparison.Ordinal);
        Assert.DoesNotMatch("(?i)nan|inf", text.Replace("infinity", "inf", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    public void A_number_that_is_not_finite_is_refused_with_its_origin(double value)
    {
        var exception = Assert.Throws<InvariantException>(() => Table(Finished(3, value)));

        Assert.Contains("loss of two-layer, replication 3", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_number_twice_is_refused()
    {
        var twice = ReplicationResult.Finished(
            Run(0), [new Measurement(Metrics.Loss, 1, 2), new Measurement(Metrics.Loss, 1, 2)]);

        Assert.Throws<InvariantException>(() => Table(twice));
    }

    [Fact]
    public void Every_metric_has_a_name_a_unit_and_a_sentence_of_its_own()
    {
        Metric[] metrics = [.. MetricCatalog.EpisodeMetrics, .. TrialMetrics.All, Metrics.Completed];
        Assert.All(metrics, metric =>
        {
            Assert.True(NameRule.IsName(metric.Name), metric.Name);
            Assert.Matches(@"^(1|[A-Za-z]+)$", metric.Unit);
            Assert.Matches(@"^[A-Z][^.]+ [^.]+ [^.]+\.$", metric.Meaning);
        });
        Assert.Distinct(metrics.Select(metric => metric.Meaning));
    }

    /// <summary>Names that a spreadsheet would run, or that would break the columns.</summary>
    [Theory]
    [InlineData("=cmd")]
    [InlineData("-cmd")]
    [InlineData("a,b")]
    [InlineData("a\nb")]
    [InlineData("a\"b")]
    [InlineData("")]
    [InlineData("name\n")]
    public void A_name_with_a_formula_or_separator_is_rejected(string name)
    {
        Assert.Throws<InvariantException>(() => new RunKey("s", name, [], 0, 1));
        Assert.Throws<InvariantException>(() => new RunKey("s", "two-layer", [new SweptValue(name, "1")], 0, 1));
        Assert.Throws<InvariantException>(() => new RunKey("s", "two-layer", [new SweptValue("key", name)], 0, 1));
        Assert.Throws<FormatException>(() => MetricCatalog.Find(name));
        Assert.Throws<InvariantException>(() => Table(ReplicationResult.Finished(
            Run(0), [new Measurement(Metrics.Loss, 1, 0, name.Length == 0 ? " " : name)])));
    }

    [Theory]
    [InlineData("a,b\n1,2,3\n")]
    [InlineData("a,a\n1,2\n")]
    [InlineData("a,b\n\"1,2\n")]
    [InlineData("")]
    public void A_broken_table_is_refused(string text)
    {
        Assert.Throws<FormatException>(() => Csv.Read(Utf8(text)).ToArray());
    }

    [Fact]
    public void A_row_under_a_wrong_run_id_is_refused()
    {
        var text = MetricsText(SampleExperiment.Table).Replace(",two-layer,", ",two-later,", StringComparison.Ordinal);

        Assert.Throws<FormatException>(() => MetricCsv.Read(Utf8(text)));
    }

    /// <summary>A second, plain implementation over the CSV text alone.</summary>
    [Fact]
    public void The_summary_recomputed_from_the_metrics_agrees()
    {
        var metrics = MetricCsv.Read(Utf8(MetricsText(SampleExperiment.Table))).Rows;
        var quantile = 0.95 / Math.Sqrt(2 * 0.975 * 0.025); // Student's t with 2 degrees of freedom, closed form.

        foreach (var row in SummaryCsv.Read(Utf8(SummaryText(SampleExperiment.Table)))
            .Where(row => row.Metric != Metrics.Completed))
        {
            var values = metrics
                .Where(m => m.Run.Scheme == row.Scheme
                    && m.Run.GetSweptValue(SampleExperiment.Key) == row.GetSweptValue(SampleExperiment.Key))
                .Where(m => (m.Measurement.Metric, m.Measurement.Episode) == (row.Metric, row.Episode))
                .Select(m => m.Measurement.Value!.Value).ToArray();
            var deviation = Math.Sqrt(values.Sum(v => Math.Pow(v - values.Average(), 2)) / (values.Length - 1));
            Assert.Equal(values.Length, row.Estimate.Count);
            Assert.Equal(values.Average(), row.Estimate.Mean!.Value, 1e-12);
            Assert.Equal(deviation, row.Estimate.StandardDeviation!.Value, 1e-12);
            Assert.Equal(values.Average() + (quantile * deviation / Math.Sqrt(3)), row.Estimate.High!.Value, 1e-12);
        }
    }

    /// <summary>Planned = used + censored, and a censored run is seen in every row of its cell.</summary>
    [Fact]
    public void A_run_without_result_is_counted_in_every_row_of_its_cell()
    {
        var table =
            Table(Finished(0, 1), Finished(1, 3), ReplicationResult.Censored(Run(2), RunOutcome.Unfinished));

        var rows = Summary.Compute(table);

        Assert.All(rows, row => Assert.Equal(3, row.Planned));
        var loss = Assert.Single(rows, row => row.Metric == Metrics.Loss);
        Assert.Equal((2, 1, 2.0), (loss.Estimate.Count, loss.Censored, loss.Estimate.Mean));
        var completed = Assert.Single(rows, row => row.Metric == Metrics.Completed);
        Assert.Equal(Proportion.Compute(2, 3).Low, completed.Estimate.Low);
    }

    [Fact]
    public void The_id_of_a_run_depends_on_everything_that_distinguishes_it()
    {
        RunKey[] runs =
        [
            Run(0), Run(1), new("t", "two-layer", [], 0, 1), new("s", "flchain", [], 0, 1),
            new("s", "two-layer", [], 0, 2),
            new("s", "two-layer", [new SweptValue("k", "1")], 0, 1),
            new("s", "two-layer", [new SweptValue("1", "k")], 0, 1),
            Run(0) with { Configuration = "a" }, Run(0) with { Configuration = "b" },
        ];

        Assert.Equal(runs.Length, runs.Select(run => run.RunId).Distinct().Count());
        Assert.Equal(Run(0).RunId, new RunKey("s", "two-layer", [], 0, 1).RunId);
    }

    private static RunKey Run(int replication) => new("s", "two-layer", [], replication, 1);

    private static ReplicationResult Finished(int replication, double? loss) =>
        ReplicationResult.Finished(Run(replication), [new Measurement(Metrics.Loss, loss)]);

    private static MetricTable Table(params ReplicationResult[] results) =>
        new([], results.SelectMany(result => result.Rows()));

    /// <summary>
    /// Quantiles go through the logarithm of the machine's C library, whose last digit differs between systems.
    /// </summary>
    private static string Rounded(string csv) => Regex.Replace(
        csv, @"[0-9]\.[0-9]{11,}",
        number =>
            double.Parse(number.Value, CultureInfo.InvariantCulture).ToString("G11", CultureInfo.InvariantCulture));

    private static string MetricsText(MetricTable table) => Text(MetricCsv.Columns(table.SweptKeys), table.Rows);

    private static string SummaryText(MetricTable table) =>
        Text(SummaryCsv.Columns(table.SweptKeys), Summary.Compute(table));

    private static MemoryStream Utf8(string text) => new(Encoding.UTF8.GetBytes(text));

    private static string Text<TRow>(IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows)
    {
        using var text = new MemoryStream();
        Csv.Write(text, columns, rows);
        return Encoding.UTF8.GetString(text.ToArray());
    }
}
