using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The well-known formats of image data sets that the simulator does not read, each with a way out.</summary>
internal static class OtherImageFormats
{
    private const string UseProgram = ImageLimits.ProgramAdvice;

    /// <summary>The formats by file name. Archives come last, because they often remain beside their content.</summary>
    private static readonly (string Pattern, string Format, string Advice)[] Formats =
    [
        (@"^(data_batch_\d|test_batch|batches\.meta)$", "CIFAR-10's pickled batches for Python",
            $"download the binary version, or {UseProgram}"),
        (@"^(train|test)\.bin$|^meta$", "CIFAR-100", UseProgram),
        (@"\.(parquet|arrow)$", "Parquet or Arrow, as from Hugging Face", $"save a table as CSV, or {UseProgram}"),
        (@"\.arff(\.gz)?$", "Weka's ARFF", "save the table as CSV"),
        (@"\.pth?$", "PyTorch's tensors, as from torchvision", $"name torchvision's folder raw, or {UseProgram}"),
        (@"\.npy$", "single NumPy arrays, as in an unpacked .npz file",
            $"name the .npz file, save them with numpy.savez as x_train, y_train, x_test and y_test, or {UseProgram}"),
        (@"\.tfrecords?(-\d+-of-\d+)?$", "TensorFlow's records", UseProgram),
        (@"\.(pkl|pickle)(\.gz)?$", "Python's pickle", UseProgram),
        (@"\.(h5|hdf5|mat)$", "HDF5 or MATLAB", UseProgram),
        (@"\.(png|jpe?g|bmp|tiff?|webp)$", "one picture per file, such as PNG or JPEG", UseProgram),
        (@"\.(csv|tsv)(\.gz)?$", "a table without 'train' in its name",
            "name the file instead of the folder, or give --label if each file is the table of a site"),
        (@"\.(zip|tar|tgz|7z|tar\.(gz|bz2|xz))$", "an archive", "unpack it, and name the folder"),
    ];

    /// <summary>Names the first known format among some files, and a way to use it; null if there is none.</summary>
    public static string? Describe(IReadOnlyList<string> paths) =>
        (from format in Formats
         let pattern = new Regex(format.Pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)
         from name in paths.Select(path => Path.GetFileName(path))
         where pattern.IsMatch(name)
         select $"found {UserText.Quote(name)}, whose format is not read here ({format.Format}); {format.Advice}")
        .FirstOrDefault();
}
