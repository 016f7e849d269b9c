using System.IO.Compression;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The file devices.csv. Each run keeps its rows compressed in the journal, from which they stream.</summary>
internal sealed class DeviceCsv : IDisposable
{
    public const string FileName = "devices.csv";

    /// <summary>The most rows of a study, which take about 150 MB.</summary>
    public const int MaxRows = 1_000_000;

    private static readonly Column<Row>[] Columns =
    [
        new("task", "integer", "number of the learning task", row => row.Episode.Task.Index),
        new("episode", "integer", "episode, from 1", row => row.Episode.Number),
        new("device", "integer", "number of the device", row => row.Device),
        new("cell", "integer", "its cell at the start of the episode; empty without one",
            row => row.Cell < 0 ? ResultCell.Missing : row.Cell),
        CreateFlag("malicious", "it is malicious", row => row.Episode.World.IsMalicious[row.Device]),
        CreateFlag("selected", "it was selected to train, and agreed", row => row.Outcomes.Trains(row.Device)),
        CreateFlag("voter", "it voted in a committee or scored updates", row => row.Outcomes.Votes(row.Device)),
        new("update", "string", "used, rejected, probation, late, dropped-out, unused or no-update",
            row => row.Outcomes.DescribeUpdate(row.Device)),
        new("reputation", "number", "reputation after the episode", row => row.Outcomes.GetReputation(row.Device)),
        new("contract_type", "integer", "its type in the contract, from 1", row => row.Quote?.ContractType),
        new("frequency_hz", "number", "frequency at which it trained", row =>
            row.Outcomes.Trains(row.Device) ? row.Episode.Participation.TrainingHz(row.Device) : ResultCell.Missing),
        new("training_price", "number", "tokens per minute of training", row => row.Quote?.Prices?.Training),
        new("consensus_price", "number", "tokens per minute of consensus", row => row.Quote?.Prices?.Consensus),
        new("payment", "number", "tokens paid in the episode", row => row.Outcomes.GetPayment(row.Device)),
        new("compute_energy_j", "number", "energy of training and of checking updates",
            row => row.Episode.Energy.JoulesByDevice!.GetValueOrDefault(row.Device)),
        new("utility", "number", "payment less the cost of its work", row => row.Outcomes.GetUtility(row.Device)),
    ];

    private readonly MemoryStream _buffer = new();
    private readonly StreamWriter _lines;
    private readonly Dictionary<int, int> _cells = [];
    private bool _hasRows;

    /// <summary>Starts to record a run.</summary>
    public DeviceCsv(SchemeRun run)
    {
        _lines = new StreamWriter(new DeflateStream(_buffer, CompressionLevel.Fastest)) { NewLine = "\n" };
        run.EpisodeStarted += Begin;
        run.EpisodeSettled += Add;
    }

    /// <summary>Writes the file and returns its description; null if no run has rows.</summary>
    public static TableDescription? WriteTo(ResultFolder folder)
    {
        ReplicationResult[] runs = [.. folder.Results().Where(result => result.ReadDevices is not null)];
        Column<StoredRow>[] columns =
        [
            RunColumns.RunId<StoredRow>(row => row.Run),
            .. RunColumns.Point<StoredRow>(
                folder.Plan.SweptKeys, row => row.Run.Scheme, (row, key) => row.Run.GetSweptValue(key)),
            RunColumns.Replication<StoredRow>(row => row.Run),
            .. Columns.Select((column, i) => new Column<StoredRow>(
                column.Name, column.Type, column.Description,
                row => column.Type == "string" ? (ResultCell)row.Cells[i] : CsvNumbers.Read(row.Cells[i]))),
        ];
        return runs.Length == 0 ? null : TableDescription.Write(
            folder, FileName, "each device in each episode", columns, runs.SelectMany(Read),
            primaryKey: ["run_id", "episode", "device"]);
    }

    /// <summary>Ends the recording and returns the compressed rows; null if there are none.</summary>
    public byte[]? Finish()
    {
        Dispose();
        return _hasRows ? _buffer.ToArray() : null;
    }

    public void Dispose() => _lines.Dispose();

    private static Column<Row> CreateFlag(string name, string meaning, Func<Row, bool> isSet) =>
        new(name, "integer", $"1 if {meaning}", row => isSet(row) ? 1 : 0);

    private static IEnumerable<StoredRow> Read(ReplicationResult result)
    {
        using var stored = new MemoryStream(result.ReadDevices!());
        using var lines = new StreamReader(new DeflateStream(stored, CompressionMode.Decompress));
        while (lines.ReadLine() is { } line)
        {
            yield return new StoredRow(result.Run, line.Split(','));
        }
    }

    /// <summary>Notes the cells now, because a settled episode has attached the devices for the next.</summary>
    private void Begin(Episode episode)
    {
        episode.Energy.JoulesByDevice = [];
        foreach (var device in episode.World.DevicesOf(episode.Task))
        {
            _cells[device] = episode.World.CellOf(device);
        }
    }

    private void Add(Episode episode)
    {
        var outcomes = new DeviceOutcomes(episode);
        foreach (var device in outcomes.Devices.Order())
        {
            var row = new Row(episode, outcomes, device, _cells[device]);
            _lines.WriteLine(string.Join(',', Columns.Select(column => column.Cell(row))));
            _hasRows = true;
        }
    }

    private sealed record Row(Episode Episode, DeviceOutcomes Outcomes, int Device, int Cell)
    {
        public Quote? Quote => Episode.Participation.FindTerms(Device)?.Quote;
    }

    private sealed record StoredRow(RunKey Run, string[] Cells);
}
