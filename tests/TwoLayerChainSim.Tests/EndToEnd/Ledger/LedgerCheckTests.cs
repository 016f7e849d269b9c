using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Storage.Ledger;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd.Programs;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The checks of a ledger by <c>doctor</c> and by the Python lines of the reference.</summary>
[Trait("Category", "EndToEnd")]
public sealed class LedgerCheckTests : IDisposable
{
    private static readonly string Page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs/reference/ledger.md"));

    private readonly CliRunner _cli = new();
    private readonly CommandReply _run;

    public LedgerCheckTests() => _run = CommandReply.Ask(
        $"{LedgerFileTests.Small} --replications 1 --attackers 20% --incentive contract",
        Path.Combine(_cli.Folder, "results"));

    [Theory]
    [InlineData("blocks.csv")]
    [InlineData("entries.csv")]
    public void Each_changed_cell_names_its_block_unless_the_reference_says_that_no_digest_covers_it(string file)
    {
        var uncovered = Regex.Match(Page, "(?s)No digest covers.*?From the manifest").Value;
        var original = _run.ReadRows(file);
        var samples = original.Index().DistinctBy(row => row.Item.TryGetValue("kind", out var kind)
            ? $"{kind} {row.Item["height"]} {row.Item["verdict"]}"
            : row.Item["digest"]);
        foreach (var (index, row) in samples)
        {
            foreach (var (column, cell) in row)
            {
                foreach (var other in new[] { Alter(cell), "", "x", "1e40" }.Except([cell]))
                {
                    var changed = new Dictionary<string, string>(row) { [column] = other };
                    Write(file, original.Select((one, i) => i == index ? changed : one));
                    var problem = LedgerCheck.Run(_run.Folder).Problem;

                    // An entry that moves alters two blocks, of which the earlier is named.
                    var first = file == "blocks.csv"
                        ? Name(row)
                        : original.Select(Name).First(name => name == Name(row) || name == Name(changed));
                    var isNamed = problem?.StartsWith($"{first} was altered", StringComparison.Ordinal) ?? false;
                    var isPayee = column == "device" && row["kind"] == "payment";
                    Assert.True(
                        uncovered.Contains($"`{column}`") && !isPayee ? problem is null : isNamed,
                        $"{column} = '{other}' in line {index + 2}: {problem}");
                }
            }
        }
    }

    [Theory]
    [InlineData("opinions passed failed")]
    [InlineData("serial payer payee amount device")]
    public void Any_erased_cells_name_their_block_whatever_its_layer_and_their_kind(string names)
    {
        var columns = names.Split(' ');
        var rows = _run.ReadRows("entries.csv");
        var entry = rows.Last(row => columns.All(column => row[column].Length > 0));
        Write("blocks.csv", _run.ReadRows("blocks.csv").Select(row => Change(row, "local", "layer")));

        for (var subset = 1; subset < 1 << columns.Length; subset++)
        {
            var erased = Change(entry, "", [.. columns.Where((_, index) => (subset & (1 << index)) != 0)]);
            foreach (var kind in new[] { entry["kind"], "update", "5", "6", "" })
            {
                Write("entries.csv", rows.Select(row => row == entry ? Change(erased, kind, "kind") : row));

                Assert.StartsWith($"{Name(entry)} was altered", LedgerCheck.Run(_run.Folder).Problem);
            }
        }
    }

    [Theory]
    [InlineData("two-layer --incentive contract --set load.task-episodes=2")]
    [InlineData("two-layer --incentive contract --set load.tasks=2")]
    [InlineData("flchain --incentive contract")]
    [InlineData("flchain --incentive contract --shards 2")]
    [InlineData("blade-fl")]
    [InlineData("crowdsensing")]
    public void Erasing_all_payments_of_a_design_names_the_first_block_that_had_one(string design)
    {
        var run = CommandReply.Ask(
            $"{LedgerFileTests.Small} --replications 1 --scheme {design}", Path.Combine(_cli.Folder, "design"));
        var rows = run.ReadRows("entries.csv");
        Assert.Null(LedgerCheck.Run(run.Folder).Problem);

        Write("blocks.csv", run.ReadRows("blocks.csv"));
        Write("entries.csv", rows.Select(row => Change(row, "", "serial", "payer", "payee", "amount")));

        var first = rows.First(row => row["kind"] == "payment");
        Assert.StartsWith($"{Name(first)} was altered: the payment", LedgerCheck.Run(_run.Folder).Problem);
    }

    [PythonFact("numpy")]
    public void Python_names_a_block_with_erased_cells()
    {
        var check = WritePythonCheck();
        var rows = _run.ReadRows("entries.csv");
        string[][] erasures =
            [["opinions", "passed", "failed"], ["opinions"], ["serial", "payer", "payee", "amount"], ["payee"]];
        foreach (var columns in erasures)
        {
            Write("entries.csv", rows.Select(row => Change(row, "", columns)));

            Assert.Contains("AssertionError: ('gmuc-shard-0', '0')", _cli.Execute(Python.Find("numpy")!, check).Error);
        }
    }

    [Theory]
    [InlineData("gmuc-shard-0", "1", "block 1 of gmuc-shard-0 or its successor was replaced")]
    [InlineData("lmuc-1", "2", "block 2 of lmuc-1 was replaced: block 2 of gmuc-shard-0 anchors another digest")]
    public void A_block_with_a_recomputed_digest_breaks_its_link_or_anchor(string chain, string height, string message)
    {
        var rows = _run.ReadRows("blocks.csv").ToList();
        var index = rows.FindIndex(row => (row["chain"], row["height"]) == (chain, height));
        var forged = LedgerFiles.Read(_run.Folder, "blocks.csv")[index].ReadHeader() with { Proposer = 99 };
        rows[index] = new(rows[index]) { ["proposer"] = "99", ["digest"] = forged.ComputeDigest().ToString() };
        Write("blocks.csv", rows);

        Assert.StartsWith(message, LedgerCheck.Run(_run.Folder).Problem);
    }

    [Fact]
    public void A_spreadsheet_may_shorten_zeros_and_is_named_if_it_rounds()
    {
        var rows = _run.ReadRows("blocks.csv");
        Write("blocks.csv", rows.Select(row => row["height"] == "0" ? Change(row, "0", "previous") : row));
        Assert.Null(LedgerCheck.Run(_run.Folder).Problem);

        Write("blocks.csv", rows.Select(row => Change(row, "0", "previous")));
        Assert.Contains("was altered", LedgerCheck.Run(_run.Folder).Problem);

        Write("blocks.csv", rows.Select(row => Change(row, "1.23457E+11", "time_ns")));
        Assert.Matches("was altered.*a spreadsheet probably rounded", LedgerCheck.Run(_run.Folder).Problem);
    }

    [Fact]
    public void The_command_reports_an_intact_a_cut_and_an_unreadable_ledger()
    {
        Assert.Contains("links and anchors match", InProcessCli.RunReal("doctor", _run.Folder).Out);

        Write("blocks.csv", _run.ReadRows("blocks.csv").SkipLast(1));
        var cut = InProcessCli.RunReal("doctor", _run.Folder);
        Assert.Equal(1, cut.ExitCode);
        Assert.Contains("ledger: the check failed", cut.Out);
        Assert.Contains("block 2 of gmuc-shard-0 is missing", cut.Error);

        File.WriteAllText(_run.GetPath("entries.csv"), "");
        Assert.Contains("cannot be checked: entries.csv", InProcessCli.RunReal("doctor", _run.Folder).Error);
    }

    [PythonFact("numpy, pandas")]
    public void Python_checks_reads_and_saves_the_ledger()
    {
        var python = Python.Find("numpy, pandas")!;
        var check = WritePythonCheck();
        Assert.Equal($"{_run.ReadRows("blocks.csv").Count} blocks match", _cli.Execute(python, check).Out.Trim());

        _cli.Environment["PYTHONPATH"] = Path.Combine(SourceTree.Root, "python");
        var forgery = _cli.Execute(python, _cli.Write("forge.py", """
            import pandas, twolayerchain
            result = twolayerchain.Result("results")
            entries = result.entries
            assert result.blocks.entries.sum() == len(entries) and result.blocks.previous[0] == "0" * 64
            entries.loc[entries.amount.last_valid_index(), "amount"] = 1000
            entries.to_csv("results/entries.csv")
            """));
        Assert.True(forgery.ExitCode == 0, forgery.Error);
        Assert.Contains("AssertionError: ('gmuc-shard-0', '2')", _cli.Execute(python, check).Error);

        // Plain pandas saves whole numbers as 3.0 in a column with gaps.
        _cli.Execute(python, "-c", "import pandas; f = 'results/entries.csv'; pandas.read_csv(f).to_csv(f)");
        Assert.StartsWith("block 2 of gmuc-shard-0 was altered: the payment", LedgerCheck.Run(_run.Folder).Problem);
    }

    public void Dispose() => _cli.Dispose();

    private static string Name(Dictionary<string, string> row) => $"block {row["height"]} of {row["chain"]}";

    /// <summary>Returns another valid value: the next last digit, or else another kind.</summary>
    private static string Alter(string cell) => cell.LastOrDefault() switch
    {
        >= '0' and < '9' => cell[..^1] + (char)(cell[^1] + 1),
        '9' => $"{cell[..^1]}0",
        _ => cell.Length == 64 ? $"{cell[..^1]}0" : "task",
    };

    private static Dictionary<string, string> Change(
        Dictionary<string, string> row, string value, params string[] columns) =>
        row.ToDictionary(cell => cell.Key, cell => columns.Contains(cell.Key) ? value : cell.Value);

    private string WritePythonCheck() =>
        _cli.Write("check.py", Regex.Match(Page, "(?s)```python\n(.*?)```").Groups[1].Value);

    private void Write(string file, IEnumerable<Dictionary<string, string>> rows) => File.WriteAllLines(
        _run.GetPath(file), [string.Join(',', rows.First().Keys), .. rows.Select(row => string.Join(',', row.Values))]);
}
