using System.Net;
using System.Text;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// An HTML builder that escapes every value inserted into an interpolated string, except <see cref="Markup"/>.
/// </summary>
internal sealed class Html
{
    private readonly StringBuilder _text = new();

    /// <summary>Appends a piece of HTML and a line break.</summary>
    public Html Add(FormattableString piece)
    {
        var values = piece.GetArguments().Select(value => value is Markup markup
            ? markup.Text
            : WebUtility.HtmlEncode(Convert.ToString(value, CultureInfo.InvariantCulture)));
        _text.Append(string.Format(CultureInfo.InvariantCulture, piece.Format, [.. values])).Append('\n');
        return this;
    }

    public override string ToString() => _text.ToString();
}

/// <summary>Text that is already HTML and must not be escaped.</summary>
internal readonly record struct Markup(string Text);
