using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// A convolution of square images whose channels stand last: one dense layer that looks at every patch of the image.
/// </summary>
internal sealed class Convolution
{
    private readonly int _row;
    private readonly int[] _rowStarts;

    /// <param name="side">Height and width of the image.</param>
    /// <param name="kernel">Height and width of a patch.</param>
    /// <param name="stride">Distance between two patches.</param>
    /// <param name="patch">The dense layer: kernel × kernel × channels to filters.</param>
    public Convolution(int side, int kernel, int stride, LayerShape patch)
    {
        var channels = patch.Inputs / (kernel * kernel);
        (Patch, OutputSide, Inputs, _row) = (patch, ((side - kernel) / stride) + 1, side * side * channels, kernel * channels);
        _rowStarts =
        [
            .. from top in Enumerable.Range(0, OutputSide)
               from left in Enumerable.Range(0, OutputSide)
               from y in Enumerable.Range(0, kernel)
               select ((((top * stride) + y) * side) + (left * stride)) * channels,
        ];
    }

    public LayerShape Patch { get; }

    /// <summary>Height and width of the output, whose channels are the filters.</summary>
    public int OutputSide { get; }

    /// <summary>Patches of an image.</summary>
    public int Patches => OutputSide * OutputSide;

    /// <summary>Values of an image.</summary>
    public int Inputs { get; }

    /// <summary>Values that come out for an image.</summary>
    public int Outputs => Patches * Patch.Outputs;

    /// <summary>Writes the patches of some images one after the other.</summary>
    public void Unfold(ReadOnlySpan<float> images, Span<float> patches)
    {
        for (; images.Length > 0; images = images[Inputs..])
        {
            foreach (var start in _rowStarts)
            {
                images.Slice(start, _row).CopyTo(patches);
                patches = patches[_row..];
            }
        }
    }

    /// <summary>Adds what belongs to each patch to the pixels from which it came, in the order of the patches.</summary>
    /// <param name="images">Cleared first.</param>
    public void Fold(ReadOnlySpan<float> patches, Span<float> images)
    {
        images.Clear();
        for (; images.Length > 0; images = images[Inputs..])
        {
            foreach (var start in _rowStarts)
            {
                var pixels = images.Slice(start, _row);
                TensorPrimitives.Add(pixels, patches[.._row], pixels);
                patches = patches[_row..];
            }
        }
    }
}
