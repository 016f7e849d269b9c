using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>
/// A result folder cannot be used or written. The message is one sentence for the user; no stack trace is needed.
/// </summary>
/// <param name="message">The cause, which names the path and says whether finished results were kept.</param>
internal sealed class ResultFolderException(string message, bool isBadInput, Exception? inner = null)
    : Exception(message, inner)
{
    /// <summary>
    /// True when the user named an unsuitable folder and nothing was changed (exit code 2); else exit code 1.
    /// </summary>
    public bool IsBadInput { get; } = isBadInput;
}

/// <summary>The selection and locking of a command's result folder, without destroying existing files.</summary>
/// <remarks>In this file and its messages, a run is one execution of a command, not a single simulation.</remarks>
internal static class FolderClaim
{
    /// <summary>The limit on the numbered names that are tried for a new folder or a backup.</summary>
    private const int MaxAttempts = 10_000;

    /// <summary>The only file, besides the lock, that a run leaves if it is killed before its journal exists.</summary>
    private const string TemporaryJournal = ReplicationJournal.FileName + ResultFolder.TemporaryEnding;

    /// <summary>Returns the absolute path of the user's folder, or else of the first unused default folder.</summary>
    public static string Choose(ResultLocation location, ResultPlan plan, DateTimeOffset started, IResultStore store)
    {
        for (var attempt = 1; attempt < MaxAttempts; attempt++)
        {
            var named = location.Output ?? location.DefaultFolder(plan.Scenario, plan.ConfigSha256, started, attempt);
            var path = WrapDiskErrors(named, () => Path.TrimEndingDirectorySeparator(Path.GetFullPath(named)));
            if (location.Output is not null || store.GetKind(path) == EntryKind.None)
            {
                return path;
            }
        }

        throw new ResultFolderException($"no free folder name was found under {location.Root}", isBadInput: true);
    }

    /// <summary>
    /// Creates and locks the folder, and returns the lock. The folder must be empty unless a run is resumed;
    /// <c>--force</c> moves earlier results aside.
    /// </summary>
    public static IDisposable Claim(string path, ResultLocation location, IResultStore store) =>
        WrapDiskErrors(path, () =>
        {
            var kind = store.GetKind(path);
            if (kind == EntryKind.File)
            {
                throw new ResultFolderException($"the output folder {path} is a file", isBadInput: true);
            }

            if (kind == EntryKind.Folder && location.Force && !IsFree(path, store))
            {
                RequireMovable(path, store);
                TakeLock(path, store).Dispose(); // Fails if another run is still writing there.
                store.Move(path, FindBackupPath(path, store));
            }
            else if (kind == EntryKind.Folder)
            {
                RequireUsable(path, location, store);
            }

            store.CreateFolder(path);
            var folderLock = TakeLock(path, store);
            try
            {
                // Check again under the lock, because another run may have used the folder since the first check.
                RequireUsable(path, location, store);

                // A killed run may have left a half-written journal.
                store.Delete(Path.Combine(path, TemporaryJournal));
                return folderLock;
            }
            catch
            {
                folderLock.Dispose();
                throw;
            }
        });

    /// <summary>Returns whether an exception comes from the disk, its permissions or an invalid path.</summary>
    public static bool IsDiskError(Exception e) =>
        e is IOException or UnauthorizedAccessException or System.Security.SecurityException
            or ArgumentException or NotSupportedException;

    /// <summary>Throws unless the folder is empty, or holds results that the user asked to resume.</summary>
    private static void RequireUsable(string path, ResultLocation location, IResultStore store)
    {
        if (IsFree(path, store))
        {
            return;
        }

        if (EarlierStudy.Read(path, store) is not { } earlier)
        {
            var contents = EarlierStudy.HasDamagedResults(path, store)
                ? "results without a readable journal or manifest; --force moves the folder aside"
                : "unrelated files; choose another";
            contents = EarlierStudy.IsTour(path, store) ? "a tour; --force moves the folder aside" : contents;
            throw new ResultFolderException($"the output folder {path} holds {contents}", isBadInput: true);
        }

        if (!location.Resume)
        {
            var isUnfinished = earlier.Finished is null; // Finished is the manifest of a complete folder.
            var contentsAndAdvice = isUnfinished
                ? "an unfinished run; --resume continues it, --force moves the folder aside"
                : "results; --force moves the folder aside";
            throw new ResultFolderException($"the output folder {path} holds {contentsAndAdvice}", isBadInput: true);
        }
    }

    /// <summary>
    /// Throws unless the folder holds results and is neither the working directory nor one of its parents.
    /// </summary>
    private static void RequireMovable(string path, IResultStore store)
    {
        if (EarlierStudy.Read(path, store) is null && !EarlierStudy.HasDamagedResults(path, store)
            && !EarlierStudy.IsTour(path, store))
        {
            throw new ResultFolderException(
                $"the output folder {path} holds unrelated files, and --force moves only results; choose another",
                isBadInput: true);
        }

        var moved = ResolveLinks(path) + Path.DirectorySeparatorChar;
        if ((Environment.CurrentDirectory + Path.DirectorySeparatorChar).StartsWith(moved, StringComparison.Ordinal))
        {
            throw new ResultFolderException(
                $"--force does not move {path}, because it is the current folder or one above it", isBadInput: true);
        }
    }

    /// <summary>Resolves symbolic links, so that the path can be compared with the working directory.</summary>
    private static string ResolveLinks(string path)
    {
        if (Path.GetDirectoryName(path) is not { } parent)
        {
            return path;
        }

        var real = Path.Combine(ResolveLinks(parent), Path.GetFileName(path));
        return new DirectoryInfo(real).LinkTarget is { } target
            ? ResolveLinks(Path.GetFullPath(target, Path.GetDirectoryName(real)!))
            : real;
    }

    private static bool IsFree(string path, IResultStore store) =>
        store.ListEntries(path).All(name => name is ResultFolder.LockName or TemporaryJournal);

    private static IDisposable TakeLock(string path, IResultStore store)
    {
        var lockFile = Path.Combine(path, ResultFolder.LockName);
        try
        {
            // A lock is an empty file, and is deleted when it is released.
            return FileOwnership.MayReplace(store, lockFile, FileOwnership.Never)
                ? store.Lock(lockFile)
                : throw new ResultFolderException(
                    $"{lockFile} is not a lock of this program; move it, or choose another folder", isBadInput: true);
        }
        catch (IOException e) when (store.GetKind(lockFile) == EntryKind.File)
        {
            throw new ResultFolderException(
                $"another run is writing to {path}; wait until it ends, or choose another folder", isBadInput: true, e);
        }
    }

    private static string FindBackupPath(string path, IResultStore store)
    {
        var number = 1;
        while (store.GetKind($"{path}.bak-{number}") != EntryKind.None)
        {
            number++;
            Require.That(number < MaxAttempts, $"{path} was moved aside {number} times");
        }

        return $"{path}.bak-{number}";
    }

    public static T WrapDiskErrors<T>(string path, Func<T> step)
    {
        try
        {
            return step();
        }
        catch (Exception e) when (IsDiskError(e))
        {
            throw new ResultFolderException(
                $"cannot use the output folder {path}: {e.Message.TrimEnd('.')}", isBadInput: false, e);
        }
    }
}
