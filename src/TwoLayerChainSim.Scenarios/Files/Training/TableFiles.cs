using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Images;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The files of a table: a single one, or those in a folder, each of which is a site.</summary>
internal sealed partial class TableFiles
{
    private const string SaveAsCsv = "save the table as CSV";

    /// <summary>The characters from which the format of a file is recognised.</summary>
    private const int OpeningLength = 100_000;

    /// <summary>The formats that are not read, each with the pattern of its first characters.</summary>
    private static readonly (string Pattern, string Format, string Advice)[] OtherFormats =
    [
        (@"\APAR1[\x00-\x1F]", "Parquet", $"{SaveAsCsv}, or give pandas.read_parquet(...) as data= in Python"),
        (@"\AARROW1\x00", "Arrow or Feather", $"{SaveAsCsv}, or give pandas.read_feather(...) as data= in Python"),
        (@"\A(?>\s+|%.*)*(?i:@relation)\s", "Weka's ARFF",
            $"{SaveAsCsv}, or keep only the lines below @data and give --label the column's position"),
        (@"\A\s*(\[\s*)?\{\s*""[^""]*""\s*:", "JSON", SaveAsCsv),
        (@"\A[^\n]{0,200}\x00", "binary data", SaveAsCsv),
    ];

    /// <exception cref="DataFormatException">A folder has no table, or two for one site.</exception>
    /// <exception cref="IOException">A folder cannot be listed.</exception>
    public TableFiles(string path)
    {
        Path = path;
        if (!Directory.Exists(path))
        {
            Paths = [path];
            return;
        }

        var files = ListDataFiles(path);
        Paths = Array.FindAll(files, ImageCsvFiles.HasExtension);
        if (Paths.Length == 0)
        {
            Paths = Array.FindAll(files, HasTextExtension);
        }

        if (Paths.Length == 0)
        {
            var found = files.Length == 0 ? "no table" : $"only {QuoteNames(files)}";
            throw new DataFormatException($"{path}: found {found}; put one CSV file per site directly into the folder");
        }

        var bySite = Paths.GroupBy(file => UnicodeForms.Compose(GetSiteName(file)));
        if (bySite.FirstOrDefault(same => same.Count() > 1) is { } twins)
        {
            throw new DataFormatException($"{path}: {QuoteNames(twins)} name the same site; rename or remove one");
        }

        var subfolders = Directory.EnumerateDirectories(path).Order(StringComparer.Ordinal)
            .Where(folder => !InputFolder.IsIncidental(folder) && HoldsTables(folder));
        var others = Directory.EnumerateFiles(path).Except(Paths).Where(InputFolder.MayHaveData);
        string[] unread = [.. others.Order(StringComparer.Ordinal), .. subfolders];
        if (unread.Length > 0)
        {
            Warnings.Add($"Not read: {QuoteNames(unread)}. Only the folder's own {DescribeKind()} files are.");
        }

        if (Paths.Length > 1 && Paths.Any(ImageCsvFiles.IsTraining))
        {
            Warnings.Add("Files for training and testing are read alike; the test rows are drawn from all files.");
        }
    }

    /// <summary>The file or the folder.</summary>
    public string Path { get; }

    public string[] Paths { get; }

    public List<string> Warnings { get; } = [];

    /// <summary>Returns true for a text file, and for a folder that has nothing else.</summary>
    public static bool MayBeTable(string path) => Directory.Exists(path)
        ? Directory.EnumerateFileSystemEntries(path, "*", new EnumerationOptions())
            .All(entry => HasTextExtension(entry) || InputFolder.IsIncidental(entry))
        : HasTextExtension(path);

    public static string GetSiteName(string path) => TextExtension().Replace(GetName(path), "");

    public static string GetName(string path) => System.IO.Path.GetFileName(path);

    /// <exception cref="DataFormatException">A file has another format, or the files are too large.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public string[] ReadTexts()
    {
        var texts = new List<string>();
        var length = 0L;
        foreach (var path in Paths)
        {
            texts.Add(ReadText(path));
            length += texts[^1].Length;
            if (length > InputFile.MaximumTextBytes)
            {
                throw new DataFormatException(
                    $"{Path}: the tables together exceed {InputFile.MaximumTextBytes / 1e6} MB; keep fewer rows");
            }
        }

        return [.. texts];
    }

    private static bool HasTextExtension(string path) => TextExtension().IsMatch(path);

    private static string ReadText(string path)
    {
        try
        {
            // A workbook is binary too, but reading its text gives a more exact message.
            var opening = InputFile.ReadBeginning(path, OpeningLength);
            var known = OtherFormats.FirstOrDefault(format => Regex.IsMatch(opening, format.Pattern));
            return known.Format is null || opening.StartsWith("PK\u0003", StringComparison.Ordinal)
                ? InputFile.ReadText(path)
                : throw new DataFormatException($"{path}: found {known.Format}, which is not read; {known.Advice}");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFormatException($"{path}: cannot be read: {failure.Message}");
        }
    }

    private static string[] ListDataFiles(string folder) =>
    [
        .. Directory.EnumerateFiles(folder, "*", new EnumerationOptions())
            .Where(file => HasTextExtension(file) || OtherExtension().IsMatch(file))
            .Where(file => !InputFolder.IsIncidental(file))
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns whether a folder has tables that are no results.</summary>
    private static bool HoldsTables(string folder) =>
        ListDataFiles(folder).Length > 0 && !File.Exists(System.IO.Path.Combine(folder, "config.yaml"));

    private static string QuoteNames(IEnumerable<string> paths) =>
        TableText.Quote(paths.Select(GetName), InputFolder.MaximumNames);

    private string DescribeKind() => ImageCsvFiles.HasExtension(Paths[0]) ? "CSV" : "text";

    [GeneratedRegex(@"\.([ct]sv|txt|data?)(\.gz)?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex TextExtension();

    [GeneratedRegex(@"\.(xlsx?|ods|parquet|feather|arff)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex OtherExtension();
}
