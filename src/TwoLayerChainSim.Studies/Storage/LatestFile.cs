using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The file <c>latest</c> beside result folders with default names, which has the path of the last.</summary>
internal static partial class LatestFile
{
    /// <summary>Writes the path as seen from the working folder, unless the user has a file of that name.</summary>
    public static void PointTo(string folder, IResultStore store)
    {
        var path = Path.Combine(Path.GetDirectoryName(folder)!, "latest");
        var isPointer = FileOwnership.ByText(PathOfDefaultFolder().IsMatch);
        if (FolderClaim.WrapDiskErrors(folder, () => FileOwnership.MayReplace(store, path, isPointer)))
        {
            var line = Encoding.UTF8.GetBytes(LocalPaths.Shorten(folder) + "\n");
            FolderClaim.WrapDiskErrors(
                folder, () => StoreStream.WriteAtomically(store, path, file => file.Write(line)));
        }
    }

    [GeneratedRegex(@"\A.*[/\\][0-9]{8}-[0-9]{6}-[0-9a-f]{6}(-[0-9]+)?\n\z")]
    private static partial Regex PathOfDefaultFolder();
}
