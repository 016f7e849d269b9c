using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Run.Answer;

/// <summary>One result of <c>run</c>, such as the pay or the effect of a fault.</summary>
/// <param name="Text">The result in a few short sentences; may be empty.</param>
/// <param name="Table">A table that can stand for the text in the short answer; null for none.</param>
internal sealed partial record RunTopic(string Text, ResultTable? Table = null)
{
    private const int MaxNumbers = 3;

    /// <summary>The sentences up to which results that were not asked for fill a headline.</summary>
    private const int UsualSentences = 2;

    /// <summary>False for a result that every run has, which the short answer may therefore omit.</summary>
    public bool IsAsked { get; init; } = true;

    /// <summary>Makes the first sentences the headline, and the first table that of the short answer.</summary>
    public static StudyAnswer Join(RunTopic[] topics)
    {
        string[] sentences = [.. topics.SelectMany(topic => Phrases.SplitSentences(topic.Text))];
        var asked = topics.Where(topic => topic.IsAsked).SelectMany(topic => Phrases.SplitSentences(topic.Text));
        var wanted = sentences.TakeWhile((sentence, index) => index < UsualSentences || asked.Contains(sentence));
        bool Fits(int count)
        {
            var text = string.Join(' ', sentences[..count]);
            return count == 1 || (StudyAnswer.FitsHeadline(text) && NumberOrRange().Count(text) <= MaxNumbers);
        }

        var fitting = Enumerable.Range(1, wanted.Count()).TakeWhile(Fits).Count();
        return new(string.Join(' ', sentences[..fitting]))
        {
            Explanation = sentences[fitting..],
            BriefTable = topics.Select(topic => topic.Table).OfType<ResultTable>().FirstOrDefault(),
        };
    }

    /// <summary>Writes the asked results that neither the headline nor the table has below that table.</summary>
    public static StudyAnswer AddNotes(StudyAnswer answer, RunTopic[] topics, ObservedPoint point)
    {
        // A failure opens the headline later, and can displace a result.
        var complete = answer.Complete([point], tables: []);
        var said = string.Join(' ', complete.Warnings.Select(warning => warning.Text).Prepend(complete.Headline));
        var missing = topics.Where(topic => topic.IsAsked && topic.Table != answer.ShownTable)
            .Select(topic => topic.Text)
            .Prepend(point.Status.HasFailed() ? StatusText.Describe([point]) : string.Empty)
            .SelectMany(Phrases.SplitSentences)
            .Where(sentence => !said.Contains(sentence, StringComparison.Ordinal)).ToArray();
        if (missing.Length == 0 || answer.ShownTable is not { } table)
        {
            return answer;
        }

        return answer with { BriefTable = table with { Note = string.Join(' ', missing.Prepend(table.Note)).Trim() } };
    }

    /// <summary>Chooses one format for a column, with three digits for its largest value.</summary>
    public static string ChooseFormat(IEnumerable<double> values)
    {
        var largest = values.DefaultIfEmpty().Max();
        return largest > 0 ? $"F{Math.Max(0, 2 - (int)Math.Floor(Math.Log10(largest)))}" : "F0";
    }

    [GeneratedRegex(@"\d[\d.,]*( to \d[\d.,]*)?")]
    private static partial Regex NumberOrRange();
}
