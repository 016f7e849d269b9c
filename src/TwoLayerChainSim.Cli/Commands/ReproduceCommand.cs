using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>reproduce ID...</c>, which simulates figures of published papers again and checks each claim of those
/// figures.
/// </summary>
internal sealed class ReproduceCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private const int QuickReplications = 30;
    private const int FullReplications = 400;

    private readonly Argument<string[]> _ids = new("id")
    {
        Description = "A paper, such as feng2022, a result's config.yaml, or figures: "
            + string.Join(", ", ReproductionCatalog.All.Select(figure => figure.Id)),
        Arity = ArgumentArity.ZeroOrMore,
        HelpName = "id",
    };

    private readonly Option<bool> _all = new("--all")
    {
        Description = $"All figures; updates {ReproductionPage.FileName} of a checkout",
    };

    private readonly Option<long?> _seed = SharedOptions.CreateIntegerOption(
        "--seed", "Seed of all random streams (default: 1)", minimum: 0, maximum: long.MaxValue);

    private readonly Option<bool> _quick = new("--quick") { Description = $"{QuickReplications} replications" };

    private readonly Option<bool> _full = new("--full")
    {
        Description = $"{FullReplications} replications (default: {new ReproductionSettings().Replications})",
    };

    public Command Create()
    {
        _ids.CompletionSources.Add([.. ReproductionCatalog.All.Select(figure => figure.Id)]);
        var command = new CommandWithExample(
            "reproduce", "Reproduces the papers' figures and checks each claim", "reproduce wang2022/fig5",
            _ids,
            [
                _all, _seed, _quick, _full, SharedOptions.Data, SharedOptions.Threads, SharedOptions.Output,
                SharedOptions.Force,
                SharedOptions.Resume, SharedOptions.Format, SharedOptions.Verbose, SharedOptions.Progress,
                SharedOptions.DryRun,
            ]);
        command.SetAction(Run);
        return command;
    }

    private int Run(ParseResult parsed)
    {
        var ids = parsed.GetValue(_ids)!;
        var stored = ids is [var file] && file.EndsWith(".yaml", StringComparison.OrdinalIgnoreCase)
            ? ReproductionConfig.Read(file)
            : null;
        var settings = GetReproductionSettings(parsed, stored);
        var figures = SelectFigures([.. stored?.Ids ?? [.. ids]], parsed.GetValue(_all));
        if (parsed.GetValue(SharedOptions.DryRun))
        {
            terminal.Write(ReproductionWork.Tabulate(figures, settings), parsed.GetValue(SharedOptions.Format)!);
            return ExitCodes.Done;
        }

        ExperimentOutcome outcome;
        IReadOnlyList<ReproductionRun> runs;
        using (var progress = ProgressReporter.Create(terminal, parsed))
        {
            (outcome, runs) = new ReproductionRunner(TimeProvider.System).Run(
                figures, settings, SharedOptions.GetSettings(parsed), progress, interruption.Token);
        }

        if (parsed.GetValue(_all) && interruption.ExitCode is null && outcome.Failure is null)
        {
            UpdatePage(runs, settings);
        }

        terminal.WriteOutcome(outcome, parsed);

        return interruption.ExitCode ?? ExitCodes.FromOutcome(outcome, ifUnexpected: ExitCodes.NotMet);
    }

    /// <param name="stored">The config.yaml whose settings apply where no option is given; null for none.</param>
    private ReproductionSettings GetReproductionSettings(ParseResult parsed, ReproductionConfig? stored)
    {
        if (stored?.Images is { } images && parsed.GetValue(SharedOptions.Data) is null)
        {
            throw new InputException($"these results were made with '{images}'; name that data set with --data");
        }

        var defaults = stored is null
            ? new ReproductionSettings()
            : new ReproductionSettings { Seed = stored.Seed, Replications = stored.Replications };
        var replications = (Quick: parsed.GetValue(_quick), Full: parsed.GetValue(_full)) switch
        {
            { Quick: true, Full: true } => throw new InputException("--quick and --full: give one of them"),
            { Quick: true } => QuickReplications,
            { Full: true } => FullReplications,
            _ => defaults.Replications,
        };
        return new ReproductionSettings
        {
            Seed = (ulong)(parsed.GetValue(_seed) ?? (long)defaults.Seed),
            Replications = replications,
            Threads = SharedOptions.GetSettings(parsed).Threads,
            Data = DataOption.GetFolder(parsed.GetValue(SharedOptions.Data)),
        };
    }

    private static Reproduction[] SelectFigures(string[] ids, bool wantsAll)
    {
        if (wantsAll)
        {
            return ids.Length == 0
                ? [.. ReproductionCatalog.All]
                : throw new InputException($"--all and '{ids[0]}': give one of them");
        }

        // The id of a paper, such as feng2022, stands for all of its figures.
        var known = ReproductionCatalog.All.Select(figure => figure.Id).ToArray();
        IEnumerable<string> ExpandPaper(string id) =>
            known.Where(figureId => figureId.StartsWith($"{id}/", StringComparison.Ordinal)).DefaultIfEmpty(id);
        ids = [.. ids.SelectMany(ExpandPaper)];

        var errors = new List<string>();
        foreach (var id in ids.Except(known))
        {
            var advice = Suggestion.FindClosest(id, known) is { } suggestion ? $"; did you mean '{suggestion}'?" : "";
            errors.Add($"unknown figure '{id}'{advice}");
        }

        if (ids.Length == 0 || errors.Count > 0)
        {
            errors.Add($"figures: {string.Join(", ", known)}, or --all");
            throw new InputException(string.Join('\n', errors));
        }

        return [.. ids.Distinct().Select(id => ReproductionCatalog.All.Single(figure => figure.Id == id))];
    }

    /// <summary>
    /// Updates the documentation page of the reproductions, if the working directory is a checkout of the repository.
    /// Does nothing unless the settings are the defaults, because a test checks the page against those.
    /// </summary>
    private static void UpdatePage(IReadOnlyList<ReproductionRun> runs, ReproductionSettings settings)
    {
        var hasDefaultSettings = settings == new ReproductionSettings { Threads = settings.Threads };
        if (!File.Exists(ReproductionPage.FileName) || !hasDefaultSettings)
        {
            return;
        }

        var before = File.ReadAllText(ReproductionPage.FileName);

        // Only the section that is marked as generated changes.
        if (ReproductionPage.Replace(before, ReproductionPage.Section(runs, settings)) is { } after && after != before
            && FileOwnership.TryWrite(ReproductionPage.FileName, FileOwnership.EqualTo(before), after))
        {
            Log.Status($"{ReproductionPage.FileName} was updated");
        }
    }
}
