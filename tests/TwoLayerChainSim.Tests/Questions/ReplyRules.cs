using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Figures.Data;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The rules for the text of any reply.</summary>
internal static class ReplyRules
{
    /// <summary>An option with its value. A value is quoted, follows --set or --designs, or is a number.</summary>
    private const string Option =
        @"--(?:(?:set|designs|incentive|environment|variant) (?:'[^']*'|""[^""]*""|[^\s;)]+)|[a-z-]+ [0-9][^\s;)]*)";

    public static void AssertHasOnlyNumbers(CommandReply reply)
    {
        var page = Path.Combine(reply.Folder, "report.html");
        var details = File.Exists(page) ? Regex.Replace(File.ReadAllText(page), "(?s)<script.*?</script>", "") : "";
        Assert.False(Regex.IsMatch(reply.Result.Out + details, @"[\s>](NaN|-?Infinity)\b"), $"not a number: {reply}");
    }

    /// <summary>Checks that a design without updates does not win, and that the times were measured.</summary>
    public static void CheckVerdict(CommandReply compare)
    {
        var verdict = Regex.Replace(compare.Accepted.Out.Split("\n\n")[0], @"\s+", " ");
        var rows = compare.ReadRows("summary.csv").ToLookup(row => row["metric"]);
        foreach (var idle in rows["updates_aggregated"].GroupBy(row => row["scheme"])
            .Where(design => design.All(row => row["mean"] == "0")))
        {
            var name = Regex.Escape(SchemeStyle.Get(idle.Key).Label);
            var causes = verdict.StartsWith("No design worked") ? compare.Text : verdict;
            Assert.True(Regex.IsMatch(causes, $"{name}[^.]* (stopped|used no update|captured)"), $"{compare}");
            Assert.False(Regex.IsMatch(verdict, $"{name} (is the fastest|takes)"), $"{compare}");
        }

        var means = rows["delay"].Where(row => row["episode"] == "")
            .GroupBy(row => (row["scheme"], row["study"]))
            .Select(tasks => tasks.Average(row => double.Parse(row["mean"]))).ToArray();
        Assert.All(
            Regex.Matches(string.Join(' ', ReadTable(compare).SelectMany(row => row)), @"\b([0-9.]+) s\b")
                .Select(time => time.Groups[1].Value),
            shown => Assert.True(
                means.Any(mean => Math.Abs(mean - double.Parse(shown)) <= 0.51 * GetLastDigit(shown)), $"{compare}"));
        Assert.DoesNotMatch(@"<td>[1-9][0-9]*\.[0-9]{9}", File.ReadAllText(compare.GetPath("report.html")));
    }

    /// <summary>Lists the options that a text suggests. Those that stand together are one suggestion.</summary>
    public static string[][] ListSuggestions(string text) =>
    [
        .. Regex.Matches(text, $"(?<option>{Option})(?: (?<option>{Option}))*").Select(
            match => match.Groups["option"].Captures.Select(option => Unquote(option.Value)).ToArray()),
    ];

    /// <summary>Returns a command with each suggestion of its answer, in place of options of the same name.</summary>
    public static IEnumerable<string> ListSuggestedCommands(CommandReply reply)
    {
        var parts = Regex.Split(reply.Command, " (?=--)");
        foreach (var sentence in Regex.Split(reply.Text, @"(?<=\.) "))
        {
            var named = Regex.Match(sentence, @"\b(compare|sweep|stress|plan|run) (with )?--");
            var command = named.Success ? named.Groups[1].Value : parts[0];
            foreach (var options in ListSuggestions(sentence))
            {
                yield return $"{command} {new RandomQuestion([.. parts[1..]]).With(options)}";
            }
        }
    }

    /// <summary>Lists the cells of the table in a short answer, row by row.</summary>
    public static string[][] ReadTable(CommandReply reply) =>
    [
        .. reply.Accepted.Out.ReplaceLineEndings("\n").Split('\n').SkipWhile(line => !line.StartsWith('─')).Skip(1)
            .TakeWhile(line => line.Length > 0).Select(line => Regex.Split(line.Trim(), " {2,}")),
    ];

    private static double GetLastDigit(string number) =>
        Math.Pow(10, -number.Split('.').Skip(1).Sum(part => part.Length));

    private static string Unquote(string option)
    {
        var parts = option.TrimEnd('.', ',', ':').Split(' ', 2);
        return $"{parts[0]} {parts[1].Trim('\'', '"').Replace(' ', '~')}";
    }
}
