using System.Text;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>A node of a YAML document with its source location.</summary>
internal abstract record ScenarioNode(ValueOrigin Origin)
{
    /// <summary>A short, one-line description of the node for error messages.</summary>
    public abstract string Quoted { get; }
}

/// <summary>A scalar. Its value is always kept as text, even if it looks like a number.</summary>
/// <param name="IsPlain">True if the scalar has no quotes. This tells <c>key:</c> from <c>key: ""</c>.</param>
internal sealed record TextNode(string Value, bool IsPlain, ValueOrigin Origin) : ScenarioNode(Origin)
{
    private const int QuotedLength = 60;

    /// <summary>True for <c>key:</c> with nothing after it.</summary>
    public bool IsEmpty => IsPlain && Value.Length == 0;

    public override string Quoted => IsEmpty ? "nothing" : $"'{Printable(Value)}'";

    /// <summary>
    /// Shortens a text and replaces its control characters, so that it fits on one line of a message.
    /// </summary>
    public static string Printable(string text, int length = QuotedLength)
    {
        if (text.Length > length)
        {
            var splitsSurrogatePair = char.IsHighSurrogate(text[length - 1]);
            text = text[..(splitsSurrogatePair ? length - 1 : length)] + "...";
        }

        return string.Concat(text.EnumerateRunes().Select(
            rune => Rune.IsControl(rune) || rune == Rune.ReplacementChar ? "?" : $"{rune}"));
    }
}

/// <summary>A list.</summary>
internal sealed record ListNode(ImmutableArray<ScenarioNode> Items, ValueOrigin Origin) : ScenarioNode(Origin)
{
    public override string Quoted => "a list";
}

/// <summary>A mapping in the order of the file; keys may repeat.</summary>
internal sealed record SectionNode(ImmutableArray<(TextNode Key, ScenarioNode Value)> Entries, ValueOrigin Origin)
    : ScenarioNode(Origin)
{
    public override string Quoted => "a section of keys";
}

/// <summary>The builder of the node tree, based on YamlDotNet's event parser, with limits on depth and size.</summary>
/// <remarks>YamlDotNet's own tree builder overflows the stack at about 6,000 levels, which ends the process.</remarks>
internal sealed class YamlTree
{
    private const int DepthLimit = 64;
    private const int NodeLimit = 100_000;

    /// <summary>Error messages of YamlDotNet are cut off after this many characters.</summary>
    private const int MessageLength = 200;

    private readonly Parser _parser;
    private readonly string _source;
    private readonly bool _isFile;
    private int _nodes;

    private YamlTree(string text, string source, bool isFile)
    {
        _parser = new Parser(new StringReader(text));
        _source = source;
        _isFile = isFile;
    }

    /// <summary>
    /// Parses a single value that does not come from a file, such as one from the command line. A list in brackets is
    /// parsed as YAML, and anything else is literal text. Returns null after an error was reported.
    /// </summary>
    /// <param name="source">The origin that error messages name, such as <c>--set</c>.</param>
    /// <param name="key">The key that error messages name.</param>
    public static ScenarioNode? ParseValue(string text, string source, DiagnosticList diagnostics, string key) =>
        text.StartsWith('[')
            ? Parse(text, source, isFile: false, diagnostics, key)
            : new TextNode(text, IsPlain: true, new(source));

    /// <summary>
    /// Parses the single document in <paramref name="text"/>; returns null if it is empty or after an error was
    /// reported.
    /// </summary>
    /// <param name="isFile">Whether the text is a whole file, so that messages should give line and column.</param>
    /// <param name="key">Key whose value the text is; empty for a whole file.</param>
    public static ScenarioNode? Parse(
        string text, string source, bool isFile, DiagnosticList diagnostics, string key = "")
    {
        var tree = new YamlTree(text, source, isFile);
        try
        {
            return tree.ReadDocument();
        }
        catch (UnsupportedYamlException e)
        {
            diagnostics.Error(e.Origin, key, e.Message);
        }
        catch (YamlException e)
        {
            diagnostics.Error(
                tree.GetOrigin(e.Start), key,
                $"not YAML: {TextNode.Printable(StripLocationPrefix(e.Message), MessageLength)}"
                    + DescribeBadWhitespace(text));
        }
        catch (Exception e)
            when (e is ArgumentException or InvalidOperationException or FormatException or OverflowException)
        {
            // For some unclosed brackets, malformed escapes and directives, YamlDotNet throws these exceptions, which
            // have no source location. The end of the last parsed event is reported instead.
            var last = tree._parser.Current?.End ?? Mark.Empty;
            diagnostics.Error(tree.GetOrigin(last), key, "not YAML from here on; a bracket or a quote may be open");
        }

        return null;
    }

    /// <summary>
    /// Returns a hint if a tab or non-breaking space stands where YAML needs a space; otherwise an empty text.
    /// </summary>
    private static string DescribeBadWhitespace(string text)
    {
        const char NonBreakingSpace = '\u00A0';
        var index = Array.FindIndex(
            text.Split('\n'),
            line => line.TrimStart(' ') is ['\t' or NonBreakingSpace, ..]
                || line.Contains(":" + NonBreakingSpace, StringComparison.Ordinal));
        return index < 0
            ? ""
            : $" Line {index + 1} has a tab or a non-breaking space; replace it with ordinary spaces.";
    }

    private ScenarioNode? ReadDocument()
    {
        Next(); // The start of the stream.
        if (Next() is StreamEnd)
        {
            return null;
        }

        Next(); // The first event of the root node.
        var root = ReadNode(depth: 0);
        Next(); // The end of the document.
        if (Next() is DocumentStart second)
        {
            throw new UnsupportedYamlException(
                GetOrigin(second.Start), "a second document ('---'); a scenario file holds one");
        }

        return root;
    }

    /// <summary>Reads the node that starts at the current event and leaves its last event current.</summary>
    private ScenarioNode ReadNode(int depth)
    {
        var start = Current;
        var origin = GetOrigin(start.Start);
        if (depth > DepthLimit || ++_nodes > NodeLimit)
        {
            var limit =
                depth > DepthLimit ? $"nested deeper than {DepthLimit} levels" : $"more than {NodeLimit} values";
            throw new UnsupportedYamlException(origin, limit);
        }

        if (start is AnchorAlias alias)
        {
            throw new UnsupportedYamlException(
                origin, $"an alias (*{TextNode.Printable(alias.Value.Value)}); write the value out");
        }

        if (start is NodeEvent { Tag.IsEmpty: false } tagged)
        {
            throw new UnsupportedYamlException(
                origin, $"a tag ({TextNode.Printable(tagged.Tag.ToString())}); write the value without it");
        }

        return start switch
        {
            Scalar scalar => new TextNode(scalar.Value, scalar.Style == ScalarStyle.Plain, origin),
            SequenceStart => ReadList(origin, depth),
            MappingStart => ReadSection(origin, depth),
            _ => throw new UnsupportedYamlException(origin, "not YAML: a value is missing"),
        };
    }

    private ListNode ReadList(ValueOrigin origin, int depth)
    {
        var items = ImmutableArray.CreateBuilder<ScenarioNode>();
        while (Next() is not SequenceEnd)
        {
            items.Add(ReadNode(depth + 1));
        }

        return new(items.DrainToImmutable(), origin);
    }

    private SectionNode ReadSection(ValueOrigin origin, int depth)
    {
        var entries = ImmutableArray.CreateBuilder<(TextNode, ScenarioNode)>();
        while (Next() is not MappingEnd)
        {
            if (ReadNode(depth + 1) is not TextNode key)
            {
                throw new UnsupportedYamlException(origin, "a key that is a list or a section; keys are words");
            }

            Next(); // The first event of the value.
            entries.Add((key, ReadNode(depth + 1)));
        }

        return new(entries.DrainToImmutable(), origin);
    }

    private ParsingEvent Current => _parser.Current ?? throw new InvalidOperationException("the document ends early");

    private ParsingEvent Next() =>
        _parser.MoveNext() ? Current : throw new InvalidOperationException("the document ends early");

    private ValueOrigin GetOrigin(Mark mark) =>
        _isFile
            ? new ValueOrigin(_source, (int)Math.Max(1, mark.Line), (int)Math.Max(1, mark.Column))
            : new ValueOrigin(_source);

    /// <summary>Removes the prefix "(Line: ..., Col: ...): " from a message of YamlDotNet.</summary>
    private static string StripLocationPrefix(string message)
    {
        const string PrefixEnd = "): ";
        var index = message.LastIndexOf(PrefixEnd, StringComparison.Ordinal);
        return index < 0 ? message : message[(index + PrefixEnd.Length)..];
    }

    /// <summary>The error for YAML that scenarios do not support, such as aliases and tags.</summary>
    private sealed class UnsupportedYamlException(ValueOrigin origin, string problem) : Exception(problem)
    {
        public ValueOrigin Origin { get; } = origin;
    }
}
