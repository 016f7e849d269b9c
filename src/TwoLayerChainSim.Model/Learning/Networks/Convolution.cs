using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>
/// The geometry of a convolution over square images with interleaved channels. It unfolds images into patches (im2col),
/// so that the convolution becomes one dense layer applied to every patch.
/// </summary>
internal sealed class Convolution
{
    /// <summary>Number of values in one row of a patch.</summary>
    private readonly int _rowLength;
    /// <summary>The offset in the image of each row of each patch.</summary>
    private readonly int[] _rowStarts;

    /// <param name="side">Height and width of the image.</param>
    /// <param name="kernel">Height and width of a patch.</param>
    /// <param name="stride">Distance between two patches.</param>
    /// <param name="patch">
    /// The shape of the dense layer that is applied to each patch. It has kernel × kernel × channels inputs and one
    /// output per filter.
    /// </param>
    public Convolution(int side, int kernel, int stride, LayerShape patch)
    {
        var channels = patch.Inputs / (kernel * kernel);
        PatchLayer = patch;
        OutputSide = ((side - kernel) / stride) + 1;
        Inputs = side * side * channels;
        _rowLength = kernel * channels;

        // (top, left) is a patch's position in the output, and y is a row within the patch.
        _rowStarts =
        [
            .. from top in Enumerable.Range(0, OutputSide)
               from left in Enumerable.Range(0, OutputSide)
               from y in Enumerable.Range(0, kernel)
               let imageRow = (top * stride) + y
               let imageColumn = left * stride
               select ((imageRow * side) + imageColumn) * channels,
        ];
    }

    /// <summary>The dense layer that is applied to every patch.</summary>
    public LayerShape PatchLayer { get; }

    /// <summary>Height and width of the output, whose channels are the filters.</summary>
    public int OutputSide { get; }

    /// <summary>Number of patches per image.</summary>
    public int PatchCount => OutputSide * OutputSide;

    /// <summary>Number of input values per image.</summary>
    public int Inputs { get; }

    /// <summary>Number of output values per image.</summary>
    public int Outputs => PatchCount * PatchLayer.Outputs;

    /// <summary>Writes the patches of some images one after the other.</summary>
    public void Unfold(ReadOnlySpan<float> images, Span<float> patches)
    {
        for (; images.Length > 0; images = images[Inputs..])
        {
            foreach (var start in _rowStarts)
            {
                images.Slice(start, _rowLength).CopyTo(patches);
                patches = patches[_rowLength..];
            }
        }
    }

    /// <summary>Adds each patch value back to the pixel it came from (col2im), for backpropagation.</summary>
    /// <param name="images">Receives the sums; its earlier content is discarded.</param>
    public void Fold(ReadOnlySpan<float> patches, Span<float> images)
    {
        images.Clear();
        for (; images.Length > 0; images = images[Inputs..])
        {
            foreach (var start in _rowStarts)
            {
                var pixels = images.Slice(start, _rowLength);
                TensorPrimitives.Add(pixels, patches[.._rowLength], pixels);
                patches = patches[_rowLength..];
            }
        }
    }
}
