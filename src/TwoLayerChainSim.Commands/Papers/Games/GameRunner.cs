using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>Plays a game file and writes its table and figures to a result folder.</summary>
/// <param name="clock">The wall clock, for folder names and timing.json only.</param>
internal sealed class GameRunner(TimeProvider clock)
{
    /// <summary>Values that replace those of the game file.</summary>
    internal IReadOnlyList<ScenarioOverride> Overrides { get; init; } = [];

    /// <summary>Plays a game.</summary>
    /// <returns>The outcome, or null and all errors. Nothing is written if there are errors.</returns>
    public (ExperimentOutcome? Outcome, ImmutableArray<ScenarioDiagnostic> Errors) Run(
        string file, ExperimentSettings settings)
    {
        var diagnostics = new DiagnosticList();
        var gameFile = new GameReader(diagnostics, Overrides).ReadFile(file);
        var result = gameFile?.Game.Play(gameFile);
        if (gameFile is null || result is null || diagnostics.HasErrors)
        {
            return (null, [.. diagnostics.Sorted()]);
        }

        // A game has no simulation runs, so the plan of its folder holds only a name and the configuration.
        var plan = new ResultPlan(gameFile.Game.Name, gameFile.ToYaml(), sweptKeys: [], runs: []);
        using var folder = ResultFolder.Create(settings.Location, plan, new DiskStore(), clock);
        var answer = StudyAnswer.FromSentences(result.Findings) with { Table = result.Rounded };
        Publish(folder, gameFile, result, answer);
        var outcome = new ExperimentOutcome
        {
            Folder = folder.Path,
            Answer = answer,
            Tables = [result.Table],
            Digest = [result.Rounded],
        };
        return (outcome, []);
    }

    private static void Publish(ResultFolder folder, GameFile game, GameResult result, StudyAnswer answer)
    {
        folder.Write("results.csv", result.Table.ToCsv(), result.Table.Rows.Length);
        var tables = result.Figures.Select(figure => figure.WriteTo(folder)).ToList();
        tables.AddRange(AnswerTableFiles.Write(folder, answer));
        folder.Write(DataPackage.FileName, DataPackage.Write(folder.Plan.Scenario, tables, metrics: []));
        var facts = new ExperimentFacts
        {
            Title = game.Game.Description,
            Notes = [.. result.Findings],
        };
        folder.Finish(facts);
    }
}
