using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A confirmed verdict on accuracy, read from the text of a short answer of <c>compare</c>.</summary>
/// <param name="IsReversedBy">Judges the reply to a changed question.</param>
internal sealed record AccuracyClaim(string Words, Func<CommandReply, bool> IsReversedBy)
{
    private const string AllRows = "Tested on all sites' data, ";
    private const string OwnRows = "each site is tested only on its own data, ";
    private const string Winner = @"has the highest (?:balanced )?accuracy( among blockchains)?, [\d.]+ points? ahead";

    /// <summary>The lead up to which answers call two designs equal.</summary>
    private const double Margin = 0.01;

    public static IEnumerable<AccuracyClaim> List(CommandReply reply)
    {
        var score = reply.Text.Contains("Balanced accuracy") ? "balanced_accuracy" : "accuracy";
        return
        [
            .. ListOnFederating(reply, "Federating", "Learning", score),
            .. ListOnFederating(reply, $"{AllRows}federating", $"{AllRows}learning", score),
            .. ListOnFederating(reply, $"{OwnRows}federating", $"{OwnRows}learning", $"site_{score}"),
            .. ListOnDesigns(reply, score),
        ];
    }

    private static IEnumerable<AccuracyClaim> ListOnFederating(
        CommandReply reply, string federating, string learning, string metric)
    {
        string[] wins = [$"{federating} is better", $"{learning} alone is better"];
        double MeasureGain(CommandReply one)
        {
            var finals = ReadFinals(one, metric);
            return finals.Where(design => design.Key is not ("local" or "pooled")).Max(design => design.Value)
                - finals["local"];
        }

        if (reply.Text.Contains(wins[0]))
        {
            yield return CreateWin(wins[0], reply, MeasureGain);
        }

        if (reply.Text.Contains(wins[1]))
        {
            yield return CreateWin(wins[1], reply, one => -MeasureGain(one));
        }

        if (reply.Text.Contains($"{federating} gains nothing"))
        {
            yield return new($"{federating} gains nothing", other => wins.Any(other.Text.Contains));
        }
    }

    private static IEnumerable<AccuracyClaim> ListOnDesigns(CommandReply reply, string metric)
    {
        if (Regex.Match(reply.Text, Winner) is { Success: true } win)
        {
            var others = win.Groups[1].Success ? "^(local|pooled|vanilla|central)" : "^(local|pooled)";
            var ranked = ReadFinals(reply, metric).Where(design => !Regex.IsMatch(design.Key, $"{others}|-unchecked$"))
                .OrderByDescending(design => design.Value).ToArray();
            var (best, behind) = (ranked[0].Key, ranked[1].Key);
            double MeasureLead(CommandReply one) => ReadFinals(one, metric)[best] - ReadFinals(one, metric)[behind];
            yield return CreateWin($"{best} beats {behind}", reply, MeasureLead);
        }

        if (reply.Text.Contains("reach the same"))
        {
            yield return new("all reach the same", other => Regex.IsMatch(other.Text, Winner));
        }

        const string Failure = "learned nothing|used no update";
        if (Regex.IsMatch(reply.Text, Failure))
        {
            yield return new("a design failed", other => !Regex.IsMatch(other.Text, Failure));
        }
    }

    /// <summary>A win is also reversed if it vanishes: it loses half its lead, and is then within the margin.</summary>
    private static AccuracyClaim CreateWin(string words, CommandReply reply, Func<CommandReply, double> measureLead) =>
        new(words, other => measureLead(other) < Math.Min(Margin, measureLead(reply) / 2));

    private static Dictionary<string, double> ReadFinals(CommandReply reply, string metric) =>
        reply.ReadRows("summary.csv")
            .Where(row => row["metric"] == metric && row["episode"] == reply.Keys["episodes"] && row["mean"] != "")
            .ToDictionary(row => row["scheme"], row => double.Parse(row["mean"]));
}
