using System.Text;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The locked folder of a tour: its commands, its page, and a result folder for each command.</summary>
internal sealed class TourFolder : IDisposable
{
    private readonly DiskStore _store = new();
    private readonly ResultLocation _location;
    private readonly IDisposable _lock;
    private readonly string _script;
    private readonly Dictionary<string, string> _written = [];

    /// <exception cref="ResultFolderException">The folder is in use, not empty, or cannot be created.</exception>
    public TourFolder(ResultLocation location, IEnumerable<string> commands, TimeProvider clock)
    {
        _location = location;
        _script = string.Concat(commands.Prepend(EarlierStudy.TourSignature).Select(line => line + "\n"));
        var plan = new ResultPlan("tour", _script, [], []);
        FullPath = FolderClaim.Choose(location, plan, clock.GetUtcNow(), _store);
        _lock = FolderClaim.Claim(FullPath, location, _store);
    }

    public string FullPath { get; }

    /// <summary>Writes the commands, by which <c>--force</c> recognises even an unfinished tour.</summary>
    public void Begin() => Write(EarlierStudy.TourFileName, _script);

    /// <exception cref="ResultFolderException">Writing failed, or the user has changed the file.</exception>
    public void Write(string name, string text) => FolderClaim.WrapDiskErrors(FullPath, () =>
    {
        var path = Path.Combine(FullPath, name);
        if (!FileOwnership.MayReplace(_store, path, FileOwnership.EqualTo(_written.GetValueOrDefault(name, ""))))
        {
            throw new ResultFolderException(
                $"the tour would overwrite {path}, which you have added or changed; choose another folder",
                isBadInput: false);
        }

        _written[name] = text;
        return StoreStream.WriteAtomically(_store, path, file => file.Write(Encoding.UTF8.GetBytes(text)));
    });

    /// <summary>Without <c>--output</c>, writes this folder's path to the file <c>latest</c> beside it.</summary>
    public void Finish()
    {
        if (_location.Output is null)
        {
            LatestFile.PointTo(FullPath, _store);
        }
    }

    public void Dispose() => _lock.Dispose();
}
