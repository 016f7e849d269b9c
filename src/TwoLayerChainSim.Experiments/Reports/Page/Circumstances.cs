using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What numbers about learning hold for: who misbehaves, and how the data lie.</summary>
internal static class Circumstances
{
    /// <summary>One sentence, which stands with every answer; it leaves out what varies, and is empty when nothing is learned.</summary>
    /// <param name="runs">Those in which devices learn.</param>
    public static string Of(IReadOnlyCollection<ScenarioSettings> runs)
    {
        string[] same =
        [
            .. from part in (Func<ScenarioSettings, string?>[])
                   [run => $"environment {run.Environment}", run => Devices(run.World), run => Nodes(run.World), run =>
                       Data(run.World), Check]
               let said = runs.Select(part).OfType<string>().Distinct().ToArray()
               where said.Length == 1
               select said[0],
        ];
        return same.Length == 0 ? string.Empty : $"Setup: {string.Join("; ", same)}.";
    }

    private static string Devices(WorldOptions world)
    {
        var (attacks, none) = (world.Attacks, LearningAttack.None.Name);
        string[] deeds =
        [
            .. attacks.LabelAttack == none ? [] : (string[])[$"tamper with their labels ({attacks.LabelAttack})"],
            .. attacks.UpdateAttack == none || attacks.UpdateStrength == 0
                ? [] : (string[])[$"falsify their updates ({attacks.UpdateAttack})"],
        ];
        return attacks.MaliciousFraction == 0 || deeds.Length == 0
            ? "no device tampers with its labels"
            : FormattableString.Invariant($"{100 * attacks.MaliciousFraction:0.##} % of devices {string.Join(" and ", deeds)}");
    }

    private static string Nodes(WorldOptions world) => world.Attacks.MalfunctioningMecNodes switch
    {
        _ when world.Attacks.MalfunctionStrength == 0 => "no MEC node malfunctions",
        0 => "no MEC node malfunctions",
        1 => $"1 of {world.MecNodes} MEC nodes malfunctions in each episode ({world.Attacks.Malfunction})",
        var some => $"{some} of {world.MecNodes} MEC nodes malfunction in each episode ({world.Attacks.Malfunction})",
    };

    /// <summary>Schemes that meet no attack need none.</summary>
    private static string? Check(ScenarioSettings run)
    {
        var scheme = SchemeCatalog.Find(run.Scheme);
        var check = scheme.Check(run.World, run.Schemes);
        return scheme.IgnoresAttacks ? null
            : check == QualityCheck.None ? "no update is checked" : $"all updates are checked alike ({KeyChoice.Word(check.ToString())})";
    }

    private static string Data(WorldOptions world) =>
        $"the data split is {KeyChoice.Word(world.Learning.Partition.ToString())}";
}
