using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The loader for a data set in CSV files, as on Kaggle: a training file beside a test file.</summary>
internal static partial class ImageCsvFiles
{
    /// <summary>Without labelled test images, one row in this many is held out. MNIST has the same ratio.</summary>
    private const int HoldOutInterval = 7;

    public static bool HasExtension(string path) => Extension().IsMatch(path);

    public static bool IsTraining(string path) => ParseName(path) is { IsTest: false };

    /// <summary>Loads the training and the test images.</summary>
    /// <param name="path">The training file, the test file, or a single file with all images.</param>
    /// <exception cref="DataFormatException">A file cannot be used.</exception>
    public static DigitData Load(string path, int classCount)
    {
        var partner = FindPartner(path);
        var (trainPath, testPath) =
            partner is not null && !IsTraining(path) ? (partner, path) : (path, partner);
        var train = ImageCsvReader.Read(trainPath, classCount) ?? throw new DataFormatException(
            $"{trainPath}: found only pixels, expected a column 'label' too; add it, or {ImageLimits.ProgramAdvice}");
        var data = AddTestImages(train.Images, trainPath, testPath, classCount);
        if (!train.MayBeTable)
        {
            return data;
        }

        var side = Math.Sqrt(train.Images.FeatureCount);
        var note = $"{Path.GetFileName(trainPath)} is read as images of {side} × {side} pixels; "
            + "if it is a table, name the column to predict with --label.";
        return data with { Note = $"{note} {data.Note}".TrimEnd(), LooksLikeTable = train.HasWordHeadings };
    }

    private static DigitData AddTestImages(LabelledImages train, string trainPath, string? testPath, int classCount)
    {
        var test = testPath is null ? null : ImageCsvReader.Read(testPath, classCount)?.Images;
        if (test is null)
        {
            var cause = testPath is null ? "There is no test file" : $"{Path.GetFileName(testPath)} has no labels";
            return HoldOut(train, trainPath) with
            {
                Note = $"{cause}, so every {HoldOutInterval}th image of {Path.GetFileName(trainPath)} is held out "
                    + "to measure accuracy.",
            };
        }

        return test.FeatureCount == train.FeatureCount ? new DigitData(train, test) : throw new DataFormatException(
            $"{testPath}: test images have {test.FeatureCount} pixels, expected {train.FeatureCount} as the training "
            + "images");
    }

    /// <summary>Returns the test file that belongs to a training file, or the reverse; null if there is none.</summary>
    /// <remarks>The ends of their names may differ, as in Colab's mnist_train_small.csv and mnist_test.csv.</remarks>
    private static string? FindPartner(string path) => ParseName(path) is { } own
        ? (from file in Directory.EnumerateFiles(Path.GetDirectoryName(Path.GetFullPath(path))!)
           let name = ParseName(file)
           where name is not null && name.IsTest != own.IsTest && name.Start == own.Start
           orderby name.End != own.End, name.End.Length, name.End
           select file).FirstOrDefault()
        : null;

    private static FileName? ParseName(string path)
    {
        var match = SetInName().Match(Path.GetFileName(path).ToLowerInvariant());
        return match.Success && HasExtension(path)
            ? new FileName(match.Groups[1].Value, IsTest: match.Groups[2].Value == "test", match.Groups[3].Value)
            : null;
    }

    /// <summary>Takes the test images evenly from the whole file, which may be sorted by label.</summary>
    private static DigitData HoldOut(LabelledImages all, string path)
    {
        if (all.Count < HoldOutInterval)
        {
            throw new DataFormatException(
                $"{path}: found {all.Count} images and no labelled test file, expected at least {HoldOutInterval}");
        }

        var byRole = Enumerable.Range(0, all.Count).ToLookup(image => (image + 1) % HoldOutInterval == 0);
        return new DigitData(Train: Select([.. byRole[false]]), Test: Select([.. byRole[true]]));

        LabelledImages Select(int[] images)
        {
            var pixels = ImmutableArray.CreateBuilder<byte>(images.Length * all.FeatureCount);
            foreach (var image in images)
            {
                pixels.AddRange(all.Pixels.Slice(image * all.FeatureCount, all.FeatureCount));
            }

            return new LabelledImages(
                pixels.MoveToImmutable(), [.. images.Select(image => all.Labels[image])], all.FeatureCount,
                all.ClassCount);
        }
    }

    [GeneratedRegex(@"\.[ct]sv(\.gz)?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Extension();

    [GeneratedRegex(@"\A(.*)(?<![a-z])(train|test)(?:ing)?(.*)\z")]
    private static partial Regex SetInName();

    /// <summary>A file's name, divided at the word "train" or "test".</summary>
    private sealed record FileName(string Start, bool IsTest, string End);
}
