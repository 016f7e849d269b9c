using TwoLayerChainSim.Model.World.Geometry;

namespace TwoLayerChainSim.Tests.Model.World.Geometry;

public class HexagonalGridTests
{
    [Fact]
    public void Each_new_cell_is_adjacent_to_an_earlier_cell_and_overlaps_none()
    {
        var centres = Enumerable.Range(0, 61).Select(cell => HexagonalGrid.Centre(cell, 500)).ToArray();

        for (var cell = 1; cell < centres.Length; cell++)
        {
            var nearest = centres.Take(cell).Min(other => other.DistanceMetres(centres[cell]));
            Assert.Equal(Math.Sqrt(3) * 500, nearest, 6);
        }
    }

    [Theory]
    [InlineData(1, 7)]
    [InlineData(7, 19)]
    [InlineData(19, 37)]
    public void Rings_are_filled_from_the_inside_outwards(int start, int end)
    {
        var distances =
            Enumerable.Range(0, 37).Select(cell => HexagonalGrid.Centre(cell, 1).DistanceMetres(default)).ToArray();

        Assert.True(distances.Take(start..end).Min() > distances.Take(start).Max() - 1e-9);
    }
}
