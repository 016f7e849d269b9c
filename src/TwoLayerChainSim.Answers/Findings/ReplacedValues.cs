using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>One study of a comparison, as <see cref="UnusedMechanisms"/> examines it.</summary>
/// <param name="Name">The name in a sentence.</param>
/// <param name="Base">The scenario with the study's own changes, but without those of its designs and axes.</param>
internal sealed record ObservedStudy(string Name, ResolvedScenario Base, ImmutableArray<ObservedPoint> Points);

/// <summary>The caveats on values that the user chose, but that a study or a built-in design replaces.</summary>
internal static class ReplacedValues
{
    /// <summary>The keys that lay out a study, whose own values its name or its title shows.</summary>
    private static readonly string[] LayoutKeys =
    [
        Flag.Environment.Key, Flag.Sites.Key, Flag.Devices.Key, "gmuc.shard-mec-nodes", "replications",
        "learning.mode", DesignNames.Key,
    ];

    private static readonly string[] CommandSections = ["compare", "sweep"];

    /// <remarks>The length of a study without training only sets the precision of its means.</remarks>
    public static IEnumerable<StudyFinding> ListOfStudies(
        ResolvedScenario scenario, IReadOnlyList<ObservedStudy> studies) =>
        List(scenario, key =>
            from study in studies
            where (key != Flag.Episodes.Key || study.Base.Trains) && !IsAttackOfPaper(scenario, key)
            select (study.Name, study.Base));

    public static IEnumerable<StudyFinding> ListOfDesigns(
        ResolvedScenario scenario, IEnumerable<PlannedRun> runs, Legend legend)
    {
        var designs = runs.DistinctBy(run => run.Key.Scheme)
            .Select(run => (Run: run, Variant: DesignNames.FindVariant(run.Key.Scheme))).ToArray();
        return List(scenario, key =>
            from design in designs
            where design.Variant?.Sets(key) == true
            select (legend.Label(design.Run.Key.Scheme), design.Run.Scenario));
    }

    /// <summary>Returns true for the attack of the paper's Fig. 5a, which its other figures never had.</summary>
    private static bool IsAttackOfPaper(ResolvedScenario scenario, string key) =>
        scenario.Settings.Environment == "feng2022" && scenario[key].Stated is { } stated
        && (key, stated.Number) is ("attacks.malicious-fraction", 0.3) or ("attacks.malfunctioning-mec-nodes", 1);

    /// <param name="listPlaces">Returns the studies or designs that may have a value of their own for a key.</param>
    private static IEnumerable<StudyFinding> List(
        ResolvedScenario scenario, Func<string, IEnumerable<(string Name, ResolvedScenario Scenario)>> listPlaces)
    {
        var sentences =
            from chosen in scenario.Values
            let key = chosen.Key.Path
            where chosen is { IsSet: true, Key.IsShorthand: false }
            where !LayoutKeys.Contains(key) && !CommandSections.Contains(chosen.Key.Section)
            orderby Flag.All.Any(flag => flag.Key == key) descending
            select Describe(chosen, listPlaces(key).Select(place => (place.Name, place.Scenario[key])));
        return Caveat.From(CaveatKind.ReplacedValue, sentences);
    }

    /// <summary>Returns an empty text if all places have the chosen value.</summary>
    private static string Describe(ResolvedValue chosen, IEnumerable<(string Place, ResolvedValue Own)> used)
    {
        var wanted = chosen.Value.SiText(chosen.Key);
        string[] clauses =
        [
            .. from one in used
               where one.Own.Value.SiText(chosen.Key) != wanted
               group one.Place by Name(one.Own) into places
               let verb = places.Distinct().Count() == 1 ? "has" : "have"
               select $"{Phrases.JoinFirst(places, limit: 2)} {verb} {places.Key}",
        ];
        return clauses.Length == 0 ? "" : $"Instead of {Name(chosen)}, {string.Join("; ", clauses)}.";
    }

    private static string Name(ResolvedValue value)
    {
        var number = value.Value.Number;
        if (value.Key.Path == Flag.Attackers.Key)
        {
            return number == 0 ? "no attackers" : $"{100 * number:0.#} % attackers";
        }

        if (value.Key.Path == Flag.Compromised.Key)
        {
            return Phrases.Count([(int)number], "compromised site");
        }

        return $"{value.Key.Path}={value.Value.Yaml}";
    }
}
