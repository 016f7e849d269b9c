using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>
/// A locator for the IDX files (the MNIST format) of one data set. The files may be directly in the folder or in
/// subfolders (torchvision's MNIST/raw, or Kaggle's one folder per file). A folder may hold several data sets, as that
/// of EMNIST does; each is then called a <em>split</em> and is named by a prefix of its file names.
/// </summary>
/// <remarks>
/// A split is not the division into training and test samples. The code calls each of those two a <em>set</em>.
/// </remarks>
internal sealed partial class IdxFolder
{
    private readonly string _directory;
    private readonly Entry[] _files;

    /// <summary>Searches a directory and keeps the IDX files that lie the fewest folder levels below it.</summary>
    /// <param name="split">The split to use; null if the folder is expected to hold only one.</param>
    /// <exception cref="DataFormatException">The data set is ambiguous, or the named split is missing.</exception>
    public IdxFolder(string directory, string? split)
    {
        _directory = directory;
        Entry[] files = [.. ImageFiles.List(directory, "*ubyte*").Select(Entry.Parse).OfType<Entry>()];
        if (files.Length == 0)
        {
            _files = [];
            return;
        }

        var nearest = files.Min(file => file.Depth(directory));
        files = [.. files.Where(file => file.Depth(directory) == nearest)];
        string[] folders = [.. files.Select(file => file.Folder).Distinct().Order(StringComparer.Ordinal)];
        if (folders.Length > 1)
        {
            throw new DataFormatException(
                $"{directory}: there are data in {string.Join(", ", folders)}; name one of these folders");
        }

        string[] splits = [.. files.Select(file => file.Split).Distinct().Order(StringComparer.Ordinal)];
        var isAmbiguous = split is null && splits.Length > 1;
        var isMissing = split is not null && !splits.Contains(split);
        if (isAmbiguous || isMissing)
        {
            throw new DataFormatException($"{folders[0]}: {AskForSplit(splits)}");
        }

        _files = [.. files.Where(file => split is null || file.Split == split)];
    }

    /// <summary>True if the directory has no IDX file.</summary>
    public bool IsEmpty => _files.Length == 0;

    /// <summary>Returns the path of one of the data set's four files.</summary>
    /// <param name="set">"train", or "t10k" for the test set.</param>
    /// <param name="content">"images" or "labels".</param>
    /// <param name="ending">The end of the standard file name: "idx3-ubyte" or "idx1-ubyte".</param>
    /// <exception cref="DataFormatException">The file is missing.</exception>
    public string Find(string set, string content, string ending)
    {
        var stem = $"{set}-{content}";
        string[] names = [$"{stem}-{ending}", $"{stem}-{ending}.gz", $"{stem}.{ending}", $"{stem}.{ending}.gz"];

        // Prefer the standard names, in the order of the array above, to any other name.
        int Rank(Entry file)
        {
            var index = Array.FindIndex(names, name => file.Path.EndsWith(name, StringComparison.Ordinal));
            return index >= 0 ? index : names.Length;
        }

        var found = _files.Where(file => file.Set == set && file.Content == content).MinBy(Rank);
        if (found is not null)
        {
            return found.Path;
        }

        // Show up to five entries of the directory, so that the user can see whether it is the wrong one.
        string[] others =
        [
            .. Directory.EnumerateFileSystemEntries(_directory).Select(path => Path.GetFileName(path)!).Order().Take(5),
        ];
        throw new DataFormatException($"{_directory}: no file for {stem}, expected one of {string.Join(", ", names)}"
            + (others.Length > 0 ? $"; there are {string.Join(", ", others)}" : ""));
    }

    /// <summary>
    /// Returns a message that lists the available splits and asks the user to choose one. The message calls a split a
    /// "set", short for data set.
    /// </summary>
    private static string AskForSplit(string[] splits)
    {
        var names = string.Join(", ", splits.Select(name => name.Length == 0 ? "without name" : name));
        var available = splits.Length == 1 ? $"there is the set {names}" : $"there are the sets {names}";

        // Of EMNIST's splits, only "digits" and "mnist" have the ten classes that the built-in models expect.
        var isEmnist = splits.Contains("digits");
        var advice = isEmnist
            ? "set learning.split to one of them, to digits or mnist for ten classes"
            : "set learning.split to one of them";
        return $"{available}; {advice}";
    }

    /// <summary>An IDX file with the parts of its name.</summary>
    /// <param name="Folder">The folder of the data set to which the file belongs.</param>
    /// <param name="Split">The name prefix, such as digits in emnist-digits-train-images-idx3-ubyte.</param>
    /// <param name="Set">"train", or "t10k" for the test set.</param>
    /// <param name="Content">"images" or "labels".</param>
    private sealed record Entry(string Path, string Folder, string Split, string Set, string Content)
    {
        public static Entry? Parse(string path)
        {
            var name = System.IO.Path.GetFileName(path);
            var folder = System.IO.Path.GetDirectoryName(path)!;
            if (FileNamePattern().Match(name) is not { Success: true } match)
            {
                return null;
            }

            // Kaggle puts each file in a folder of the same name.
            var hasOwnFolder = FileNamePattern().IsMatch(System.IO.Path.GetFileName(folder));
            return new Entry(
                path,
                Folder: hasOwnFolder ? System.IO.Path.GetDirectoryName(folder)! : folder,
                Split: match.Groups[1].Value,
                Set: match.Groups[2].Value == "train" ? "train" : "t10k",
                Content: match.Groups[3].Value);
        }

        /// <summary>Returns how many levels <see cref="Folder"/> lies below the searched directory.</summary>
        public int Depth(string directory) =>
            Folder[directory.TrimEnd('/', '\\').Length..].Count(character => character is '/' or '\\');
    }

    /// <summary>Matches an IDX file name. The groups are the split, the set and the content.</summary>
    [GeneratedRegex(
        @"\A(?:emnist-)?(?:(.+)-)?(train|t10k|test)-(images|labels)[-.]idx[13]-ubyte(?:\.gz)?\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex FileNamePattern();
}
