using System.Text;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The result folder of a running study. It is safe to use from several threads.</summary>
/// <remarks>
/// Each finished run goes into the journal, and is durable when <see cref="Append"/> returns. Every other file is
/// written completely or not at all. The manifest (manifest.json) lists the files with their hashes. It is written last
/// and marks the folder as finished.
/// </remarks>
internal sealed class ResultFolder : IDisposable
{
    /// <summary>The ending of a file that is being written. No file of a user has it.</summary>
    public const string TemporaryEnding = ".twolayerchain.tmp";

    public const string ConfigName = "config.yaml";

    public const string LockName = ".lock";

    private readonly IResultStore _store;
    private readonly IDisposable _lock; // The lock file, which keeps other processes out.
    private readonly Lock _gate = new();

    private readonly Dictionary<RunKey, ReplicationResult?> _results;
    private readonly SortedDictionary<string, WrittenFile> _files = new(StringComparer.Ordinal);
    private readonly ResultFiles _writer;
    private readonly TimeProvider _clock;
    private readonly DateTimeOffset _startedUtc;

    /// <summary>True if the folder has the default name, because the user gave no <c>--output</c>.</summary>
    private readonly bool _hasDefaultLayout;

    private ResultFolderException? _journalFailure;
    private long _journalLength;
    private int _measurementCount;

    private ResultFolder(
        string path, ResultLocation location, ResultPlan plan, IResultStore store,
        TimeProvider clock, DateTimeOffset startedUtc, IDisposable folderLock)
    {
        (Path, Plan, _store, _clock, _startedUtc, _lock) = (path, plan, store, clock, startedUtc, folderLock);
        _hasDefaultLayout = location.Output is null;
        _writer = new ResultFiles(path, store);
        _results = plan.Runs.ToDictionary(run => run, _ => (ReplicationResult?)null);
    }

    public string Path { get; }

    /// <summary>The name, configuration and intended runs of the study.</summary>
    public ResultPlan Plan { get; }

    /// <summary>
    /// The maximum number of measurements to keep in memory; the default takes about 40 MB. Beyond it, the measurements
    /// of further runs are read from the journal on demand.
    /// </summary>
    public int MaximumMeasurementsInMemory { get; set; } = 1_000_000;

    /// <summary>The name of the event engine, for timing.json.</summary>
    internal string EngineName { get; set; } = "built-in";

    /// <summary>The manifest if an earlier command finished the folder; otherwise null.</summary>
    public Manifest? Finished { get; private set; }

    /// <summary>Creates and locks the folder, or resumes the work that an earlier command left in it.</summary>
    /// <param name="clock">The wall clock, for the name of the folder and timing.json only.</param>
    /// <exception cref="ResultFolderException">The folder is in use, not empty, or cannot be created.</exception>
    public static ResultFolder Create(
        ResultLocation location, ResultPlan plan, IResultStore store, TimeProvider clock) =>
        Open(location, plan, store, clock, folder => folder.Begin());

    /// <summary>Creates a folder without a journal, for the tables of runs that other journals keep.</summary>
    /// <inheritdoc cref="Create"/>
    public static ResultFolder CreateForTables(
        string output, ResultPlan plan, IEnumerable<ReplicationResult> results, TimeProvider clock) =>
        Open(new ResultLocation { Output = output }, plan, new DiskStore(), clock, folder =>
        {
            foreach (var result in results)
            {
                folder._results[result.Run] = result;
            }

            folder.Write(ConfigName, plan.ConfigYaml);
        });

    /// <summary>Returns true if this or an earlier command has completed the run.</summary>
    public bool Holds(RunKey run) => Find(run) is not null;

    /// <summary>Returns the result of a run; null if it is not completed.</summary>
    public ReplicationResult? Find(RunKey run)
    {
        lock (_gate)
        {
            return _results.GetValueOrDefault(run);
        }
    }

    /// <summary>Stores the result of a run. It is on the disk when this method returns.</summary>
    /// <exception cref="ResultFolderException">The journal cannot be written.</exception>
    public void Append(ReplicationResult result)
    {
        result = result.WithConfiguration(Plan.Configuration);

        // Validate the rows now, so that an invalid one does not fail the study after its last run.
        _ = new MetricTable(Plan.SweptKeys, result.Rows());
        var line = ReplicationJournal.EncodeLine(result);
        lock (_gate)
        {
            Require.That(
                _results.TryGetValue(result.Run, out var before) || Plan.IsOpen,
                $"run {result.Run.RunId} was not planned");
            Require.That(before is null, $"run {result.Run.RunId} was appended twice");
            AppendToJournal(line);
            _measurementCount += result.Measurements.Count;
            _results[result.Run] = _measurementCount <= MaximumMeasurementsInMemory && result.ReadDevices is null
                ? result
                : OnDisk(result, start: _journalLength, length: line.Length - 1); // Without the line feed.
            _journalLength += line.Length;
        }
    }

    /// <summary>Returns one result per planned or stored run, in the order of the tables.</summary>
    public IReadOnlyList<ReplicationResult> Results()
    {
        lock (_gate)
        {
            ReplicationResult[] results =
                [.. _results.Select(run => run.Value ?? ReplicationResult.Censored(run.Key, RunOutcome.Unfinished))];
            Array.Sort(results, (a, b) => RowOrder.CompareRuns(a.Run, b.Run, Plan.SweptKeys));
            return results;
        }
    }

    /// <summary>Streams the rows of metrics.csv in order, so that they need not fit into memory.</summary>
    /// <param name="seen">A callback that gets each run and its measurements before their rows are yielded.</param>
    public IEnumerable<MetricRow> Rows(Action<ReplicationResult, IEnumerable<Measurement>> seen) =>
        Results().SelectMany(result =>
        {
            var rows = new MetricTable(Plan.SweptKeys, result.Rows()).Rows;
            seen(result, rows.Select(row => row.Measurement));
            return rows;
        });

    /// <summary>
    /// Writes a text file in UTF-8 without byte order mark: temporary file, flush to the disk, rename.
    /// </summary>
    /// <param name="name">Path relative to the folder, with <c>/</c>.</param>
    /// <param name="text">Content, with <c>\n</c> as line end.</param>
    /// <param name="rows">The number of data rows of a table, for the manifest; null for other files.</param>
    /// <exception cref="ResultFolderException">Writing failed, or the user has a file of this name.</exception>
    /// <returns>The file as the manifest lists it.</returns>
    public WrittenFile Write(string name, string text, int? rows = null) =>
        Write(name, Encoding.UTF8.GetBytes(text), rows);

    /// <summary>Writes a file from bytes and returns its entry in the manifest.</summary>
    public WrittenFile Write(string name, byte[] content, int? rows = null)
    {
        WriteFile(name, file => file.Write(content));
        return AddToManifest(new(name, content.Length, FileHash.Compute(content), rows));
    }

    /// <summary>Streams a table to a file and returns its entry in the manifest.</summary>
    /// <param name="write">Writes the table and returns the number of rows.</param>
    public WrittenFile Write(string name, Func<Stream, int> write)
    {
        var rows = 0;
        var (length, sha256) = WriteFile(name, text => rows = write(text));
        return AddToManifest(new(name, length, sha256, rows));
    }

    /// <summary>Writes a picture, which no manifest lists: its bytes depend on the fonts of the machine.</summary>
    /// <exception cref="ResultFolderException">The file cannot be written.</exception>
    public void WritePicture(string name, byte[] content) => WriteFile(name, file => file.Write(content));

    /// <summary>Returns false if a user's file has this name, so that an optional file can be left out.</summary>
    /// <remarks>A new folder is empty, but a user may move inputs into one before resuming it.</remarks>
    public bool MayWrite(string name) => FolderClaim.WrapDiskErrors(Path, () => _writer.MayWrite(name));

    /// <summary>Reads back a file that was written here.</summary>
    public T Read<T>(string name, Func<Stream, T> read)
    {
        T content = default!;
        WrapDiskErrors("read", GetFullPath(name), () =>
        {
            using var file = _store.Open(GetFullPath(name));
            content = read(file);
        });
        return content;
    }

    /// <summary>
    /// Writes timing.json and the manifest, and deletes the journal unless runs are missing. Without <c>--output</c>,
    /// it also writes this folder's path to the file <c>latest</c> beside it.
    /// </summary>
    /// <param name="facts">The contents of the manifest other than its files and runs.</param>
    internal void Finish(ExperimentFacts facts)
    {
        if (facts.IsInterrupted && _journalLength > 0)
        {
            // The journal stays for --resume, so the manifest lists it too.
            var journalHash = Read(ReplicationJournal.FileName, FileHash.Compute);
            var journal = new WrittenFile(ReplicationJournal.FileName, _journalLength, journalHash, Rows: null);
            _files[journal.Path] = journal;
        }

        var timing = new RunTiming
        {
            StartedUtc = _startedUtc,
            FinishedUtc = _clock.GetUtcNow(),
            Engine = EngineName,
            Pictures = _writer.ListPictures(),
        };
        Write(RunTiming.FileName, ResultJson.Write(timing));
        WrapDiskErrors("remove the earlier answer from", Path, _writer.DeleteOutdated);
        var manifest = Manifest.Create(Plan, Results(), facts, [.. _files.Values]);
        WriteFile(Manifest.FileName, file => file.Write(Encoding.UTF8.GetBytes(ResultJson.Write(manifest))));
        if (!facts.IsInterrupted)
        {
            WrapDiskErrors("write", Path, _writer.DeleteList);
            Delete(ReplicationJournal.FileName);
        }

        if (_hasDefaultLayout)
        {
            LatestFile.PointTo(Path, _store);
        }
    }

    /// <summary>Releases the lock. The files stay.</summary>
    public void Dispose() => _lock.Dispose();

    private WrittenFile AddToManifest(WrittenFile file)
    {
        lock (_gate)
        {
            return _files[file.Path] = file;
        }
    }

    private ReplicationResult OnDisk(ReplicationResult result, long start, int length) => result.OnDisk(() =>
        Read(ReplicationJournal.FileName, journal => ReplicationJournal.ReadRun(journal, start, length)));

    private static ResultFolder Open(
        ResultLocation location, ResultPlan plan, IResultStore store, TimeProvider clock, Action<ResultFolder> begin)
    {
        var started = clock.GetUtcNow();
        var path = FolderClaim.Choose(location, plan, started, store);
        var folderLock = FolderClaim.Claim(path, location, store);
        var folder = new ResultFolder(path, location, plan, store, clock, started, folderLock);
        try
        {
            begin(folder);
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    private void Begin()
    {
        var earlier = EarlierStudy.Read(Path, _store);
        if (earlier is not null)
        {
            Resumption.Check(earlier, Plan, Path);
        }

        // The commands reproduce and game keep no runs in the journal, so their folder is written again.
        Finished = Plan.IsOpen || Plan.Runs.Count > 0 ? earlier?.Finished : null;
        if (Finished is null)
        {
            WrapDiskErrors("read", Path, () => _writer.Open(Plan.ConfigYaml));
            RewriteJournal(earlier?.Kept ?? []);
            WrapDiskErrors("write", Path, _writer.DeleteManifest);
            Write(ConfigName, Plan.ConfigYaml);
        }
    }

    /// <summary>Replaces the journal, whose last line may be incomplete, by one with the given runs.</summary>
    /// <remarks>
    /// Call it before deleting the manifest. A folder with neither journal nor manifest is not recognised as a result.
    /// </remarks>
    private void RewriteJournal(IReadOnlyList<KeptRun> kept)
    {
        var path = GetFullPath(ReplicationJournal.FileName);
        var copied = new List<KeptRun>();
        void WriteRuns(Stream journal)
        {
            journal.Write(ReplicationJournal.EncodeHead(Plan.Basis, ToolVersion.Build));
            copied.AddRange(ReplicationJournal.Copy(kept, path, _store, journal));
        }

        // A folder with another file of this name has been refused as unrelated.
        WrapDiskErrors("write", path, () => (_journalLength, _) = StoreStream.WriteAtomically(_store, path, WriteRuns));
        foreach (var run in copied)
        {
            _results[run.Result.Run] = OnDisk(run.Result, run.Start, run.Length);
        }
    }

    private void AppendToJournal(byte[] line)
    {
        // A failed write may leave half a line, which would make all later lines unreadable. So after one failure,
        // nothing more is appended.
        if (_journalFailure is not null)
        {
            throw _journalFailure;
        }

        var journal = GetFullPath(ReplicationJournal.FileName);
        try
        {
            WrapDiskErrors("write", journal, () =>
            {
                _store.Append(journal, line);
                _store.Sync(journal);
            });
        }
        catch (ResultFolderException e)
        {
            _journalFailure = e;
            throw;
        }
    }

    private string GetFullPath(string name) => System.IO.Path.Combine([Path, .. name.Split('/')]);

    private void Delete(string name) =>
        WrapDiskErrors("delete", GetFullPath(name), () => _store.Delete(GetFullPath(name)));

    private (long Length, string Sha256) WriteFile(string name, Action<Stream> write)
    {
        (long, string) written = default;
        WrapDiskErrors("write", GetFullPath(name), () => written = _writer.Write(name, write));
        return written;
    }

    private static void WrapDiskErrors(string verb, string path, Action step)
    {
        try
        {
            step();
        }
        catch (Exception e) when (FolderClaim.IsDiskError(e))
        {
            throw new ResultFolderException(
                $"cannot {verb} {path}: {e.Message.TrimEnd('.')}; "
                + "the same command with --resume continues from the replications that are kept in that folder",
                isBadInput: false, e);
        }
    }
}
