using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Collect.Answer;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Commands.Collect;

/// <summary>Writes the data tables and the ledger of a study from its journals alone.</summary>
/// <remarks>It plans and simulates nothing, so it needs no input file, and any build may have made the runs.</remarks>
/// <param name="journals">The folders of one study with their journals.</param>
/// <param name="gap">What the study lacks, as a clause; null if it is complete.</param>
internal sealed class JournalTables(IReadOnlyList<(string Folder, EarlierStudy Journal)> journals, string? gap)
{
    private readonly EarlierStudy _first = journals[0].Journal;

    /// <exception cref="InputException">The journals hold no run.</exception>
    /// <exception cref="ResultFolderException">The folder cannot be written.</exception>
    public ExperimentOutcome Write(string output)
    {
        ReplicationResult[] runs = [.. journals.SelectMany(stored => stored.Journal.Kept, (_, kept) => kept.Result)];
        if (runs.Length == 0)
        {
            throw new InputException($"{journals[0].Folder} has no finished run, so there is nothing to collect");
        }

        var config = LocalPaths.Record(ResultBasis.GetConfigYaml(_first.Basis));
        var plan = new ResultPlan(runs[0].Run.Scenario, config, ResultBasis.GetSweptKeys(_first.Basis), []);
        using var folder = ResultFolder.CreateForTables(output, plan, runs, TimeProvider.System);
        var results = folder.Results();
        var ledgers = new LedgerVerdicts(results, expected: null);
        string[] sentences = [.. Describe(results.Count), .. DescribeDamage(runs.Length)];
        var facts = new ExperimentFacts
        {
            Title = plan.Scenario,
            Version = _first.Release,
            Verdicts = ledgers.Verdicts,
            Ledgers = ledgers.Rows,
            Notes = sentences,
            IsInterrupted = gap is not null,
        };
        Publication.WriteDataOnly(folder, facts, RunDetailTables.Build(results));
        return new ExperimentOutcome
        {
            Folder = folder.Path,
            Answer = new StudyAnswer(string.Join(' ', sentences)) { IsNotice = true },
            Failure = FailedRuns.Summarise(results.Select(result => result.Outcome), results.Count),
        };
    }

    private IEnumerable<string> Describe(int runs)
    {
        var maker = _first.DescribeBuild();
        yield return $"The tables have the numbers of {Phrases.Count([runs], "run")} that {maker} made.";
        if (gap is not null)
        {
            yield return $"The study is incomplete: {gap}.";
        }

        yield return _first.Build == ToolVersion.Build
            ? "For its answer and figures, repeat its command with --resume."
            : $"Only {maker} gives their answer and figures; this one can run config.yaml again, and its numbers can "
                + "differ.";
    }

    private IEnumerable<string> DescribeDamage(int runs)
    {
        var damaged = journals.Sum(stored => EarlierStudy.CountLines(stored.Folder, new DiskStore())) - runs;
        return damaged > 0 ? [$"Left out: {Phrases.Count([damaged], "damaged line")} of the journal."] : [];
    }
}
