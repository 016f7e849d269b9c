using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Model;

/// <summary>The former name of <see cref="PlotStyle"/>.</summary>
[Obsolete("Use PlotStyle.")]
public sealed record Look(string Label, string Color, string Dash, Marker Marker, bool IsOpen)
{
    public const string Black = PlotStyle.Black;
    public const string Blue = PlotStyle.Blue;
    public const string Vermillion = PlotStyle.Vermillion;
    public const string Green = PlotStyle.Green;
    public const string Purple = PlotStyle.Purple;
    public const string White = PlotStyle.White;

    public string Fill => ((PlotStyle)this).Fill;

    [return: NotNullIfNotNull(nameof(value))]
    public static implicit operator Look?(PlotStyle? value) =>
        value is null ? null : new(value.Label, value.Color, value.Dash, value.Marker, value.IsOpen);

    [return: NotNullIfNotNull(nameof(value))]
    public static implicit operator PlotStyle?(Look? value) =>
        value is null ? null : new(value.Label, value.Color, value.Dash, value.Marker, value.IsOpen);

    // Each type converts to the other, so comparing the two would be ambiguous. The priority (above the default of 0)
    // makes the compiler choose these operators.
    [OverloadResolutionPriority(1)]
    public static bool operator ==(Look? left, PlotStyle? right) => (PlotStyle?)left == right;

    [OverloadResolutionPriority(1)]
    public static bool operator !=(Look? left, PlotStyle? right) => !(left == right);
}
