using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The loader for a user's folder or file of images, which finds the format.</summary>
internal static class ImageFiles
{
    private const int MaximumDepth = 3;

    /// <summary>Loads the training and the test images.</summary>
    /// <param name="path">A folder, or one file of the data set.</param>
    /// <param name="split">The name of the data set, if the folder holds several; otherwise null.</param>
    /// <exception cref="DataFormatException">The files cannot be used.</exception>
    public static DigitData Load(string path, int classCount, string? split)
    {
        try
        {
            return File.Exists(path) ? LoadFile(path, classCount) : LoadFolder(path, classCount, split);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFormatException($"{path}: cannot be read: {failure.Message}");
        }
    }

    /// <summary>Lists the files that match a pattern in a folder and its subfolders, in order.</summary>
    public static string[] List(string directory, string pattern)
    {
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = MaximumDepth,
            IgnoreInaccessible = true,
        };
        try
        {
            return [.. Directory.EnumerateFiles(directory, pattern, options).Order(StringComparer.Ordinal)];
        }
        catch (IOException)
        {
            // A subfolder vanished or cannot be listed, so search only the top folder.
            return [.. Directory.EnumerateFiles(directory, pattern).Order(StringComparer.Ordinal)];
        }
    }

    private static DigitData LoadFile(string path, int classCount)
    {
        if (NpzReader.HasExtension(path))
        {
            return NpzReader.Load(path, classCount);
        }

        if (ImageCsvFiles.HasExtension(path))
        {
            return ImageCsvFiles.Load(path, classCount);
        }

        var problem = OtherImageFormats.Describe([path])
            ?? "expected a .npz or .csv file; for IDX files and the binary files of CIFAR-10, name their folder";
        throw new DataFormatException($"{path}: {problem}");
    }

    private static DigitData LoadFolder(string directory, int classCount, string? split)
    {
        if (CifarReader.FindBinaryFolder(directory) is { } cifarFolder)
        {
            return CifarReader.LoadDirectory(cifarFolder);
        }

        if (Directory.Exists(directory) && new IdxFolder(directory, split).IsEmpty)
        {
            var files = List(directory, "*");
            var dataSets = Array.FindAll(files, file => NpzReader.HasExtension(file) || ImageCsvFiles.IsTraining(file));
            if (dataSets.Length > 0)
            {
                return LoadFile(ChooseDataSet(directory, dataSets, split), classCount);
            }

            if (OtherImageFormats.Describe(files) is { } problem)
            {
                throw new DataFormatException($"{directory}: {problem}");
            }
        }

        return IdxReader.LoadDirectory(directory, classCount, split);
    }

    /// <summary>Returns the only file that has the split's name as a word and lies the fewest levels deep.</summary>
    private static string ChooseDataSet(string directory, string[] files, string? split)
    {
        const int MaximumShown = 5;
        var nearest = files.Where(IsOfSplit)
            .GroupBy(file => file.Count(character => character == Path.DirectorySeparatorChar))
            .MinBy(level => level.Key)?.ToArray();
        if (nearest is [var only])
        {
            return only;
        }

        var names = (nearest ?? files).Select(file => UserText.Quote(Path.GetRelativePath(directory, file)));
        var missing = nearest is null ? $"none is of learning.split {split}, so " : "";
        throw new DataFormatException(
            $"{directory}: there are data in {string.Join(", ", names.Take(MaximumShown))}; {missing}name one of "
            + "these files instead of the folder");

        bool IsOfSplit(string file) => split is null || Path.GetFileName(file).Split('-', '_', '.').Contains(split);
    }
}
