namespace TwoLayerChainSim.Model.Learning.Data;

/// <summary>The classes and sizes of a data set from any source, without its samples.</summary>
internal sealed record DataProfile
{
    /// <summary>The factor between the commonest and the rarest class from which plain accuracy misleads.</summary>
    private const double UnequalRatio = 2;

    /// <summary>The factor from which rare classes get all the help that training can give.</summary>
    private const double VeryUnequalRatio = 3;

    /// <summary>The standard deviations by which equally likely classes may differ in a small data set.</summary>
    private const double ChanceDeviations = 4;

    /// <summary>The profile of ten equally common classes.</summary>
    public static DataProfile Digits { get; } = new()
    {
        Classes = [.. Enumerable.Range(0, 10)],
        CommonestShare = 0.1,
    };

    /// <summary>The labels that occur in the training or the test set, in ascending order.</summary>
    public required ImmutableArray<int> Classes { get; init; }

    /// <summary>The accuracy on the test set of always answering the commonest class of the training set.</summary>
    public required double CommonestShare { get; init; }

    public bool HasUnequalClasses { get; private init; }

    /// <summary>A measure that rises steadily from 0, where the classes begin to count as unequal, to 1.</summary>
    public double Inequality { get; private init; }

    /// <summary>The labels that are both trained and tested, from the rarest; empty for generated data.</summary>
    public ImmutableArray<int> ClassesByRarity { get; private init; } = [];

    public int TrainCount { get; private init; }

    public int TestCount { get; init; }

    /// <summary>The test samples of each class that has any; empty for generated data.</summary>
    public ImmutableArray<int> TestCountsByClass { get; init; } = [];

    /// <summary>The training samples of each owner, in the order of their numbers; empty without owners.</summary>
    public ImmutableArray<int> SamplesByOwner { get; private init; } = [];

    /// <summary>The accuracy of random guesses, and the balanced accuracy of any constant answer.</summary>
    public double ChanceLevel => 1.0 / Classes.Length;

    public static DataProfile Measure(DigitData data)
    {
        var counts = CountClasses(data.Train.Labels, data.Train.ClassCount);
        var (most, fewest) = (counts.Max(), counts.Where(count => count > 0).DefaultIfEmpty().Min());
        var tested = CountClasses(data.Test.Labels, data.Train.ClassCount);
        var commonest = Array.IndexOf(counts, most);
        var ratio = (double)most / fewest;
        var beyondChance = (most - fewest) / (ChanceDeviations * Math.Sqrt(most + fewest));
        var isUnequal = tested.Count(count => count > 0) > 1 && ratio >= UnequalRatio && beyondChance > 1;
        var excess = Math.Min(ratio / UnequalRatio, beyondChance) - 1;
        return new DataProfile
        {
            Classes = [.. Enumerable.Range(0, counts.Length).Where(label => counts[label] + tested[label] > 0)],
            CommonestShare = (double)tested[commonest] / data.Test.Count,
            HasUnequalClasses = isUnequal,
            Inequality = isUnequal ? Math.Min(1, excess / ((VeryUnequalRatio / UnequalRatio) - 1)) : 0,
            ClassesByRarity =
            [
                .. Enumerable.Range(0, counts.Length).Where(label => counts[label] > 0 && tested[label] > 0)
                    .OrderBy(label => counts[label]),
            ],
            TrainCount = data.Train.Count,
            TestCount = data.Test.Count,
            TestCountsByClass = [.. tested.Where(count => count > 0)],
            SamplesByOwner = [.. data.Owners.CountBy(owner => owner).OrderBy(one => one.Key).Select(one => one.Value)],
        };
    }

    /// <summary>Tests by chi-square whether sets of samples differ in their classes beyond chance.</summary>
    public static bool DoClassesDiffer(LabelledImages data, IEnumerable<IEnumerable<int>> sets)
    {
        var (chiSquare, setCount) = (0.0, 0);
        foreach (var samples in sets)
        {
            byte[] labels = [.. samples.Select(sample => data.Labels[sample])];
            setCount++;
            foreach (var (found, total) in CountClasses(labels, data.ClassCount).Zip(data.CountsByClass))
            {
                var expected = (double)labels.Length * total / data.Count;
                chiSquare += expected > 0 ? (found - expected) * (found - expected) / expected : 0;
            }
        }

        var freedom = (setCount - 1.0) * (data.CountsByClass.Count(count => count > 0) - 1);
        return freedom > 0 && chiSquare > freedom + (ChanceDeviations * Math.Sqrt(2 * freedom));
    }

    public static int[] CountClasses(ReadOnlySpan<byte> labels, int classCount)
    {
        var counts = new int[classCount];
        foreach (var label in labels)
        {
            counts[label]++;
        }

        return counts;
    }
}
