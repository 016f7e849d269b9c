using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Commands.Stress;

public class StressPlanTests
{
    private static readonly string[] Small =
    [
        "network.mec-nodes=4", "stress.byzantine-mec-nodes=[0, 2]", "stress.malicious-devices=[0, 50]",
        "stress.misbehaviours=[collude]",
        "stress.schemes=[two-layer, flchain]", "stress.replications=2", "stress.trials=5",
    ];

    [Fact]
    public void Every_point_of_the_sweep_is_planned_once()
    {
        var runs = new StressPlan(SchemeRuns.Scenario([.. Small, SchemeRuns.Training])).Runs;

        // Shard and GMUC at 2 numbers of nodes; episodes at 2 x 2; two-layer at 2 x 2, FLchain at the usual number, 2
        // replications.
        Assert.Equal(4 + 4, runs.Count(run => run.Trials is not null));
        Assert.Equal((2 * 4) + (2 * 2), runs.Count(run => run.Trials is null));
        Assert.Equal(runs.Count, runs.Select(run => run.Key).Distinct().Count());
    }

    [Fact]
    public void Nothing_is_trained_when_only_times_are_wanted() =>
        Assert.All(new StressPlan(SchemeRuns.Scenario(Small)).Runs, run => Assert.NotNull(run.Trials));

    [Fact]
    public void More_Byzantine_nodes_than_there_are_nodes_are_left_out() => Assert.Equal(
        4, new StressPlan(SchemeRuns.Scenario([.. Small, "stress.byzantine-mec-nodes=[0, 4, 5, 7]"])).Runs.Max(
            run => run.Trials!.ByzantineMecNodes));

    [Fact]
    public void Malicious_devices_are_a_share_of_all_devices() => Assert.Equal(
        [0, 8],
        new StressPlan(SchemeRuns.Scenario(Small)).Runs.Where(run => run.Trials!.Committee == TrialCommittees.Episode)
            .Select(run => run.Trials!.MaliciousDevices).Distinct());

    [Fact]
    public void Training_runs_have_the_attacks_of_their_point()
    {
        var run = new StressPlan(SchemeRuns.Scenario([.. Small, SchemeRuns.Training])).Runs
            .Last(run => run.Key.Scheme == "two-layer");
        Assert.Equal(
            ("2", "50"),
            (run.Key.GetSweptValue("stress.byzantine-mec-nodes"), run.Key.GetSweptValue("stress.malicious-devices")));
        Assert.Equal(2, run.Scenario.Settings.World.Attacks.MalfunctioningMecNodes);
        Assert.Equal(0.5, run.Scenario["attacks.malicious-fraction"].Value.Number);
    }

    [Fact]
    public void Chosen_ones_misbehave_as_the_list_of_faults_says()
    {
        string[] aim = ["stress.targets=[leaders, malicious-devices, malfunctioning-mec-nodes]", "stress.taken=[0, 2]"];
        var all = new StressPlan(SchemeRuns.Scenario([.. Small, .. aim, SchemeRuns.Training])).Runs;

        // Tables have one order of columns, and a run is named by its values in this order.
        string[] columns = [.. all.SelectMany(run => run.Key.Swept).Select(swept => swept.Key).Distinct()];
        Assert.All(all, run => Assert.Equal(
            columns.Where(column => run.Key.GetSweptValue(column).Length > 0),
            run.Key.Swept.Select(swept => swept.Key)));
        var runs = all.Where(run => run.Key.GetSweptValue("stress.taken") == "2").ToArray();
        Assert.Equal(3 * 2, runs.Length);
        Assert.Equal(
            [
                "collude 2 of Leaders, 0, 0", "collude 100 % of MaliciousDevices, 0.5, 0",
                "collude 100 % of MalfunctioningMecNodes, 0, 2",
            ],
            runs.Where(run => run.Key.Replication == 0).Select(run =>
            {
                var (fault, attacks) =
                    (run.Scenario.Settings.Faults.Single().Spec, run.Scenario.Settings.World.Attacks);
                var many = fault.Select.Count > 0 ? $"{fault.Select.Count}" : $"{100 * fault.Select.Fraction} %";
                return FormattableString.Invariant($"{fault.Kind} {many} of {fault.On}, ")
                    + FormattableString.Invariant($"{attacks.MaliciousFraction}, {attacks.MalfunctioningMecNodes}");
            }));
    }

    [Fact]
    public void The_upper_reference_has_no_attackers()
    {
        string[] attacks = ["attacks.malicious-fraction=0.5", "attacks.malfunctioning-mec-nodes=2"];
        Assert.Equal(6, SchemeRuns.Create("two-layer", attacks).World.IsMalicious.Count(isMalicious => isMalicious));
        Assert.DoesNotContain(true, SchemeRuns.Create("vanilla-ideal", attacks).World.IsMalicious);
    }

    [Fact]
    public void A_mined_local_chain_has_no_committee_that_could_fail()
    {
        var point = new TrialPoint(TrialCommittees.Episode, SilentReplica.Entry, 0, 12, 3);
        var options = new WorldOptions { MecNodes = 4, DevicesPerMec = 3 };
        Assert.Equal(3, Failures(new()));
        Assert.Equal(0, Failures(new() { LocalConsensus = "pow" }));

        int Failures(TwoLayerOptions schemes) =>
            new TrialRunner(options, schemes, 1).Run(point, () => { }, CancellationToken.None).NoProgress;
    }
}
