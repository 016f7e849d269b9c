using System.IO.Compression;
using System.Text;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The file devices.csv. Each run keeps its rows compressed in the journal, from which they stream.</summary>
/// <remarks>
/// The stored rows are copied to the file as they are, and only their last cells, the user's names, may need quotes.
/// Released journals hold such rows too, which lack the last columns.
/// </remarks>
internal sealed class DeviceCsv : IDisposable
{
    public const string FileName = "devices.csv";

    /// <summary>The most rows of a study, which take about 150 MB.</summary>
    public const int MaxRows = 1_000_000;

    /// <summary>Room for any number or word, and its comma.</summary>
    private const int MaxCellBytes = 32;

    private const int BufferBytes = 64 * 1024;

    private static readonly byte[] NoNames = [.. ",\n"u8];

    private static readonly Column<Row>[] Columns =
    [
        new("task", "integer", "number of the learning task", row => row.Episode.Task.Number),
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
        new("frequency_hz", "number", "frequency at which it trained", row => row.OfTrainer?.TrainingHz(row.Device)),
        new("training_price", "number", "tokens per minute of training", row => row.Quote?.Prices?.Training),
        new("consensus_price", "number", "tokens per minute of consensus", row => row.Quote?.Prices?.Consensus),
        new("payment", "number", "tokens paid in the episode", row => row.Outcomes.GetPayment(row.Device)),
        new("compute_energy_j", "number", "energy of training and of checking updates",
            row => row.Episode.Energy.JoulesByDevice!.GetValueOrDefault(row.Device)),
        new("utility", "number", "payment less the cost of its work", row => row.Outcomes.GetUtility(row.Device)),
        new("consensus_frequency_hz", "number", "frequency for any checking, voting and mining",
            row => row.OfTrainer?.ConsensusHz(row.Device)),
        new("training_share", "number", "share of its samples on which it agreed to train",
            row => row.OfTrainer?.FindTerms(row.Device)!.TrainingShare),
        new("speed_hz", "number", "highest frequency of its processor",
            row => row.Episode.World.FrequencyHz(row.Device)),
        new("epsilon", "number", "privacy loss so far; nominal per sample, except with dp-sgd",
            row => row.Outcomes.FindEpsilon(row.Device)),
    ];

    private static readonly Column[] NameColumns =
    [
        new("device_name", "string", "its name in the table; empty without one"),
        new("site_name", "string", "name of its cell in the table or the network file; empty without one"),
    ];

    private readonly MemoryStream _buffer = new();
    private readonly BufferedStream _lines;
    private readonly int[] _cells;
    private readonly string[] _deviceNames;

    /// <summary>The end of the rows of each device in each cell, which is encoded once.</summary>
    private readonly Dictionary<(int Device, int Cell), byte[]> _names = [];

    private bool _hasRows;

    /// <summary>Starts to record a run.</summary>
    /// <param name="deviceNames">The user's name of each device; empty for none.</param>
    public DeviceCsv(SchemeRun run, string[] deviceNames)
    {
        _deviceNames = deviceNames;
        _cells = new int[run.World.IsMalicious.Length];
        _lines = new BufferedStream(new DeflateStream(_buffer, CompressionLevel.Fastest), BufferBytes);
        run.EpisodeStarted += Begin;
        run.EpisodeSettled += Add;
    }

    /// <summary>Writes the file and returns its description; null if no run has rows.</summary>
    public static TableDescription? WriteTo(ResultFolder folder)
    {
        ReplicationResult[] runs = [.. folder.Results().Where(result => result.ReadDevices is not null)];
        if (runs.Length == 0)
        {
            return null;
        }

        Column<RunKey>[] ofRun =
        [
            RunColumns.RunId<RunKey>(run => run),
            .. RunColumns.Point<RunKey>(folder.Plan.SweptKeys, run => run.Scheme, (run, key) => run.GetSweptValue(key)),
            RunColumns.Replication<RunKey>(run => run),
        ];
        Column[] columns = [.. ofRun, .. Columns, .. NameColumns];
        var file = folder.Write(FileName, text =>
        {
            text.Write(Csv.EncodeLine(columns.Select(column => (ResultCell)column.Name)));
            return runs.Sum(result => CopyRows(result, ofRun, text));
        });
        return new TableDescription(file, "each device in each episode", columns, ["run_id", "episode", "device"]);
    }

    /// <summary>Reads some numeric columns from those rows of a run that have them all.</summary>
    public static IEnumerable<double[]> ReadNumbers(ReplicationResult result, params string[] names)
    {
        var places = Array.ConvertAll(names, name => Array.FindIndex(Columns, column => column.Name == name));
        return
            from line in result.ReadDevices is null ? [] : ReadLines(result)
            let cells = Encoding.UTF8.GetString(line.Span).Split(',')
            where places.All(place => cells[place].Length > 0)
            select Array.ConvertAll(places, place => double.Parse(cells[place], CultureInfo.InvariantCulture));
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

    /// <summary>Copies a run's stored rows, each after the cells that name the run, and returns their number.</summary>
    private static int CopyRows(ReplicationResult result, Column<RunKey>[] ofRun, Stream text)
    {
        var prefix = Csv.EncodeLine(ofRun.Select(column => column.Cell(result.Run)));
        prefix[^1] = (byte)',';
        var count = 0;
        foreach (var line in ReadLines(result))
        {
            text.Write(prefix);
            text.Write(line.Span);
            text.Write("\n"u8);
            count++;
        }

        return count;
    }

    private static IEnumerable<ReadOnlyMemory<byte>> ReadLines(ReplicationResult result)
    {
        using var stored = new DeflateStream(new MemoryStream(result.ReadDevices!()), CompressionMode.Decompress);
        foreach (var (_, line) in FileLines.Read(stored))
        {
            var missing = Columns.Length + NameColumns.Length - 1 - line.Span.Count((byte)',');
            yield return missing <= 0 ? line : (byte[])[.. line.Span, .. Enumerable.Repeat((byte)',', missing)];
        }
    }

    /// <summary>Writes the cells before the names as UTF-8, and returns the number of bytes.</summary>
    private static int Encode(Row row, Span<byte> line)
    {
        var length = 0;
        foreach (var column in Columns)
        {
            length += column.Cell(row) switch
            {
                { Number: { } number } => CsvNumbers.Encode(number, line[length..]),
                { Text: { } word } => Encoding.UTF8.GetBytes(word, line[length..]),
                _ => 0,
            };
            line[length++] = (byte)',';
        }

        return length;
    }

    /// <summary>Notes the cells now, because a settled episode has attached the devices for the next.</summary>
    private void Begin(Episode episode)
    {
        var devices = episode.World.DevicesOf(episode.Task);
        episode.Energy.JoulesByDevice = new(devices.Length);
        foreach (var device in devices)
        {
            _cells[device] = episode.World.CellOf(device);
        }
    }

    private void Add(Episode episode)
    {
        var outcomes = new DeviceOutcomes(episode);
        var line = new byte[Columns.Length * MaxCellBytes];
        foreach (var device in outcomes.Devices.Order())
        {
            var row = new Row(episode, outcomes, device, _cells[device]);
            _lines.Write(line, 0, Encode(row, line));
            _lines.Write(EncodeNames(episode.World, device));
            _hasRows = true;
        }
    }

    private byte[] EncodeNames(SimulatedWorld world, int device)
    {
        var cell = _cells[device];
        var (deviceName, siteName) = (_deviceNames.ElementAtOrDefault(device) ?? "", FindSiteName(world, cell));
        if (deviceName.Length == 0 && siteName.Length == 0)
        {
            return NoNames;
        }

        if (!_names.TryGetValue((device, cell), out var names))
        {
            _names[(device, cell)] = names = Csv.EncodeLine([deviceName, siteName]);
        }

        return names;
    }

    /// <summary>Returns the name of a site in the table or the network file; empty without one.</summary>
    public static string FindSiteName(SimulatedWorld world, int cell)
    {
        var network = world.Topology.Backbone;
        if (cell >= 0 && world.Options.HasSitesOfTable)
        {
            return world.Options.Learning.Table!.Sites[world.TablePlaces[cell]].Name;
        }

        return cell < 0 || network.IsFullMesh ? "" : network.Names[world.Topology.Cells[cell].BackboneNode];
    }

    private readonly record struct Row(Episode Episode, DeviceOutcomes Outcomes, int Device, int Cell)
    {
        public Quote? Quote { get; } = Episode.Participation.FindTerms(Device)?.Quote;

        /// <summary>The episode's participation if the device trains; otherwise null.</summary>
        public Participation? OfTrainer { get; } = Outcomes.Trains(Device) ? Episode.Participation : null;
    }
}
