namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The limits on image files, which are the same for all formats.</summary>
internal static class ImageLimits
{
    /// <summary>Largest content that is accepted: 1 GiB, twenty times MNIST.</summary>
    public const long MaximumContentBytes = 1L << 30;

    /// <summary>Maximum values per image, 256 x 256, because the models have weights for each.</summary>
    public const int MaximumPixels = 1 << 16;

    /// <summary>The way out for data that the simulator does not read.</summary>
    public const string ProgramAdvice =
        "load the data in a Python program and set learning.data: program (docs/extending/python.md)";

    /// <summary>Largest expansion of a compressed file beyond <see cref="SmallContent"/>.</summary>
    private const int MaximumExpansion = 100;

    /// <summary>
    /// Size up to which any compression ratio is accepted, because sorted labels compress almost without limit.
    /// </summary>
    private const long SmallContent = 1L << 24;

    /// <summary>Returns the largest content, in bytes, that is accepted from a compressed file.</summary>
    public static long GetMaximumExpandedBytes(string path) =>
        Math.Max(SmallContent, MaximumExpansion * new FileInfo(path).Length);
}
