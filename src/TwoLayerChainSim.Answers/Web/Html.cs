using System.Net;
using System.Text;
using TwoLayerChainSim.Answers.Findings;

namespace TwoLayerChainSim.Answers.Web;

/// <summary>
/// An HTML builder that escapes every value inserted into an interpolated string, except <see cref="Markup"/>.
/// </summary>
/// <param name="vocabulary">The words in which the inserted values are written; null to keep them.</param>
internal sealed class Html(Vocabulary? vocabulary = null)
{
    private readonly StringBuilder _text = new();

    /// <summary>Appends a piece of HTML and a line break.</summary>
    public Html Add(FormattableString piece)
    {
        var values = piece.GetArguments().Select(value => value is Markup markup
            ? markup.Text
            : WebUtility.HtmlEncode(Reword(FormattableString.Invariant($"{value}"))));
        _text.Append(string.Format(CultureInfo.InvariantCulture, piece.Format, [.. values])).Append('\n');
        return this;
    }

    public string Reword(string text) => vocabulary?.Reword(text) ?? text;

    public override string ToString() => _text.ToString();
}

/// <summary>Text that is already HTML and must not be escaped.</summary>
internal readonly record struct Markup(string Text)
{
    /// <summary>Escapes data whose words must stay, such as a file's content.</summary>
    public static Markup Quote(string text) => new(WebUtility.HtmlEncode(text));

    /// <summary>Joins embedded scripts in one scope, in a CDATA section so that the page is also valid XML.</summary>
    public static Markup EmbedScripts(params string[] names) =>
        new($"//<![CDATA[\n{{\n{string.Concat(names.Select(ReadScript))}}}\n//]]>");

    private static string ReadScript(string name)
    {
        using var reader = new StreamReader(typeof(Markup).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
