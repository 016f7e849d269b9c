using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>
/// Runs learn from the files that a scenario names: the keys learning.data and learning.data-directory.
/// </summary>
public sealed class DataFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("images").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_run_learns_from_the_files_of_its_scenario()
    {
        var generated = SchemeRuns.Run("vanilla-plain", SchemeRuns.Training);
        var (one, other) = (Learn("one", 1), Learn("other", 2));
        Assert.Equal((4 + 1) * 10, one.Run.Tasks[0].Task.Learning.ParameterCount);
        Assert.Equal(3, new[] { generated, one, other }.Select(run => run.Last.Loss).Distinct().Count());
    }

    [Fact]
    public void Files_with_another_hash_are_rejected() =>
        Assert.Throws<InputException>(() => Learn("hashed", 1, side: 2, "learning.data-sha256=0123"));

    /// <summary>
    /// As many bytes as 684,785 images of 28 x 28 pixels have. Memory that is only read costs nothing.
    /// </summary>
    [Fact]
    [Trait("Category", "LongRandom")]
    public void A_training_set_of_2_GiB_has_a_hash()
    {
        var one = new LabelledImages([0], [0], featureCount: 1, classCount: 2);
        var large = new LabelledImages(Zeros(1 << 29), Zeros(1 << 19), featureCount: 1 << 10, classCount: 2);

        Assert.NotEqual(
            new DataSource("small", new(one, one)).Sha256, new DataSource("large", new(large, one)).Sha256);
    }

    private static ImmutableArray<byte> Zeros(int count) =>
        ImmutableCollectionsMarshal.AsImmutableArray(new byte[count]);

    /// <summary>The buffer of 100,000 images of 150 x 150 pixels would have more than 2^31 values.</summary>
    [Fact]
    public void A_batch_larger_than_the_training_set_is_limited_to_it() =>
        Assert.True(double.IsFinite(Learn("large", 3, side: 150, "learning.batch-size=100000").Last.Loss!.Value));

    private FinishedRun Learn(string name, int seed, int side = 2, params string[] more)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, name)).FullName;
        var stream = new RandomStreams(1, 0).Stream("images", seed);
        Write(folder, "train", 800, side, stream);
        Write(folder, "t10k", 50, side, stream);
        return SchemeRuns.Run(
            "vanilla-plain", [SchemeRuns.Training, "learning.data=idx", $"learning.data-directory={folder}", .. more]);
    }

    /// <summary>Random square images.</summary>
    private static void Write(string folder, string set, int count, int side, RandomStream stream)
    {
        var pixels = Enumerable.Range(0, side * side * count).Select(_ => (byte)stream.NextInt(256)).ToArray();
        var labels = Enumerable.Range(0, count).Select(_ => (byte)stream.NextInt(10)).ToArray();
        File.WriteAllBytes(Path.Combine(folder, $"{set}-images-idx3-ubyte"), Idx([count, side, side], pixels));
        File.WriteAllBytes(Path.Combine(folder, $"{set}-labels-idx1-ubyte"), Idx([count], labels));
    }

    private static byte[] Idx(int[] sizes, byte[] content)
    {
        var header = new byte[4 + (4 * sizes.Length)];
        (header[2], header[3]) = (0x08, (byte)sizes.Length);
        for (var i = 0; i < sizes.Length; i++)
        {
            BinaryPrimitives.WriteInt32BigEndian(header.AsSpan(4 + (4 * i)), sizes[i]);
        }

        return [.. header, .. content];
    }
}
