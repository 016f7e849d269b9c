using System.Text.Json.Nodes;
using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The renderers of a <see cref="StudyAnswer"/> for <c>--verbose</c> and for JSON.</summary>
internal static class AnswerText
{
    /// <summary>Adds the members <c>verdict</c>, <c>caveats</c> and <c>setup</c> to a command's JSON output.</summary>
    public static JsonObject AddTo(this StudyAnswer answer, JsonObject document)
    {
        document["verdict"] = string.Join(' ', answer.Explanation.Prepend(answer.Verdict));
        document["caveats"] = new JsonArray([.. answer.Caveats.Select(caveat => JsonValue.Create(caveat.Text))]);
        document["setup"] = string.Join(' ', answer.Setup);
        return document;
    }

    /// <summary>Writes all sentences, caveats and tables of an answer.</summary>
    /// <param name="width">The width of sentences. By default they are wrapped only on a screen.</param>
    public static void WriteLongAnswer(
        this Terminal terminal, StudyAnswer answer, IEnumerable<ResultTable> tables, int? width = null)
    {
        foreach (var (index, block) in answer.Blocks.DefaultIfEmpty(answer).Index())
        {
            string[] heading = block == answer ? [] : [block.Question];
            terminal.Out.Write(index == 0 ? "" : terminal.Out.NewLine);
            WriteSentences([.. heading, block.Verdict, .. block.Explanation]);
            WriteBlock<ResultTable>(block.Table is null ? [] : [block.Table], WriteTables);
        }

        WriteBlock<string>(answer.Blocks.Count > 0 ? [.. answer.Explanation] : [], WriteSentences);
        var caveats = answer.Caveats.Select(caveat => ShortAnswer.Bullet + caveat.Text);
        WriteBlock([.. caveats, .. answer.Setup], WriteSentences);
        WriteBlock([.. answer.Details], WriteSentences);
        foreach (var section in answer.Sections.Where(section => section.Sentences.Any()))
        {
            WriteBlock<string>(
                section.IsLeading ? [.. section.Sentences] : [section.Question, .. section.Sentences], WriteSentences);
            WriteBlock<ResultTable>(section.Table is null ? [] : [section.Table], WriteTables);
        }

        WriteBlock(
            [.. tables.Where(table => (table.Name, table.Title) != (answer.Table?.Name, answer.Table?.Title))],
            WriteTables);

        void WriteTables(ResultTable[] block) => terminal.WriteAsText(block);

        void WriteSentences(string[] block) => Array.ForEach(
            width is null ? block : [.. block.SelectMany(text => TextTable.ToLines(text, width.Value))],
            terminal.WriteSentence);

        void WriteBlock<T>(T[] items, Action<T[]> write)
        {
            if (items.Length > 0)
            {
                terminal.Out.WriteLine();
                write(items);
            }
        }
    }
}
