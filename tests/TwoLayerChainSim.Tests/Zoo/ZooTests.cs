using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Commands.Swarm.Shrinking;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>
/// Mutation tests of the checkers: every planted bug is found by the expected checker, in runs that pass without the
/// bug. Golden/zoo.md lists the bugs and their checkers; UPDATE_GOLDEN=1 regenerates it.
/// </summary>
public class ZooTests(ZooTests.Hunts hunts) : IClassFixture<ZooTests.Hunts>
{
    private static readonly IReadOnlyList<PlantedBug> InProtocols =
        [.. ConsensusZoo.Bugs, .. ProtocolZoo.Bugs, .. DagZoo.Bugs];

    private static readonly IReadOnlyList<ModelBug> Others =
        [.. DagZoo.InCommitRules, .. CommitteeZoo.Bugs, .. MiningZoo.Bugs, .. LedgerZoo.Bugs, .. PaymentZoo.Bugs];

    public static TheoryData<string> ModelBugs => [.. Others.Select(bug => bug.Name)];

    public static TheoryData<string> Bugs => [.. InProtocols.Select(bug => bug.ToString())];

    [Theory]
    [MemberData(nameof(Bugs))]
    [Trait("Category", "Soak")]
    public void A_bug_in_a_protocol_is_found(string name)
    {
        var bug = InProtocols.Single(candidate => candidate.ToString() == name);
        Assert.True(hunts.Of(bug) is not null, $"{name}: not found as '{bug.Signature}' in {bug.Budget} scenarios");
    }

    [Theory]
    [MemberData(nameof(ModelBugs))]
    public void A_bug_outside_of_consensus_is_found_and_the_correct_code_passes(string name)
    {
        var bug = Others.Single(candidate => candidate.Name == name);
        Assert.Equal((null, bug.Finding), (bug.Check(false), bug.Check(true)));
    }

    [Theory]
    [MemberData(nameof(Bugs))]
    [Trait("Category", "Soak")]
    public void A_failure_shrinks_to_a_few_faults_and_replicas(string name)
    {
        var bug = InProtocols.Single(candidate => candidate.ToString() == name);
        var shrunk = hunts.Shrunk(bug);
        Assert.Equal(bug.Signature, shrunk.Result.Signature);
        Assert.InRange(shrunk.Record.Replicas, 2, bug.ReplicasMost);
        Assert.InRange(shrunk.FaultCount, 0, 12);
        Assert.True(bug.RunCorrect(shrunk.Record).IsAsExpected, "the small record fails without the bug");
    }

    [Theory]
    [MemberData(nameof(Bugs))]
    [Trait("Category", "LongRandom")]
    public void A_shrunk_record_fails_in_the_same_way_when_read_from_its_file(string name)
    {
        var bug = InProtocols.Single(candidate => candidate.ToString() == name);
        var shrunk = hunts.Shrunk(bug);
        var read = SwarmRecordText.Read(ReproFile.CreateText(shrunk, bug.With(shrunk.Record)), "repro.yaml");
        Assert.Equal(
            (shrunk.Result.Signature, shrunk.Result.TraceHash), (bug.Run(read).Signature, bug.Run(read).TraceHash));
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void The_table_of_the_zoo_is_up_to_date()
    {
        var path = Path.Combine(SourceTree.Root, "tests", "TwoLayerChainSim.Tests", "Golden", "zoo.md");
        var table = Table();
        if (GoldenFile.IsUpdating)
        {
            File.WriteAllText(path, table);
        }

        Assert.Equal(File.ReadAllText(path), table);
    }

    private string Table()
    {
        var text = new StringBuilder("""
            # The zoo: planted bugs and what finds them

            These bugs exist only in the tests (tests/TwoLayerChainSim.Tests/Zoo). A protocol bug counts as found when
            the check named here is the first to catch it, in a random scenario with no more faults than the protocol
            tolerates. The same scenarios pass without the bug. "Scenarios" counts the tries from a fixed seed; a
            directed campaign draws only the kind that the bug needs. "Shrunk to" gives the size of the reduced
            scenario: replicas, then the adversary's moves (faulty replicas, partitions, and dropped, delayed or copied
            messages). Finding and shrinking a bug takes at most 4 s on one core.
            The tests generate this page when UPDATE_GOLDEN=1 is set.

            | bug | planted in | found by | scenarios | campaign | shrunk to |
            |---|---|---|---|---|---|

            """.ReplaceLineEndings("\n"));
        foreach (var bug in InProtocols)
        {
            var needed =
                hunts.Of(bug) is { } found ? (found.Number + 1).ToString(CultureInfo.InvariantCulture) : "not found";
            text.Append(CultureInfo.InvariantCulture, $"| {bug.Name} | {bug.Where} {bug.Protocol} | {bug.Signature} ");
            text.Append(CultureInfo.InvariantCulture, $"| {needed} | {(bug.Direct is null ? "default" : "directed")} ");
            text.Append(
                CultureInfo.InvariantCulture,
                $"| {hunts.Shrunk(bug).Record.Replicas}, {hunts.Shrunk(bug).FaultCount} |\n");
        }

        text.Append(
            "\nElsewhere no scenario of the swarm is drawn: the named check is asked with the bug and without it.\n\n");
        text.Append("| bug | planted in | found by |\n|---|---|---|\n");
        text.AppendJoin("", Others.Select(bug => $"| {bug.Name} | {bug.Where} | {bug.Finding} |\n"));
        return text.ToString();
    }

    /// <summary>The fixture that searches for each bug only once.</summary>
    public sealed class Hunts
    {
        private readonly ConcurrentDictionary<string, (int Number, SwarmRecord Record)?> _found = [];
        private readonly ConcurrentDictionary<string, ShrunkRecord> _shrunk = [];

        internal (int Number, SwarmRecord Record)? Of(PlantedBug bug) =>
            _found.GetOrAdd(bug.ToString(), _ => bug.Hunt());

        internal ShrunkRecord Shrunk(PlantedBug bug) =>
            _shrunk.GetOrAdd(bug.ToString(), _ => new RecordShrinker(bug.With).Shrink(Of(bug)!.Value.Record));
    }
}
