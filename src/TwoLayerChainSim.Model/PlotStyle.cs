namespace TwoLayerChainSim.Model;

/// <summary>Shape of the marker of a curve.</summary>
public enum Marker
{
    /// <summary>Circle.</summary>
    Circle,

    /// <summary>Square.</summary>
    Square,

    /// <summary>Triangle with its point up.</summary>
    Triangle,

    /// <summary>Triangle with its point down.</summary>
    TriangleDown,

    /// <summary>Diamond.</summary>
    Diamond,
}

/// <summary>The style of a scheme's or an incentive's curve in every figure.</summary>
/// <remarks>
/// The colours are those of the Okabe-Ito palette that have a contrast of at least 3:1 on white; people with colour
/// blindness can tell them apart. Dash pattern and marker also differ between schemes, for printing in grey.
/// </remarks>
/// <param name="Dash">
/// Alternating lengths of dashes and gaps in typographic points, such as "4 2"; empty for a solid line.
/// </param>
/// <param name="IsOpen">True when the marker is only outlined.</param>
public sealed record PlotStyle(string Label, string Color, string Dash, Marker Marker, bool IsOpen)
{
    /// <summary>The colour of schemes without a blockchain.</summary>
    public const string Black = "#000000";

    /// <summary>A colour of curves.</summary>
    public const string Blue = "#0072B2";

    /// <summary>A colour of curves.</summary>
    public const string Vermillion = "#D55E00";

    /// <summary>A colour of curves.</summary>
    public const string Green = "#009E73";

    /// <summary>A colour of curves.</summary>
    public const string Purple = "#CC79A7";

    /// <summary>Colour of the page.</summary>
    public const string White = "#FFFFFF";

    /// <summary>Colour of the inside of markers and bars.</summary>
    public string Fill => IsOpen ? White : Color;
}
