using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Papers;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>reproduce ID...</c>: figures of papers run again, with a verdict for each claim.</summary>
internal sealed class ReproduceVerb(Interruption interruption) : IVerb
{
    private const int QuickReplications = 30;
    private const int FullReplications = 400;

    private readonly Argument<string[]> _ids = new("id")
    {
        Description = "A paper, such as feng2022, or figures: " + string.Join(", ", ReproductionCatalog.All.Select(one => one.Id)),
        Arity = ArgumentArity.ZeroOrMore,
        HelpName = "id",
    };

    private readonly Option<bool> _all = new("--all")
    {
        Description = $"All figures; updates {ReproductionPage.FileName} of a checkout",
    };

    private readonly Option<long?> _seed = SharedOptions.WholeNumber("--seed", "Seed of all random streams (default: 1)", 0, long.MaxValue);

    private readonly Option<bool> _quick = new("--quick") { Description = $"{QuickReplications} replications" };

    private readonly Option<bool> _full = new("--full")
    {
        Description = $"{FullReplications} replications (default: {new ReproductionSettings().Replications})",
    };

    public Command Create()
    {
        _ids.CompletionSources.Add([.. ReproductionCatalog.All.Select(one => one.Id)]);
        var command = new VerbCommand(
            "reproduce", "Reproduces the papers' figures and checks each claim", "reproduce wang2022/fig5",
            _ids,
            [
                _all, _seed, _quick, _full, SharedOptions.Data, SharedOptions.Threads, SharedOptions.Output, SharedOptions.Force,
                SharedOptions.Resume, SharedOptions.Format, SharedOptions.Progress,
            ]);
        command.SetAction(Run);
        return command;
    }

    private int Run(ParseResult parsed)
    {
        var settings = Settings(parsed);
        ExperimentOutcome outcome;
        IReadOnlyList<ReproductionRun> runs;
        using (var progress = ProgressReporter.OnStandardError(parsed.GetValue(SharedOptions.Progress)!))
        {
            (outcome, runs) = new ReproductionRunner(TimeProvider.System).Run(
                Asked(parsed), settings, SharedOptions.Settings(parsed), progress, interruption.Token);
        }

        if (parsed.GetValue(_all) && interruption.ExitCode is null && outcome.Failure is null)
        {
            UpdatePage(runs, settings);
        }

        OutcomeWriter.Print(outcome, parsed);
        return interruption.ExitCode
            ?? (outcome.Failure is not null ? ExitCodes.Failed : outcome.IsAsExpected ? ExitCodes.Done : ExitCodes.NotMet);
    }

    private ReproductionSettings Settings(ParseResult parsed)
    {
        var (quick, full) = (parsed.GetValue(_quick), parsed.GetValue(_full));
        var usual = new ReproductionSettings();
        return quick && full
            ? throw new InputException("--quick and --full: give one of them")
            : new()
            {
                Seed = (ulong)(parsed.GetValue(_seed) ?? (long)usual.Seed),
                Replications = quick ? QuickReplications : full ? FullReplications : usual.Replications,
                Threads = SharedOptions.Settings(parsed).Threads,
                Data = parsed.GetValue(SharedOptions.Data),
            };
    }

    private Reproduction[] Asked(ParseResult parsed)
    {
        var ids = parsed.GetValue(_ids)!;
        if (parsed.GetValue(_all))
        {
            return ids.Length == 0
                ? [.. ReproductionCatalog.All]
                : throw new InputException($"--all and '{ids[0]}': give one of them");
        }

        var known = ReproductionCatalog.All.Select(one => one.Id).ToArray();
        ids = [.. ids.SelectMany(id => known.Where(one => one.StartsWith($"{id}/", StringComparison.Ordinal)).DefaultIfEmpty(id))];
        var errors = ids.Except(known).Select(id =>
            $"unknown figure '{id}'" + (Suggestion.For(id, known) is { } meant ? $"; did you mean '{meant}'?" : "")).ToList();
        if (ids.Length == 0 || errors.Count > 0)
        {
            errors.Add($"figures: {string.Join(", ", known)}, or --all");
            throw new InputException(string.Join('\n', errors));
        }

        return [.. ids.Distinct().Select(id => ReproductionCatalog.All.Single(one => one.Id == id))];
    }

    /// <summary>Updates the page of a checkout; only with the usual seed and replications, with which a test compares it.</summary>
    private static void UpdatePage(IReadOnlyList<ReproductionRun> runs, ReproductionSettings settings)
    {
        if (!File.Exists(ReproductionPage.FileName) || settings != new ReproductionSettings { Threads = settings.Threads })
        {
            return;
        }

        var before = File.ReadAllText(ReproductionPage.FileName);
        if (ReproductionPage.Replace(before, ReproductionPage.Section(runs, settings)) is { } after && after != before)
        {
            File.WriteAllText(ReproductionPage.FileName, after);
            Console.Error.WriteLine($"{ReproductionPage.FileName} was updated");
        }
    }
}
