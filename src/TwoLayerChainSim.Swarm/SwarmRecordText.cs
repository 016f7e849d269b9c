using System.Text;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Swarm;

/// <summary>
/// The YAML format of fault-injection scenarios (records), used for replays and regression tests. Omitted fields have
/// their defaults.
/// </summary>
internal static class SwarmRecordText
{
    private const string PartitionsKey = "partitions";
    private const string FaultsKey = "faults";
    private const string DecisionsKey = "decisions";

    // Each reader is given the default values of its record type.
    private static readonly RecordFields<SwarmRecord> Fields = new(new SwarmRecord());

    private static readonly RecordFields<PartitionEpisode> Partitions =
        new(new PartitionEpisode(StartUs: 0, StopUs: 0, IsOneWay: false, Side: 0));

    private static readonly RecordFields<ReplicaFaultRecord> Faults =
        new(new ReplicaFaultRecord(Replica: 0, CrashedReplica.Entry));

    private static readonly RecordFields<MessageDecision> Decisions =
        new(new MessageDecision(From: 0, To: 0, Number: 0, MessageFate.Pass));

    /// <summary>Returns a record as YAML, preceded by the remark as comment lines.</summary>
    public static string Write(SwarmRecord record, string remark = "")
    {
        var text = new StringBuilder();
        foreach (var line in remark.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            text.Append("# ").Append(line).Append('\n');
        }

        // The seed is always written, so that no file is empty.
        text.Append(CultureInfo.InvariantCulture, $"seed: {record.Seed}\n");
        text.AppendJoin("", Fields.Write(record).Where(line => !line.StartsWith("seed:", StringComparison.Ordinal))
            .Select(line => line + "\n"));
        Partitions.WriteList(text, PartitionsKey, record.Partitions);
        Faults.WriteList(text, FaultsKey, record.Faults);
        Decisions.WriteList(text, DecisionsKey, record.Decisions);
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
        var record = new SwarmRecord();
        switch (YamlTree.Parse(text, source, isFile: true, diagnostics))
        {
            case SectionNode root:
                // Fields.Read reads the scalar fields and skips the three named keys, whose lists are read below.
                record = Fields.Read(root, diagnostics, PartitionsKey, FaultsKey, DecisionsKey) with
                {
                    Partitions = Partitions.ReadList(root, PartitionsKey, diagnostics),
                    Faults = [.. Faults.ReadList(root, FaultsKey, diagnostics).Select(UpgradeLegacyDelay)],
                    Decisions = Decisions.ReadList(root, DecisionsKey, diagnostics),
                };
                break;
            case { } other:
                // Error takes the position, the key (none here), the problem and what was expected.
                diagnostics.Error(other.Origin, "", $"found {other.Quoted}", "keys of a record with their values");
                break;
            case null when !diagnostics.HasErrors:
                diagnostics.Error(
                    new ValueOrigin(source), key: "", "the file is empty", "keys of a record with their values");
                break;
        }

        // Check the rules between fields only if all fields could be read.
        foreach (var problem in diagnostics.HasErrors ? [] : SwarmRecordRules.FindProblems(record))
        {
            diagnostics.Error(new ValueOrigin(source), key: "", problem);
        }

        return diagnostics.HasErrors ? throw ToException(diagnostics) : record;
    }

    /// <summary>
    /// Converts the older format, which stored the delay of a permanently late replica in <c>stop-us</c>.
    /// </summary>
    private static ReplicaFaultRecord UpgradeLegacyDelay(ReplicaFaultRecord fault) =>
        fault.Kind.Needs.Contains("delay") && fault is { DelayUs: 0, StopUs: < PartitionEpisode.Never }
            ? fault with { DelayUs = fault.StopUs, StopUs = PartitionEpisode.Never }
            : fault;

    private static InputException ToException(DiagnosticList diagnostics) =>
        new(string.Join('\n', diagnostics.Sorted().Select(item => item.ToString())));
}
