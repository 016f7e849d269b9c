using System.Text;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>Compares a finished result folder with its manifest.</summary>
internal static class FolderCheck
{
    /// <summary>What is not as it was written, a line for each file; nothing when all is.</summary>
    /// <param name="files">How many files were compared.</param>
    /// <exception cref="ResultFolderException">There is no finished result in the folder.</exception>
    public static IReadOnlyList<string> Problems(string folder, out int files)
    {
        var store = new DiskStore();
        if (EarlierRun.In(folder, store) is not { Finished: { } manifest })
        {
            throw new ResultFolderException($"{folder} has no finished results with a {Manifest.FileName}", isBadInput: true);
        }

        files = manifest.Files.Count;
        return
        [
            .. from item in InputFilesOf(folder, store)
               where InputFiles.IsChanged(folder, item)
               select $"{item.Split(' ', 2)[1]}, which the runs read, was changed",
            .. from file in manifest.Files
               let path = Path.Combine(folder, file.Path)
               let problem = store.KindOf(path) != EntryKind.File ? "is missing"
                   : HashOf(path, store) != file.Sha256 ? "was changed" : null
               where problem is not null
               select $"{file.Path} {problem}",
        ];
    }

    private static IEnumerable<string> InputFilesOf(string folder, DiskStore store)
    {
        var config = Encoding.UTF8.GetString(store.Read(Path.Combine(folder, ResultFolder.ConfigName)));
        return YamlTree.Parse(config, ResultFolder.ConfigName, isFile: true, new DiagnosticList()) is SectionNode root
            ? root.Entries.Where(entry => entry.Key.Value == InputFiles.Key).Select(entry => entry.Value).OfType<ListNode>()
                .SelectMany(list => list.Items).OfType<TextNode>().Select(item => item.Value).Where(item => item.Contains(' '))
            : [];
    }

    private static string HashOf(string path, DiskStore store)
    {
        using var file = store.Open(path);
        return FileHash.Of(file);
    }
}
