using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The facts about a study that are known before it runs: its configuration, data and limitations.</summary>
internal static class StudyFacts
{
    /// <summary>The limitations of the model, each with the runs that it concerns (docs/model/overview.md).</summary>
    private static readonly (Predicate<ScenarioSettings> Concerns, string Text)[] Limitations =
    [
        (run => run.World.IsWired, "Links carry their full rate, without the overhead and slow start of TCP."),
        (run => !run.World.CountsOverheads,
            "Signatures and hashes cost no computing time beyond the processing time of consensus messages."),
        (run => run.World.Attacks.MalfunctioningMecNodes > 0,
            "A malfunctioning site spoils the updates and models that pass through it and withholds its votes."),
        (run => !run.Faults.IsEmpty,
            "Faults of links other than link-down hit consensus messages only; all other transfers are reliable."),
        (run => run.Scheme.StartsWith(FlChainScheme.Entry.Name, StringComparison.Ordinal),
            "The latency model of FLchain is not in its paper; it follows the comparison of Feng et al. 2022."),
    ];

    /// <summary>Returns the scenario with the names and hashes of its input files and its data set.</summary>
    /// <remarks>With these in config.yaml, a later run rejects files whose content has changed.</remarks>
    /// <param name="data">The data sets of the runs. If there are several, none is recorded.</param>
    public static ResolvedScenario RecordInputs(
        ResolvedScenario scenario, IEnumerable<PlannedRun> runs, IReadOnlyList<DataSource> data)
    {
        var withData = data is [var dataSet] ? dataSet.RecordIn(scenario) : scenario;

        return InputFileRecord.In(withData, runs.Select(run => run.Scenario), ProgramRecord.FindItem);
    }

    /// <summary>Returns the text of config.yaml, which repeats the study.</summary>
    /// <param name="comments">The comment lines that record the command and its options.</param>
    public static string FormatConfig(ResolvedScenario scenario, string comments) =>
        UserExtensions.ConfigComment + comments + scenario.ToYaml();

    /// <summary>Collects the title, the data sets, and the notes and limitations that the scenario implies.</summary>
    public static ExperimentFacts Collect(
        ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, IReadOnlyList<DataSource> data) => new()
        {
            Title = scenario.Settings.Description is { Length: > 0 } description ? description : scenario.Name,
            DataSet = string.Join(", ", data.Select(source => source.Name).Distinct()),
            DataSetSha256 = string.Join(", ", data.Select(source => source.Sha256)),
            Notes = [.. LearningPrograms.ListNotes(runs), .. ListNotes(scenario.Settings)],
            Limitations = [.. ListLimitations([.. runs.Select(run => run.Scenario).Distinct()])],
        };

    private static IEnumerable<string> ListLimitations(ResolvedScenario[] points)
    {
        var isIsolated = points.Where(point => point.Settings.World is { IsWired: false, MeasuredRates: null })
            .ToLookup(point => point.Settings.World.Radio.NeighbourLoad == 0);
        string[] radio = !isIsolated.Contains(true) ? []
            : isIsolated.Contains(false) ? ["Cells interfere only in the runs with radio.neighbour-load."]
            : ["Cells do not interfere with each other."];
        return radio.Concat(
            Limitations.Where(one => points.Any(point => one.Concerns(point.Settings))).Select(one => one.Text));
    }

    private static IEnumerable<string> ListNotes(ScenarioSettings settings)
    {
        if (settings.World.Radio.Fading == FadingMode.Ergodic)
        {
            yield return "Radio transfers use the ergodic rate of the fading channel instead of its gains.";
        }

        if (settings.World.MecNodes < PlanSettings.MinSites)
        {
            yield return "A BFT committee of fewer than 4 sites tolerates no compromised site.";
        }
    }
}
