using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// The files of one data set in a folder: side by side, as MNIST has them; below it, as torchvision (MNIST/raw) and Kaggle (each in a
/// folder of its own name) lay them out; or beside other sets, as EMNIST has its splits.
/// </summary>
internal sealed partial class IdxFolder
{
    private const int Deepest = 3;
    private readonly string _directory;
    private readonly Entry[] _files;

    /// <summary>Looks for the files.</summary>
    /// <param name="split">Name of the set where there are several; null for the only one.</param>
    /// <exception cref="DataFormatException">There are several sets, or none of that name.</exception>
    public IdxFolder(string directory, string? split)
    {
        _directory = directory;
        Entry[] files = [.. Files(directory).Select(Entry.Of).OfType<Entry>()];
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
            throw new DataFormatException($"{directory}: there are data in {string.Join(", ", folders)}; name one of these folders");
        }

        string[] splits = [.. files.Select(file => file.Split).Distinct().Order(StringComparer.Ordinal)];
        if (split is null ? splits.Length > 1 : !splits.Contains(split))
        {
            throw new DataFormatException(
                $"{folders[0]}: there {(splits.Length == 1 ? "is the set" : "are the sets")} "
                + $"{string.Join(", ", splits.Select(name => name.Length == 0 ? "without name" : name))}; set learning.split to one of them"
                + (splits.Contains("digits") ? ", to digits or mnist for ten classes" : ""));
        }

        _files = [.. files.Where(file => split is null || file.Split == split)];
    }

    /// <summary>The path of a file.</summary>
    /// <param name="set">train or t10k.</param>
    /// <param name="content">images or labels.</param>
    /// <exception cref="DataFormatException">It is not there.</exception>
    public string Find(string set, string content, string ending)
    {
        var stem = $"{set}-{content}";
        string[] names = [$"{stem}-{ending}", $"{stem}-{ending}.gz", $"{stem}.{ending}", $"{stem}.{ending}.gz"];
        var found = _files.Where(file => (file.Set, file.Content) == (set, content)).OrderBy(file => Array.FindIndex(
            names, name => file.Path.EndsWith(name, StringComparison.Ordinal)) is >= 0 and var rank ? rank : names.Length).FirstOrDefault();
        if (found is not null)
        {
            return found.Path;
        }

        string[] others = [.. Directory.EnumerateFileSystemEntries(_directory).Select(path => Path.GetFileName(path)!).Order().Take(5)];
        throw new DataFormatException($"{_directory}: no file for {stem}, expected one of {string.Join(", ", names)}"
            + (others.Length > 0 ? $"; there are {string.Join(", ", others)}" : ""));
    }

    private static string[] Files(string directory)
    {
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = Deepest,
            IgnoreInaccessible = true,
        };
        try
        {
            return [.. Directory.EnumerateFiles(directory, "*ubyte*", options).Order(StringComparer.Ordinal)];
        }
        catch (IOException)
        {
            // Folders below it come and go, or are none.
            return [.. Directory.EnumerateFiles(directory, "*ubyte*").Order(StringComparer.Ordinal)];
        }
    }

    /// <param name="Folder">Where the files of its set are.</param>
    /// <param name="Split">What its name begins with, such as digits in emnist-digits-train-images-idx3-ubyte.</param>
    private sealed record Entry(string Path, string Folder, string Split, string Set, string Content)
    {
        public static Entry? Of(string path)
        {
            var (name, folder) = (System.IO.Path.GetFileName(path), System.IO.Path.GetDirectoryName(path)!);
            if (Name().Match(name) is not { Success: true } match)
            {
                return null;
            }

            var isAlone = Name().IsMatch(System.IO.Path.GetFileName(folder));
            return new(
                path, isAlone ? System.IO.Path.GetDirectoryName(folder)! : folder, match.Groups[1].Value,
                match.Groups[2].Value == "train" ? "train" : "t10k", match.Groups[3].Value);
        }

        public int Depth(string directory) => Folder[directory.TrimEnd('/', '\\').Length..].Count(character => character is '/' or '\\');
    }

    [GeneratedRegex(
        @"\A(?:emnist-)?(?:(.+)-)?(train|t10k|test)-(images|labels)[-.]idx[13]-ubyte(?:\.gz)?\z", RegexOptions.CultureInvariant)]
    private static partial Regex Name();
}
