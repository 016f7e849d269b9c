using TwoLayerChainSim.Model.World;
using static System.FormattableString;

namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>The lengths that a network file gives its links, compared with the positions of their ends.</summary>
/// <remarks>
/// Generated networks have points in a plane where others have longitudes and latitudes. Such points are no places on
/// the Earth, so the delays of their links come from the lengths.
/// </remarks>
internal sealed class LinkLengths
{
    /// <summary>The difference that rounded coordinates explain, at two decimal places.</summary>
    private const double RoundingMetres = 2000;

    /// <summary>The largest plausible ratio between the length of a cable and the distance that it spans.</summary>
    private const double MaximumDetour = 3;

    /// <summary>The factor by which a length in a plane may differ from the distance between its points.</summary>
    private const double PlaneTolerance = 1.5;

    /// <summary>The metres of km, m and miles, the units that an attribute without a unit may have.</summary>
    private static readonly double[] PossibleUnits = [1000, 1, 1609.344];

    private readonly GraphMlDocument _document;
    private readonly GraphMlAttributes _attributes;
    private readonly MeasuredLink[] _links;

    public LinkLengths(GraphMlDocument document, GraphMlAttributes attributes)
    {
        _document = document;
        _attributes = attributes;
        var points = attributes.LengthName is null ? [] : document.Nodes.ToDictionary(n => n.Id, attributes.ReadPoint);
        var lengths = document.Edges.Select(attributes.ReadLength).ToArray();
        _links =
        [
            .. from pair in document.Edges.Zip(lengths)
               where pair.Second is not null
               let start = points[pair.First.Source]
               let end = points[pair.First.Target]
               where start is not null && end is not null
               select new MeasuredLink(pair.First, pair.Second!.Value, start!.Value, end!.Value),
        ];

        GeoLocation[] known = [.. points.Values.OfType<GeoLocation>()];
        var areDegrees = known.Length > 0 && known.All(point => point.IsValid);
        var isComplete = attributes.HasLengthUnit && lengths.Length > 0 && lengths.All(length => length is not null);
        var units = attributes.HasLengthUnit ? [1] : PossibleUnits;
        var conflict = areDegrees && units.All(unit => FindConflict(unit) is not null) ? FindConflict(units[0]) : null;
        ReplacePositions = isComplete && (!areDegrees || (conflict is not null && FitPlane()));
        Warning = conflict is null || ReplacePositions ? null : Describe(conflict);
        if (attributes.LengthName is { } name && (ReplacePositions || (areDegrees && _links.Length > 0)))
        {
            attributes.Links.MarkUsed(name, NamedQuantity.Length);
        }
    }

    /// <summary>True if every link has a length, and the nodes have no positions on the Earth.</summary>
    public bool ReplacePositions { get; }

    /// <summary>A warning that the lengths contradict the positions, which are used; null if they agree.</summary>
    public string? Warning { get; }

    /// <summary>Returns the propagation delay of a link's length; null unless the lengths replace positions.</summary>
    public double? FindSeconds(GraphMlEdge edge, BackboneImportOptions options) =>
        ReplacePositions ? _attributes.ReadLength(edge) / options.PropagationMetresPerSecond : null;

    /// <summary>Returns a link that is much too short, or one that is much too long if most are; else null.</summary>
    private MeasuredLink? FindConflict(double unit)
    {
        // A length of 0 often stands for "unknown".
        MeasuredLink[] links = [.. _links.Where(link => link.Length > 0)];
        var tooLong = Array.FindAll(links, link => link.Length * unit > (MaximumDetour * link.Metres) + RoundingMetres);
        return Array.Find(links, link => link.Length * unit < (link.Metres / 2) - RoundingMetres)
            ?? (tooLong.Length > links.Length / 2 ? tooLong[0] : null);
    }

    /// <summary>Returns true if the lengths are the distances between the points in a plane, in km or in m.</summary>
    private bool FitPlane() => PossibleUnits[..2].Any(unit => Array.TrueForAll(_links, link =>
    {
        var east = link.End.LongitudeDegrees - link.Start.LongitudeDegrees;
        var north = link.End.LatitudeDegrees - link.Start.LatitudeDegrees;
        var metres = unit * double.Hypot(east, north);
        return link.Length <= PlaneTolerance * metres && metres <= PlaneTolerance * link.Length;
    }));

    private string Describe(MeasuredLink link)
    {
        var name = UserText.Quote(_attributes.LengthName!);
        var length = _attributes.HasLengthUnit
            ? Invariant($"{link.Length / 1000:0.###} km")
            : Invariant($"{link.Length}");
        return Invariant($"{_document.FileName}:{link.Edge.Line}: {name} is {length} for the link ")
            + $"{UserText.Quote(link.Edge.Source)}-{UserText.Quote(link.Edge.Target)}, but the positions of its "
            + Invariant($"ends, read as degrees, are {link.Metres / 1000:0.#} km apart; the positions are used. ")
            + "Correct them, or remove them and give every link a length_km";
    }

    /// <param name="Length">In metres if the attribute has a unit.</param>
    private sealed record MeasuredLink(GraphMlEdge Edge, double Length, GeoLocation Start, GeoLocation End)
    {
        /// <summary>The distance between the ends if their coordinates are degrees.</summary>
        public double Metres { get; } = Start.DistanceMetres(End);
    }
}
