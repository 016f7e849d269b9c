using System.Text;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// The YAML format of records, used for replays and regression tests. Omitted fields have their defaults.
/// </summary>
internal static class SwarmRecordText
{
    private const string PartitionsKey = "partitions";
    private const string FaultsKey = "faults";
    private const string MessageFaultsKey = "decisions";

    private static readonly RecordFields<SwarmRecord> ScenarioFields = new(defaults: new SwarmRecord());

    private static readonly RecordFields<PartitionPeriod> PartitionFields =
        new(defaults: new PartitionPeriod(StartUs: 0, StopUs: 0, IsOneWay: false, Side: 0));

    private static readonly RecordFields<ReplicaFaultRecord> ReplicaFaultFields =
        new(defaults: new ReplicaFaultRecord(Replica: 0, Kind: CrashedReplica.Entry));

    private static readonly RecordFields<MessageFault> MessageFaultFields =
        new(defaults: new MessageFault(From: 0, To: 0, Number: 0, MessageFate.Pass));

    /// <summary>Returns a record as YAML, preceded by the remark as comment lines.</summary>
    /// <param name="remark">Free text for the top of the file, such as the reason why the scenario failed.</param>
    public static string Write(SwarmRecord record, string remark = "")
    {
        var text = new StringBuilder();
        foreach (var line in remark.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            text.Append("# ").Append(line).Append('\n');
        }

        // The seed is written even if it has its default, so that no file is empty.
        text.Append(CultureInfo.InvariantCulture, $"seed: {record.Seed}\n");
        var otherLines = ScenarioFields.Write(record)
            .Where(line => !line.StartsWith("seed:", StringComparison.Ordinal));
        foreach (var line in otherLines)
        {
            text.Append(line).Append('\n');
        }

        PartitionFields.WriteList(text, PartitionsKey, record.Partitions);
        ReplicaFaultFields.WriteList(text, FaultsKey, record.Faults);
        MessageFaultFields.WriteList(text, MessageFaultsKey, record.MessageFaults);
        return text.ToString();
    }

    /// <summary>Reads a record from a file.</summary>
    /// <param name="remarks">Receives the warnings about a valid file, e.g. about renamed keys.</param>
    /// <exception cref="InputException">The file is unreadable or invalid; the message lists all errors.</exception>
    public static SwarmRecord ReadFile(string path, out IReadOnlyList<ScenarioDiagnostic> remarks)
    {
        var diagnostics = new DiagnosticList();
        var text = ScenarioText.Load(path, diagnostics) ?? throw ToException(diagnostics);
        var record = Read(text, path, diagnostics);
        remarks = diagnostics.Sorted();
        return record;
    }

    /// <summary>Reads a record from YAML text.</summary>
    /// <param name="source">The name of the text in error messages.</param>
    /// <exception cref="InputException">The text is invalid; the message lists all errors.</exception>
    public static SwarmRecord Read(string text, string source) => Read(text, source, new DiagnosticList());

    private static SwarmRecord Read(string text, string source, DiagnosticList diagnostics)
    {
        const string expected = "keys of a record with their values";
        var record = new SwarmRecord();
        var root = YamlTree.Parse(text, source, isFile: true, diagnostics);
        if (root is SectionNode section)
        {
            record = ReadSection(section, diagnostics);
        }
        else if (root is not null)
        {
            diagnostics.Error(root.Origin, key: "", problem: $"found {root.Quoted}", allowed: expected);
        }
        else if (!diagnostics.HasErrors)
        {
            diagnostics.Error(new ValueOrigin(source), key: "", problem: "the file is empty", allowed: expected);
        }

        // Check the rules between fields only if all fields could be read.
        if (!diagnostics.HasErrors)
        {
            foreach (var problem in SwarmRecordRules.FindProblems(record))
            {
                diagnostics.Error(new ValueOrigin(source), key: "", problem);
            }
        }

        return diagnostics.HasErrors ? throw ToException(diagnostics) : record;
    }

    private static SwarmRecord ReadSection(SectionNode section, DiagnosticList diagnostics)
    {
        var withoutLists =
            ScenarioFields.Read(section, diagnostics, otherKeys: [PartitionsKey, FaultsKey, MessageFaultsKey]);
        return withoutLists with
        {
            Partitions = PartitionFields.ReadList(section, PartitionsKey, diagnostics),
            Faults = [.. ReplicaFaultFields.ReadList(section, FaultsKey, diagnostics).Select(UpgradeLegacyDelay)],
            MessageFaults = MessageFaultFields.ReadList(section, MessageFaultsKey, diagnostics),
        };
    }

    /// <summary>
    /// Converts the older format, which stored the delay of a permanently late replica in <c>stop-us</c>.
    /// </summary>
    private static ReplicaFaultRecord UpgradeLegacyDelay(ReplicaFaultRecord fault) =>
        fault.Kind.Needs.Contains("delay") && fault.DelayUs == 0 && fault.StopUs != PartitionPeriod.Never
            ? fault with { DelayUs = fault.StopUs, StopUs = PartitionPeriod.Never }
            : fault;

    private static InputException ToException(DiagnosticList diagnostics) =>
        new(string.Join('\n', diagnostics.Sorted().Select(item => item.ToString())));
}
