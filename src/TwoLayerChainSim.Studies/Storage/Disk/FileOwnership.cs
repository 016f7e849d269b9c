using System.Text;
using TwoLayerChainSim.Scenarios.Files;

namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>A test of a file's content that succeeds only if this program wrote it.</summary>
internal delegate bool OwnContent(Stream file);

/// <summary>The decision whether an existing file may be replaced or deleted. Every writer of a file asks it.</summary>
/// <remarks>A file is the user's unless it is empty, or its content shows that this program wrote it.</remarks>
internal static class FileOwnership
{
    private const int BeginningBytes = 1 << 18;

    /// <summary>The test for a file that is only ever created, such as a scenario for the user to edit.</summary>
    public static OwnContent Never { get; } = _ => false;

    public static OwnContent EqualTo(byte[] content) => file => FileHash.Compute(file) == FileHash.Compute(content);

    public static OwnContent EqualTo(string text) => EqualTo(Encoding.UTF8.GetBytes(text));

    /// <summary>Tests the first 256 KB of a file as text.</summary>
    public static OwnContent ByText(Predicate<string> isOurs) => file =>
    {
        var buffer = new byte[BeginningBytes];
        var length = file.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        return isOurs(Encoding.UTF8.GetString(buffer, 0, length));
    };

    /// <summary>Returns whether writing to a path loses nothing of the user's.</summary>
    public static bool MayReplace(IResultStore store, string path, OwnContent isOurs)
    {
        var kind = store.GetKind(path);
        if (kind != EntryKind.File)
        {
            return kind == EntryKind.None;
        }

        using var file = store.Open(path);
        return file.Length == 0 || isOurs(file);
    }

    /// <summary>Decides the same for a path that the user named, which may be a link, a pipe or a device.</summary>
    public static bool MayReplace(string path, OwnContent isOurs)
    {
        // Opening a pipe would block.
        var holdsNothing = !Directory.Exists(path) && InputFile.FindFileWithContent(path) is null;
        return holdsNothing || MayReplace(new DiskStore(), path, isOurs);
    }

    /// <summary>Writes a file outside result folders in place. Returns false if a user's file is in the way.</summary>
    public static bool TryWrite(string path, OwnContent isOurs, Action<Stream> write)
    {
        if (!MayReplace(path, isOurs))
        {
            return false;
        }

        using var file = new FileStream(path, FileMode.Create, FileAccess.Write);
        write(file);
        return true;
    }

    public static bool TryWrite(string path, OwnContent isOurs, string text) =>
        TryWrite(path, isOurs, file => file.Write(Encoding.UTF8.GetBytes(text)));

    /// <summary>Writes a text, under a numbered name if another file has this one, and returns its path.</summary>
    public static string WriteUnderFreeName(string path, string text)
    {
        var free = path;
        for (var number = 2; !TryWrite(free, EqualTo(text), text); number++)
        {
            free = $"{Path.ChangeExtension(path, null)}-{number}{Path.GetExtension(path)}";
        }

        return free;
    }
}
