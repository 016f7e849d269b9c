namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A result folder cannot be used or written. The message is one sentence for the user; no stack trace is needed.</summary>
/// <param name="message">What went wrong, with the path, and what was kept.</param>
internal sealed class ResultFolderException(string message, bool isBadInput, Exception? inner = null)
    : Exception(message, inner)
{
    /// <summary>True when the user named an unsuitable folder and nothing was changed (exit code 2); else exit code 1.</summary>
    public bool IsBadInput { get; } = isBadInput;
}

/// <summary>How a run gets a folder of its own without harming what is there.</summary>
internal static class FolderClaim
{
    private const int MostAttempts = 10_000;

    /// <summary>All that a run killed at its start leaves besides the lock file; later it has a journal.</summary>
    private const string FirstTemporary = ReplicationJournal.FileName + ResultFolder.TemporaryEnding;

    /// <summary>The absolute path of the folder: as the user named it, or the first free one of the default layout.</summary>
    public static string Choose(ResultLocation location, ResultPlan plan, DateTimeOffset started, IResultStore store)
    {
        for (var attempt = 1; attempt < MostAttempts; attempt++)
        {
            var named = location.Output ?? location.DefaultFolder(plan.Scenario, plan.ConfigSha256, started, attempt);
            var path = Attempt(named, () => Path.TrimEndingDirectorySeparator(Path.GetFullPath(named)));
            if (location.Output is not null || store.KindOf(path) == EntryKind.None)
            {
                return path;
            }
        }

        throw new ResultFolderException($"no free folder name was found under {location.Root}", isBadInput: true);
    }

    /// <summary>Makes the folder exist and locked; and empty, unless an earlier run is taken up.</summary>
    public static IDisposable Claim(string path, ResultLocation location, IResultStore store) => Attempt(path, () =>
    {
        var kind = store.KindOf(path);
        if (kind == EntryKind.File)
        {
            throw new ResultFolderException($"the output folder {path} is a file", isBadInput: true);
        }

        if (kind == EntryKind.Folder && location.Force && !IsFree(path, store))
        {
            RequireMovable(path, store);
            TakeLock(path, store).Dispose();
            store.Move(path, FreeBackup(path, store));
        }
        else if (kind == EntryKind.Folder)
        {
            RequireUsable(path, location, store);
        }

        store.CreateFolder(path);
        var held = TakeLock(path, store);
        try
        {
            // Again, under the lock: another run may have come and gone since the first look.
            RequireUsable(path, location, store);
            store.Delete(Path.Combine(path, FirstTemporary));
            return held;
        }
        catch
        {
            held.Dispose();
            throw;
        }
    });

    /// <summary>True for the failures that a disk, its permissions or a path can cause.</summary>
    public static bool IsOfTheDisk(Exception e) =>
        e is IOException or UnauthorizedAccessException or System.Security.SecurityException
            or ArgumentException or NotSupportedException;

    private static void RequireUsable(string path, ResultLocation location, IResultStore store)
    {
        if (IsFree(path, store))
        {
            return;
        }

        if (EarlierRun.In(path, store) is not { } earlier)
        {
            throw new ResultFolderException(
                $"the output folder {path} holds " + (EarlierRun.IsOfAnEarlierVersion(path, store)
                    ? "a run that an earlier version began and that cannot be continued; --force moves the folder aside"
                    : "unrelated files; choose another"),
                isBadInput: true);
        }

        if (!location.Resume)
        {
            var found = earlier.Finished is null ? "an unfinished run; --resume continues it, " : "results; ";
            throw new ResultFolderException(
                $"the output folder {path} holds {found}--force moves the folder aside", isBadInput: true);
        }
    }

    /// <summary>Only results are moved, and never the ground under the user's feet.</summary>
    private static void RequireMovable(string path, IResultStore store)
    {
        if (EarlierRun.In(path, store) is null && !EarlierRun.IsOfAnEarlierVersion(path, store))
        {
            throw new ResultFolderException(
                $"the output folder {path} holds unrelated files, and --force moves only results; choose another",
                isBadInput: true);
        }

        var moved = RealPath(path) + Path.DirectorySeparatorChar;
        if ((Environment.CurrentDirectory + Path.DirectorySeparatorChar).StartsWith(moved, StringComparison.Ordinal))
        {
            throw new ResultFolderException(
                $"--force does not move {path}, because it is the current folder or one above it", isBadInput: true);
        }
    }

    /// <summary>The path without symbolic links, as the operating system gives that of the current folder.</summary>
    private static string RealPath(string path)
    {
        if (Path.GetDirectoryName(path) is not { } parent)
        {
            return path;
        }

        var real = Path.Combine(RealPath(parent), Path.GetFileName(path));
        return new DirectoryInfo(real).LinkTarget is { } target
            ? RealPath(Path.GetFullPath(target, Path.GetDirectoryName(real)!))
            : real;
    }

    private static bool IsFree(string path, IResultStore store) =>
        store.Entries(path).All(name => name is ResultFolder.LockName or FirstTemporary);

    private static IDisposable TakeLock(string path, IResultStore store)
    {
        try
        {
            return store.Lock(Path.Combine(path, ResultFolder.LockName));
        }
        catch (IOException e) when (store.KindOf(Path.Combine(path, ResultFolder.LockName)) == EntryKind.File)
        {
            throw new ResultFolderException($"another run is writing to {path}", isBadInput: true, e);
        }
    }

    private static string FreeBackup(string path, IResultStore store)
    {
        var number = 1;
        while (store.KindOf($"{path}.bak-{number}") != EntryKind.None)
        {
            number++;
            Require.That(number < MostAttempts, $"{path} was moved aside {number} times");
        }

        return $"{path}.bak-{number}";
    }

    private static T Attempt<T>(string path, Func<T> step)
    {
        try
        {
            return step();
        }
        catch (Exception e) when (IsOfTheDisk(e))
        {
            throw new ResultFolderException($"cannot use the output folder {path}: {e.Message.TrimEnd('.')}", isBadInput: false, e);
        }
    }
}
