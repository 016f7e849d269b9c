using System.Text;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Studies.Storage;

/// <param name="Files">The number of result files that were compared.</param>
/// <param name="Problems">One line for each changed input file and each missing or changed result file.</param>
/// <param name="Ledger">Null if the folder has no ledger.</param>
internal sealed record FolderCheckResult(int Files, IReadOnlyList<string> Problems, LedgerCheckResult? Ledger);

/// <summary>The integrity check of a finished result folder against the hashes in its manifest.</summary>
internal static class FolderCheck
{
    /// <exception cref="ResultFolderException">There is no finished result in the folder.</exception>
    public static FolderCheckResult Run(string folder)
    {
        var store = new DiskStore();

        var study = EarlierStudy.Read(folder, store);
        if (study?.Finished is not { } manifest)
        {
            var advice = study is null ? "" : $"; 'twolayerchain collect {folder} --output DIR' opens its journal";
            throw new ResultFolderException(
                $"{folder} has no finished results with a {Manifest.FileName}{advice}", isBadInput: true);
        }


        var problems = ReadInputItems(folder, store)
            .Where(item => InputFiles.IsChanged(folder, item))
            .Select(item => $"{item.Split(' ', 2)[1]}, which the runs read, was changed")
            .ToList();
        foreach (var file in manifest.Files)
        {
            var path = Path.Combine(folder, file.Path);
            if (store.GetKind(path) != EntryKind.File)
            {
                problems.Add($"{file.Path} is missing");
            }
            else if (HashFile(path, store) != file.Sha256)
            {
                problems.Add($"{file.Path} was changed");
            }
        }

        bool Has(string name) => manifest.Files.Any(file => file.Path == name)
            && store.GetKind(Path.Combine(folder, name)) == EntryKind.File;
        var ledger = Has(LedgerFiles.BlocksName) && Has(LedgerFiles.EntriesName) ? LedgerCheck.Run(folder) : null;
        return new FolderCheckResult(manifest.Files.Count, problems, ledger);
    }

    /// <summary>Returns the items of <c>input-files</c> in the folder's config.yaml, each as "HASH NAME".</summary>
    private static IEnumerable<string> ReadInputItems(string folder, DiskStore store)
    {
        var config = Encoding.UTF8.GetString(store.Read(Path.Combine(folder, ResultFolder.ConfigName)));
        var document = YamlTree.Parse(config, ResultFolder.ConfigName, isFile: true, new DiagnosticList());
        if (document is not SectionNode root)
        {
            return [];
        }

        var lists = root.Entries.Where(entry => entry.Key.Value == InputFiles.Key)
            .Select(entry => entry.Value)
            .OfType<ListNode>();
        var items = lists.SelectMany(list => list.Items).OfType<TextNode>().Select(item => item.Value);

        return items.Where(item => item.Contains(' '));
    }

    internal static string HashFile(string path, IResultStore store)
    {
        using var file = store.Open(path);
        return FileHash.Compute(file);
    }
}
