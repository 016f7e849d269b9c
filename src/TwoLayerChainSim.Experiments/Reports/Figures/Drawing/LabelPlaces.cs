namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The vertical placement of curve labels without overlaps.</summary>
internal static class LabelPlaces
{
    /// <summary>
    /// Moves labels apart until none overlap, while keeping them near their preferred positions. Overlapping labels
    /// merge into a block of evenly spaced labels, which is centred on the mean of their positions.
    /// </summary>
    /// <param name="wanted">The preferred coordinate of each label.</param>
    /// <param name="gap">The minimum distance between two labels.</param>
    /// <param name="low">The smallest allowed coordinate.</param>
    /// <param name="high">
    /// The largest allowed coordinate. The limits are exceeded only if the labels do not fit.
    /// </param>
    /// <returns>The coordinate of each label, in the order of <paramref name="wanted"/>.</returns>
    public static double[] Spread(IReadOnlyList<double> wanted, double gap, double low, double high)
    {
        // Add the labels in ascending order, and merge the last two blocks while they overlap.
        int[] order = [.. Enumerable.Range(0, wanted.Count).OrderBy(i => wanted[i]).ThenBy(i => i)];
        var blocks = new List<Block>();
        foreach (var i in order)
        {
            blocks.Add(new Block(wanted[i], Count: 1, gap).Clamp(low, high));
            while (blocks.Count > 1 && blocks[^1].Start < blocks[^2].End + gap)
            {
                var (first, second) = (blocks[^2], blocks[^1]);
                var count = first.Count + second.Count;
                var centre = ((first.Centre * first.Count) + (second.Centre * second.Count)) / count;
                blocks.RemoveRange(blocks.Count - 2, 2);
                blocks.Add(new Block(centre, count, gap).Clamp(low, high));
            }
        }

        var places = new double[wanted.Count];
        var next = 0;
        foreach (var block in blocks)
        {
            for (var i = 0; i < block.Count; i++)
            {
                places[order[next++]] = block.Start + (i * gap);
            }
        }

        return places;
    }

    /// <summary>A group of adjacent, evenly spaced labels.</summary>
    private readonly record struct Block(double Centre, int Count, double Gap)
    {
        public double Start => Centre - HalfLength;

        public double End => Centre + HalfLength;

        private double HalfLength => (Count - 1) * Gap / 2;

        /// <summary>
        /// Shifts the block until it lies within a range. A block that is too long is centred on the range.
        /// </summary>
        public Block Clamp(double low, double high)
        {
            var fits = low + HalfLength <= high - HalfLength;
            return this with
            {
                Centre = fits ? Math.Clamp(Centre, low + HalfLength, high - HalfLength) : (low + high) / 2,
            };
        }
    }
}
