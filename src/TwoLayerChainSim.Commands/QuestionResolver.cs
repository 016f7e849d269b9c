using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The one way from a question to its scenario.</summary>
/// <remarks>
/// The layers are the defaults, the environment, the command's assumptions, the file and the flags; a later one wins.
/// Sizes are derived from their values, and the result is validated last.
/// </remarks>
internal sealed class QuestionResolver
{
    private readonly Question _question;
    private readonly CommandTerms _terms;
    private readonly ScenarioLayers _layers;
    private readonly FlagTranslator _flags;

    private QuestionResolver(Question question, CommandTerms terms, ScenarioLayers layers) =>
        (_question, _terms, _layers, _flags) = (question, terms, layers, new(question, layers, question.Sets));

    private ResolvedScenario Draft => _layers.Draft;

    /// <exception cref="InputException">A flag is invalid, or does not suit the scenario.</exception>
    public static ScenarioReadResult Resolve(Question question, CommandTerms terms)
    {
        // A file is loaded only once, because it may be a pipe.
        var diagnostics = new DiagnosticList();
        var text = question.File is { } file
            ? ScenarioText.LoadOrShipped(file, isGame: false, diagnostics)
            : terms.Text;
        if (text is null)
        {
            return new ScenarioReadResult(Scenario: null, [.. diagnostics.Sorted()]);
        }

        question = TakeFlagsOfOnlyVariant(question, terms, text);
        FlagRules.Check(question, terms);
        question = terms.Lists == ListUse.Comparison ? GridComparison.AddZeroLoad(question) : question;
        var hasFlags = !question.Flags.IsEmpty
            || question.Keys.Any(one => one is { Key: DataFiles.LabelKey, Value: not ("" or "none") });
        var setsRate = question.Has(Flag.Backhaul);
        var draft = OpenWithoutFlags(question, text);
        question = SavedOptions.Restore(question, draft, isComparison: terms.Lists == ListUse.Comparison);
        var lists = FindListsForAxes(question, terms, draft.Settings);
        if (terms.Lists == ListUse.Comparison && (lists is not null || draft.Settings.Compare.Incentives.Length > 1))
        {
            lists = FindListsForAxes(SavedOptions.RestoreLists(question, draft), terms, draft.Settings);
        }

        question = lists?.RemoveLists() ?? question;
        question = terms.Plans ? PlanFlags.MoveToKeys(question) : question;
        var isBare = question.File is null && !hasFlags;
        var layers = Open(question, isBare ? terms.TextWithoutFlags ?? text : text, diagnostics);
        if ((hasFlags || terms.Plans) && !layers.CheckValues())
        {
            return new ScenarioReadResult(Scenario: null, [.. diagnostics.Sorted()]);
        }

        new QuestionResolver(question, terms, layers).Derive();
        FlagRules.WarnOfOmittedTarget(question, terms, layers);
        if (lists is not null && terms.Lists == ListUse.Comparison)
        {
            GridComparison.StoreAxes(layers, lists);
        }

        if (terms.NamesDefaultEnvironment && draft.Stored is null && !layers.Draft.IsWritten(Flag.Environment.Key))
        {
            diagnostics.Add(NoteDefaultEnvironment(question));
        }

        var read = layers.Validate();
        return setsRate && read.Scenario is { } scenario && BackboneFile.CountUnratedLinks(scenario) == 0
            ? throw new InputException(
                $"--backhaul has no effect, because {Path.GetFileName(scenario.Settings.World.BackboneFile)} gives "
                + "every link its own rate; remove the rates from the file, or leave the option out")
            : read;
    }

    private static ScenarioDiagnostic NoteDefaultEnvironment(Question question)
    {
        var (paper, measured) = (EnvironmentCatalog.Feng2022.Name, EnvironmentCatalog.Metro.Name);
        var text = question.File is null
            ? $"this runs in {paper}; with --sites or --episodes, in {measured}"
            : $"no environment is set, so this is {paper}, the paper's world; --environment {measured} has measured "
                + "links and devices";
        var origin = new ValueOrigin(question.File ?? ValueOrigin.BuiltInQuestion);
        return new ScenarioDiagnostic(Severity.Warning, origin, Key: "", text) { IsNote = true };
    }

    private static ScenarioLayers Open(Question question, string text, DiagnosticList diagnostics)
    {
        var (name, folder) = question.File is { } file
            ? (file, ScenarioReader.GetFolder(file))
            : (ValueOrigin.BuiltInQuestion, ".");
        return ScenarioReader.OpenText(text, name, folder, question.LiteralKeys, diagnostics);
    }

    /// <remarks>Errors are reported when the question itself is resolved.</remarks>
    private static ResolvedScenario OpenWithoutFlags(Question question, string text) =>
        Open(new OptionLists(question, hasSeveralTasks: true).RemoveLists(), text, new DiagnosticList()).Draft;

    /// <summary>Treats the flags of a variant as options, if the command takes only one design.</summary>
    private static Question TakeFlagsOfOnlyVariant(Question question, CommandTerms terms, string text)
    {
        if (terms.DesignsKey != DesignNames.Key || question.Variants.IsEmpty)
        {
            return question;
        }

        // Errors are reported when the question itself is resolved.
        var layers = Open(question, text, new DiagnosticList());
        VariantReader.Replace(layers, question.Variants);
        var variant = layers.Draft.Settings.Compare.Variants.LastOrDefault();
        var file = variant?.Changes.FirstOrDefault(one => variant.HasNetworkFlag && one.Key.Path == Flag.Network.Key);
        question = file is null ? question : question.With(Flag.Network, file.Value.Text);
        return question.WithFlags(variant?.Flags ?? []);
    }

    /// <summary>Returns the lists of a question; null if they do not become axes.</summary>
    private static OptionLists? FindListsForAxes(Question question, CommandTerms terms, ScenarioSettings given)
    {
        if (terms.Lists == ListUse.Refused || question.Flags.IsEmpty)
        {
            return null;
        }

        var single = new OptionLists(question, hasSeveralTasks: true).RemoveLists();
        var lists = new OptionLists(question, hasSeveralTasks: (single.Tasks ?? given.World.Load.Tasks) > 1);
        var needsGrid = lists.NeedsGrid(given.Compare.Incentives.Length > 1) || !given.Compare.Axes.IsEmpty;
        return terms.Lists == ListUse.Axes || needsGrid ? lists : null;
    }

    private void Derive()
    {
        _layers.Withdraw(
            [.. _question.Flags.Keys, .. _question.Varied],
            stays: key => (_terms.Plans || _terms == CommandTerms.Stress) && _question.Transactions > 0
                && LoadAssumptions.IsOfShortStudy(key));
        GridComparison.FollowEditedLoad(_layers);
        RecordOverrides();
        _flags.AssumeLeaders();
        if (_terms == CommandTerms.Stress)
        {
            LoadAssumptions.TrainForStress(_layers);
        }
        else if (_terms.Plans)
        {
            PlanAssumptions.WithdrawStored(_layers);
        }
        else
        {
            LoadAssumptions.AssumeShortStudy(_layers, _question, isComparison: _terms.Lists == ListUse.Comparison);
        }

        if (_question.Varied.Contains(Flag.Budget) && _terms.Lists == ListUse.Comparison)
        {
            GridComparison.AssumeOneDesign(_layers);
        }

        new DesignFlags(_question, _terms, _layers, _flags).Apply();
        _flags.ApplyTable(_terms.Plans);
        ExpandNetworksOfVariants();
        if (_terms.Plans)
        {
            new OperatorQuestion(_question, _layers).Apply();
        }
        else if (!_question.Flags.IsEmpty || !_question.Varied.IsEmpty)
        {
            _flags.ApplyFlags();
            ShardVariants.Expand(_layers, _question.ShardList);
            KeepTotalsInVariants();
            AdaptComparison();
        }

        if (_terms.ReplicationsKey is { } key
            && Draft[ScenarioSettings.ReplicationsKey].Source.Flag == Flag.Replications)
        {
            _flags.SetKeys(Flag.Replications.Option, (key, $"{Draft.Settings.Replications}"));
        }

        if (_terms.SettlesBaselines)
        {
            AssumeLengthOfBaselines();
        }

        if (_question.IsQuick)
        {
            QuickLimits.Apply(_layers, _terms);
        }

        if (_terms.NeedsOnlyTimes && Draft.Trains)
        {
            _layers.Set(TrainingNeed.Defer(Draft));
        }
    }

    /// <summary>Lengthens a comparison with baselines, unless an option or a file has its episodes.</summary>
    private void AssumeLengthOfBaselines()
    {
        // Without a file, a written value may be that of the template.
        var key = Flag.Episodes.Key;
        var isGiven = _question.File is null
            ? _question.Has(Flag.Episodes) || _question.Sets(key)
            : Draft.IsWritten(key);
        if (!isGiven && BaselineLength.Choose(Draft) is { } episodes)
        {
            _layers.Set(new ScenarioOverride(key, $"{episodes}", "the baselines") { SetBy = Setter.Assumption });
        }
    }

    /// <summary>Stores the options that also replace the keys of a design or a column, for a rerun.</summary>
    private void RecordOverrides()
    {
        if (_question.Has(Flag.Voters))
        {
            AddOverride(Flag.Voters.Key, Flag.Voters.Option);
        }

        var setsDefence = _question.Has(Flag.AsPublished) || _question.Sets(Flag.AsPublished.Key);
        var hasTradeOff = !Draft.Settings.Compare.TradeOff.IsEmpty;
        if (setsDefence && hasTradeOff)
        {
            AddOverride(Flag.AsPublished.Key, Flag.AsPublished.Option);
        }

        if (_question.Sets(ScenarioSettings.ReplicationsKey) && (hasTradeOff || PaperStudies.IsOnlySubject(Draft)))
        {
            AddOverride(ScenarioSettings.ReplicationsKey, Flag.Replications.Option);
        }
    }

    private void AddOverride(string key, string option)
    {
        var keys = Draft.Settings.Compare.Overrides.Union([key]);
        _layers.Set(ScenarioOverride.OfList(CompareSettings.OverridesKey, keys, option));
    }

    private void ExpandNetworksOfVariants()
    {
        foreach (var listed in Draft.Values.Where(one => one.Value.Variants.Any(variant => variant.HasNetworkFlag)))
        {
            _flags.RequireValidValues();
            var variants = listed.Value.Variants.Select(variant => FlagAxes.ExpandNetwork(variant, _question, Draft));
            _layers.Set([listed with { Value = Variant.ToValue([.. variants]) }]);
        }
    }

    private void KeepTotalsInVariants()
    {
        var listed = Draft[Variant.Key];
        var variants = listed.Value.Variants.Select(variant => FlagAxes.KeepTotals(variant, _question, Draft));
        _layers.Set([listed with { Value = Variant.ToValue([.. variants]) }]);
    }

    /// <summary>Keeps a file's section <c>compare</c> from replacing what the flags say.</summary>
    private void AdaptComparison()
    {
        var (world, compare) = (Draft.Settings.World, Draft.Settings.Compare);
        if (_question.Has(Flag.Environment) && Draft.Settings.Environment == ComparisonTerms.PaperEnvironment)
        {
            _flags.SetKeys(Flag.Environment.Option, ("compare.edge", ComparisonTerms.PaperEnvironment));
        }

        if (_question.Has(Flag.Episodes) && !compare.HasDesigns && !Draft.Trains)
        {
            _flags.SetKeys(Flag.Episodes.Option, ("compare.delay-episodes", $"{Draft.Settings.Episodes}"));
        }

        if (_question.Attackers.Length == 1)
        {
            _flags.Reset(CompareSettings.SharesKey);
        }

        if (_question.Attackers is [{ IsShare: false, Value: > 0 } count, ..] && _question.Devices.Length > 1)
        {
            _flags.SetKeys(Flag.Attackers.Option, (CompareSettings.DelayAttackersKey, $"{count.Value:0}"));
        }
        else if (_question.Has(Flag.Attackers))
        {
            _flags.Reset(CompareSettings.DelayAttackersKey);
        }

        if (_question.MayHaveSeparators)
        {
            _flags.Warn(Flag.Devices, "this is a list of sizes; write a single number without commas");
        }

        if (compare.HasDesigns && Draft.Trains && !_question.Sets(TrainingNeed.ModeKey) && !_terms.NeedsOnlyTimes
            && world.Learning.Data == ImageOrigin.Generated
            && ScenarioWork.SamplesNeeded(world) > ScenarioWork.MaxGeneratedSamples)
        {
            _flags.Warn(Flag.Devices, $"{world.DeviceCount} devices are too many to train, so only delays are "
                + "simulated; to train, lower learning.samples-per-device");
            _flags.SetKeys(Flag.Devices.Option, (TrainingNeed.ModeKey, "timing-only"));
        }
    }
}
