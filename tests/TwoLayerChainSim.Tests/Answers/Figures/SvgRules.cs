using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Figures.Drawing;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>A checker of the journal requirements for SVG figures.</summary>
internal static class SvgRules
{
    private static readonly string[] AreaColors = ["#FFFFFF", "#D9D9D9"];

    /// <summary>Returns the violations in a figure, one per line; empty if there are none.</summary>
    public static string Violations(string svg)
    {
        XElement root;
        try
        {
            root = XDocument.Parse(svg).Root!;
        }
        catch (XmlException e)
        {
            return $"not XML: {e.Message}";
        }

        var elements = root.DescendantsAndSelf().ToArray();
        string[] colors =
        [
            .. elements.Attributes().Where(a => a.Name.LocalName is "fill" or "stroke" && a.Value != "none")
                .Select(a => a.Value),
        ];
        var findings = new List<string>();
        Check(findings, (string?)root.Attribute("width") is "88mm" or "180mm", "the width is not 88 or 180 mm");
        Check(findings, (string?)root.Attribute("role") == "img", "the role is not img");
        foreach (var name in (string[])["title", "desc"])
        {
            Check(findings, elements.Any(e => e.Name.LocalName == name && e.Value.Length > 0), $"{name} is missing");
        }

        Check(
            findings, !colors.Except([.. SchemeStyle.Colors, .. SchemeStyle.VariantColors, .. AreaColors]).Any(),
            "a colour is not of the palette");
        Check(
            findings, !elements.Attributes().Any(a => a.Name.LocalName is "style" or "class"),
            "a style sheet is needed");
        Check(
            findings, elements.All(e => e.Name.LocalName is not ("style" or "script" or "image")), "a foreign element");
        Check(
            findings, !elements.Attributes().Any(a => Regex.IsMatch(a.Value, @"\.[0-9]{3}")),
            "a number is not rounded to 0.01");
        Check(findings, !svg.Contains("NaN", StringComparison.Ordinal), "a number is not finite");
        Check(
            findings, elements.All(e => (double?)e.Attribute("stroke-width") is null or >= 0.75),
            "a line is thinner than 0.75 pt");
        Check(
            findings, elements.Where(e => e.Name.LocalName == "text").All(text => IsInside(text, root)),
            "a text is cut at the edge");
        return string.Join('\n', findings);
    }

    private static bool IsInside(XElement text, XElement root)
    {
        var size = ((string)root.Attribute("viewBox")!).Split(' ');
        var length = FigureText.Width(text.Value);
        var (axis, side) = text.Attribute("transform") is null ? ("x", 2) : ("y", 3);
        var (at, end) = ((double)text.Attribute(axis)!, double.Parse(size[side], CultureInfo.InvariantCulture));
        var start =
            at - ((string)text.Attribute("text-anchor")! switch { "start" => 0, "middle" => length / 2, _ => length });
        return start >= 0 && start + length <= end;
    }

    private static void Check(List<string> findings, bool isRight, string finding)
    {
        if (!isRight)
        {
            findings.Add(finding);
        }
    }
}
