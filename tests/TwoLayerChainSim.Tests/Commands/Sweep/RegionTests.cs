using TwoLayerChainSim.Commands.Sweep.Answer;

namespace TwoLayerChainSim.Tests.Commands.Sweep;

public class RegionTests
{
    /// <summary>Rows of a map from the top down; # is a cell of the region.</summary>
    [Theory]
    [InlineData("everywhere", "####", "####", "####")]
    [InlineData("where x is at least 3", "..##", "..##", "..##")]
    [InlineData("where x is 2 to 3 and y is at most b", "....", ".##.", ".##.")]
    [InlineData("where y is a, or x is 4 and y is at least b", "...#", "...#", "####")]
    [InlineData("where x is 1 or at least 3 and y is c", "#.##", "....", "....")]
    [InlineData("at 6 of 12 points", "#.#.", ".#.#", "#.#.")]
    public void A_region_is_described_with_few_ranges(string expected, params string[] rows)
    {
        var cells =
            from row in Enumerable.Range(0, rows.Length)
            from column in Enumerable.Range(0, rows[0].Length)
            where rows[^(row + 1)][column] == '#'
            select (column, row);

        Assert.Equal(expected, Region.Describe([.. cells], new("x", ["1", "2", "3", "4"]), new("y", ["a", "b", "c"])));
    }
}
