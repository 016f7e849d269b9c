using System.IO.Compression;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The reader for a ZIP archive of NumPy arrays, such as Keras's <c>mnist.npz</c>.</summary>
internal sealed class NpzReader
{
    private readonly string _path;
    private readonly ZipArchive _archive;
    private readonly int _classCount;

    private NpzReader(string path, ZipArchive archive, int classCount) =>
        (_path, _archive, _classCount) = (path, archive, classCount);

    public static bool HasExtension(string path) => path.EndsWith(".npz", StringComparison.OrdinalIgnoreCase);

    /// <summary>Loads the training and the test images.</summary>
    /// <exception cref="DataFormatException">The file cannot be used.</exception>
    public static DigitData Load(string path, int classCount)
    {
        try
        {
            using var archive = ZipFile.OpenRead(path);
            var reader = new NpzReader(path, archive, classCount);
            var (train, trainShape) = reader.LoadSet("train");
            var (test, testShape) = reader.LoadSet("test");
            return trainShape == testShape
                ? new DigitData(train, test)
                : throw new DataFormatException(
                    $"{path}: test images are {testShape}, expected {trainShape} as the training images");
        }
        catch (Exception failure) when (
            failure is InvalidDataException or EndOfStreamException or NotSupportedException)
        {
            throw new DataFormatException($"{path}: the archive is damaged or cut off; download or save it again");
        }
    }

    /// <param name="set">"train" or "test".</param>
    private (LabelledImages Images, string Shape) LoadSet(string set)
    {
        // The first names are those of Keras, the second those of MedMNIST.
        var imageEntry = Find($"x_{set}", $"{set}_images", $"{set}_x");
        var labelEntry = Find($"y_{set}", $"{set}_labels", $"{set}_y");
        var images = Read(imageEntry);
        var pixelCount = images.Values.Length / images.Shape[0];
        var isImageShape = images.Shape is [_, _] or [_, _, _] or [_, _, _, 1 or 3] or [_, 1, _, _];
        if (!isImageShape || pixelCount > ImageLimits.MaximumPixels)
        {
            throw new DataFormatException(
                $"{Describe(imageEntry)}: found the shape {NpyArray.FormatShape(images.Shape)}, expected (images, "
                + $"height, width) or (images, height, width, 3) with at most {ImageLimits.MaximumPixels} values each");
        }

        var labels = ReadLabels(labelEntry, images.Shape[0]);
        var labelled = new LabelledImages(
            ImmutableCollectionsMarshal.AsImmutableArray(images.Values),
            ImmutableCollectionsMarshal.AsImmutableArray(labels),
            pixelCount,
            _classCount);
        return (labelled, string.Join(" x ", images.Shape[1..]));
    }

    private byte[] ReadLabels(ZipArchiveEntry entry, int imageCount)
    {
        var (shape, labels) = Read(entry);
        if (labels.Length != imageCount)
        {
            throw new DataFormatException(
                $"{Describe(entry)}: found the shape {NpyArray.FormatShape(shape)}, expected ({imageCount}), "
                + "one class number per image");
        }

        var invalid = Array.FindIndex(labels, label => label >= _classCount);
        return invalid < 0 ? labels : throw new DataFormatException(
            $"{Describe(entry)}: label of image {invalid}: found {labels[invalid]}, expected 0..{_classCount - 1}; "
            + $"for more classes, {ImageLimits.ProgramAdvice}");
    }

    private ZipArchiveEntry Find(params string[] names)
    {
        const int MaximumShown = 8;
        static string GetName(ZipArchiveEntry entry) => Path.GetFileNameWithoutExtension(entry.Name);
        var found = _archive.Entries.FirstOrDefault(
            entry => names.Contains(GetName(entry), StringComparer.OrdinalIgnoreCase));
        var present = _archive.Entries.Take(MaximumShown).Select(GetName).Select(UserText.Quote);
        return found ?? throw new DataFormatException(
            $"{_path}: found no array {names[0]} among ({string.Join(", ", present)}); save the arrays with "
            + $"numpy.savez as x_train, y_train, x_test and y_test, or {ImageLimits.ProgramAdvice}");
    }

    private NpyArray Read(ZipArchiveEntry entry)
    {
        var limit = Math.Min(ImageLimits.MaximumContentBytes, ImageLimits.GetMaximumExpandedBytes(_path));
        if (entry.Length > limit)
        {
            var advice = entry.Length > ImageLimits.MaximumContentBytes
                ? "keep fewer images, as numpy.uint8"
                : "if they are real, save them without compression, with numpy.savez";
            throw new DataFormatException(
                $"{Describe(entry)}: found {entry.Length} bytes, expected at most {limit} in this file; {advice}");
        }

        var content = new byte[entry.Length];
        using var stream = entry.Open();
        stream.ReadExactly(content);

        // ZipArchive does not verify the checksum.
        return Crc32.HashToUInt32(content) == entry.Crc32
            ? NpyArray.Parse(content, Describe(entry))
            : throw new InvalidDataException();
    }

    private string Describe(ZipArchiveEntry entry) => $"{_path}: {UserText.Quote(entry.Name)}";
}
