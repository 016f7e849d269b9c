using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The one way from a question to its scenario.</summary>
/// <remarks>
/// The options are laid over the file. The command then chooses only what it searches, the length and number of its
/// runs, and whether they train.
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
            : $"name: {terms.Name}";
        if (text is null)
        {
            return new ScenarioReadResult(Scenario: null, [.. diagnostics.Sorted()]);
        }

        var (typed, layers) = (question, Open(question.File, text, diagnostics));
        question = FileDesigns.Complete(typed, terms, layers);
        FlagRules.Check(question, terms);
        question = terms.Lists == ListUse.Comparison ? GridComparison.AddZeroLoad(question) : question;
        var lists = terms.Lists == ListUse.Refused ? null : FindLists(question, layers);
        var asked = question;
        question = lists?.RemoveLists() ?? question;
        question = terms.Plans ? PlanFlags.MoveToKeys(question) : question;

        layers.Set(question.LiteralKeys);
        FileDesigns.WarnOfReplacedOptions(typed, asked, diagnostics);
        var resolver = new QuestionResolver(question, terms, layers);
        if (!diagnostics.HasErrors && resolver.ApplyOptions(lists, asked.Attacks))
        {
            resolver.ChooseStudy(mostDevices: asked.Devices.DefaultIfEmpty().Max());
            FlagRules.Warn(asked, terms, layers);
            FlagRules.CheckNetwork(asked, layers.Draft);
            return layers.Validate();
        }

        layers.CheckValues();
        return question.Flags.IsEmpty ? layers.Validate() : new(Scenario: null, [.. diagnostics.Sorted()]);
    }

    private static ScenarioLayers Open(string? file, string text, DiagnosticList diagnostics)
    {
        var (name, folder) = file is null ? (ValueOrigin.BuiltInQuestion, ".") : (file, ScenarioReader.GetFolder(file));
        return ScenarioReader.OpenText(text, name, folder, overrides: [], diagnostics);
    }

    private static OptionLists FindLists(Question question, ScenarioLayers layers)
    {
        if (question.TaskSizes.Length < 2)
        {
            return new OptionLists(question, hasSeveralTasks: false);
        }

        // Errors are reported when the question itself is resolved.
        var single = new OptionLists(question, hasSeveralTasks: true).RemoveLists();
        var tasks = single.Tasks ?? layers.Preview(single.LiteralKeys).Draft.Settings.World.Load.Tasks;
        return new OptionLists(question, hasSeveralTasks: tasks > 1);
    }

    /// <summary>Sets the keys of the options, which a file records.</summary>
    /// <returns>False if a value is invalid.</returns>
    private bool ApplyOptions(OptionLists? lists, IEnumerable<SuiteAttack> attacks)
    {
        if (_terms.Lists == ListUse.Comparison)
        {
            FormerDefaults.ReopenChecks(_layers);
        }

        _flags.RestorePublished();
        _flags.MakeWayFor(attacks);
        var ofDeployment = Draft;
        _flags.ApplyFlags();
        if (!_question.FlagSources.IsEmpty)
        {
            FileDesigns.KeepFlagsInVariant(_layers, _question.FlagSources.Keys, ofDeployment);
        }

        ReopenSizesOfTable();
        if (lists is not null && _terms.Lists == ListUse.Comparison)
        {
            ComparedLists.Store(_layers, lists);
        }

        RecordOverrides();
        if (!Draft.Settings.Compare.HasDesigns && _question.Has(Flag.Episodes) && !Draft.Trains)
        {
            _flags.SetKeys(Flag.Episodes.Option, (ComparisonTerms.DelayEpisodesKey, $"{Draft.Settings.Episodes}"));
        }

        if (_terms.ReplicationsKey is { } key && _question.Keys.Any(set => set.Option == "--replications"))
        {
            _flags.SetKeys("--replications", (key, $"{Draft.Settings.Replications}"));
        }

        if (!_layers.CheckValues())
        {
            return false;
        }

        new DesignFlags(_question, _terms, _layers, _flags).Apply();
        FileStudies.YieldToOptions(_question, _layers);
        if (_question.IsQuick)
        {
            QuickLimits.Apply(_question, _layers, _terms);
        }

        return true;
    }

    /// <summary>Lays the command's choices over the keys that are auto. A rerun makes them again.</summary>
    /// <param name="mostDevices">The largest total of a list of devices.</param>
    private void ChooseStudy(int mostDevices)
    {
        if (_terms.Plans)
        {
            new OperatorQuestion(_question, _layers).Apply();
            return;
        }

        if (_terms.Lists == ListUse.Comparison)
        {
            ComparedLists.Expand(_layers);
        }
        else if (_question.Varied.Contains(Flag.Devices))
        {
            // That size decides whether the study can train.
            _layers.Imply(Shorthands.Devices, Shorthands.Devices, mostDevices);
        }

        new RunChoices(_layers, _terms).Apply();
    }

    /// <summary>Lets the columns that options name decide the size, in place of a file's.</summary>
    private void ReopenSizesOfTable()
    {
        if (_question.File is null || Draft.Settings.World.Learning.Table is not { } table)
        {
            return;
        }

        // A rerun may name the folder of the sites' files again, but not the label.
        var siteKey = table.HasFileSites ? DataFiles.LabelKey : DataFiles.SiteKey;
        var namesSites = !table.Sites.IsEmpty && _question.Sets(siteKey);
        var namesDevices = table.DeviceCount > 0 && _question.Sets(DataFiles.DeviceKey);
        if (namesSites && !_question.Names(Flag.Sites.Key))
        {
            _layers.Unset(Flag.Sites.Key);
        }

        if (namesDevices && !_question.Names(Flag.Devices.Key))
        {
            _layers.Unset(Flag.Devices.Key);
            _layers.Unset(Shorthands.Devices);
        }
    }

    /// <summary>Stores the options that also replace the keys of a design or a column, for a rerun.</summary>
    private void RecordOverrides()
    {
        if (_question.Has(Flag.Voters))
        {
            AddOverride(Flag.Voters.Key, Flag.Voters.Option);
        }

        var hasTradeOff = !Draft.Settings.Compare.TradeOff.IsEmpty;
        if (hasTradeOff && _question.Names(Flag.AsPublished.Key))
        {
            AddOverride(Flag.AsPublished.Key, Flag.AsPublished.Option);
        }

        if (_question.Sets(ScenarioSettings.ReplicationsKey) && (hasTradeOff || PaperStudies.IsOnlySubject(Draft)))
        {
            AddOverride(ScenarioSettings.ReplicationsKey, "--replications");
        }
    }

    private void AddOverride(string key, string option)
    {
        var keys = Draft.Settings.Compare.Overrides.Union([key]);
        _layers.Set(ScenarioOverride.OfList(CompareSettings.OverridesKey, keys, option));
    }
}
