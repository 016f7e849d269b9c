using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The names of a grid's rivals and points, as they stand within a sentence.</summary>
internal static class GridWords
{
    /// <summary>Names a rival, as in "FLchain (Raft)". Beside other designs, it omits idle choices.</summary>
    public static string Name(this GridDecision decision, PointResult point, string id)
    {
        var (grid, run) = (decision.Grid, point.GetRun(id));
        var design = grid.NameDesign(run);
        var isOwn = point.Designs.ToLookup(other => grid.NameDesign(other) == design, point.GetId);
        var hasEffect = isOwn[true].DistinctBy(form => point.FindMean(form, decision.Metric)).Skip(1).Any();
        if (grid.Choices.Length == 0 || (!hasEffect && isOwn.Contains(false)))
        {
            return design;
        }

        return $"{design} ({string.Join(", ", grid.Choices.Select(axis => axis.Describe(axis.Format(run))))})";
    }

    /// <summary>Returns a phrase such as " with 8 to 32 sites"; empty for a grid without conditions.</summary>
    public static string Locate(this ResultGrid grid, params IEnumerable<PointResult> points)
    {
        if (grid.Conditions.Length == 0)
        {
            return string.Empty;
        }

        var values = grid.Conditions.ToDictionary(axis => axis, axis => points.Select(axis.GetValue).ToHashSet());
        bool IsCovered(PointResult point) => grid.Conditions.All(axis => values[axis].Contains(axis.GetValue(point)));
        var count = points.Count();
        if (grid.Points.Count(IsCovered) > count)
        {
            return $" in {count} of {grid.Points.Length} deployments";
        }

        string[] clauses =
        [
            .. from axis in grid.Conditions
               let all = grid.ListValues(axis)
               where values[axis].Count < all.Length || (grid.Conditions.Length == 1 && axis.Locate is not null)
               select axis.Describe(JoinValues(axis, all, values[axis])),
        ];
        return clauses.Length == 0 ? " in every deployment" : $" with {Phrases.Join(clauses)}";
    }

    /// <summary>Puts a result of <see cref="Locate"/> before some sentences.</summary>
    public static string Place(string text, string place) =>
        place.Length == 0 || text.Length == 0 ? text : $"{Phrases.Capitalise(place.TrimStart())}: {text}";

    /// <summary>Names the combinations of conditions without a result; empty if all have one.</summary>
    public static string DescribeHoles(this ResultGrid grid)
    {
        IEnumerable<string[]> combinations = [[]];
        foreach (var values in grid.Conditions.Select(grid.ListValues))
        {
            combinations = combinations.SelectMany(_ => values, (start, value) => start.Append(value).ToArray());
        }

        string Describe(IEnumerable<string> values) =>
            string.Join(" with ", grid.Conditions.Zip(values, (axis, value) => axis.Describe(value)));

        var simulated = grid.Points.Select(point => Describe(grid.Conditions.Select(axis => axis.GetValue(point))));
        var holes = Phrases.JoinFirst(combinations.Select(Describe).Except(simulated), limit: 2);
        return holes.Length == 0 ? string.Empty : $"Not simulated: {holes}.";
    }

    private static string JoinValues(GridAxis axis, string[] all, HashSet<string> chosen)
    {
        string[] values = [.. all.Where(chosen.Contains)];
        var span = Array.IndexOf(all, values[^1]) - Array.IndexOf(all, values[0]) + 1;
        if (axis.Locate is null || span > values.Length || values.Length == 1)
        {
            return values.Length > 3 ? Phrases.JoinFirst(values) : Phrases.Join(values, "or");
        }

        // The value of a point may be a range itself.
        return $"{values[0].Split(" to ")[0]} to {values[^1].Split(" to ")[^1]}";
    }
}
