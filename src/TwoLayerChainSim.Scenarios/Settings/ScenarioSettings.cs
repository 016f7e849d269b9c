using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Baselines;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.SmartContract;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Settings;

/// <summary>The studies that write devices.csv.</summary>
internal enum DeviceTable
{
    [Choice("Only the command run", "[P]")]
    Auto,

    [Choice("Also compare, sweep and stress", "[P]")]
    Always,

    [Choice("None", "[P]")]
    Never,
}

/// <summary>The updates for which an incentive pays.</summary>
internal enum PaidWork
{
    [Choice("Every update that is in the global model", "[P]")]
    UsedUpdates,

    [Choice("Only those that hold more than the model's last change and noise", "[P] against Lin 2019")]
    FreshWork,
}

/// <summary>Every setting of a scenario, as a tree of records.</summary>
/// <remarks>
/// The order of the properties is the order of the keys in lists, documents and config.yaml. A top-level property is a
/// key without a section. A <c>[Setting]</c> gives the meaning, the source ([P] marks a decision of this project), the
/// minimum and the maximum. A <c>[Section]</c> without a name includes a record whose members name their own sections.
/// </remarks>
internal sealed record ScenarioSettings
{
    /// <summary>2^53 - 1, because many YAML, CSV and JSON parsers store whole numbers as doubles.</summary>
    internal const long MaxSeed = 9_007_199_254_740_991;

    public const string ReplicationsKey = "replications";
    public const string ColumnsKey = "columns";
    public const string MalfunctionsKey = "attacks.malfunctioning-mec-nodes";

    [Setting("Name of the study and its result folder; defaults to the file name", "[P]")]
    public string Name { get; init; } = "scenario";

    [Setting("The question the study asks", "[P]", Form = TextForm.Line)]
    public string Description { get; init; } = "";

    [Setting("Seed of every random stream; schemes, sweeps and replications derive theirs from it",
        "[P] one seed a study", 0, MaxSeed)]
    public ulong Seed { get; init; } = 1;

    [EnvironmentSetting(
        "Preset of measured values for links, radio and processors, and of the protocols of a real implementation; a "
        + "scenario can override each key",
        "[P]")]
    public string Environment { get; init; } = EnvironmentCatalog.Metro.Name;

    [Setting(
        "Devices at all sites together, as in --devices; sites and tasks get network.devices-per-mec, or one fewer",
        "[P]", 1, 1e7)]
    public int TotalDevices { get; init; } = 40;

    [Setting("Malicious devices, such as 20% or 3, as in --attackers; it gives attacks.malicious-fraction", "[P]",
        Form = TextForm.Line)]
    public string Attackers { get; init; } = "0";

    [Setting("Name of their attack, as in --attack; it gives the keys of the section attacks", "[P]",
        Form = TextForm.Line)]
    public string Attack { get; init; } = "label-flip";

    [Setting(
        "Sites that each collude with one poisoning device, such as 10% or 2, as in --compromised; it gives "
        + "attacks.malicious-mec-nodes and their attack",
        "[P]", Form = TextForm.Line)]
    public string Compromised { get; init; } = "0";

    [Setting("Sites that fail after the first episode, such as 10% or 2, as in --crashed; it adds a fault", "[P]",
        Form = TextForm.Line)]
    public string Crashed { get; init; } = "0";

    [Setting("Length of the time unit t: the time one node takes to store a block",
        "Feng 2022, Simulation setting (t); [P] 0.1 s", "1 us", "1 h")]
    public SimDuration TimeUnit { get; init; } = DelayDistribution.UsualUnit;

    // A run counts either all simulated delays or only those that Feng et al. 2022 state.
    [Setting("Which delays count", "[P]")]
    public CountedDelays Delays { get; init; } = CountedDelays.All;

    [Setting("Training episodes (global updates) per run",
        "[P] Feng 2022, Fig. 5a shows convergence, the length is not in the text", 1, 100_000)]
    public int Episodes { get; init; } = 8;

    [Setting("Independent runs of each scheme that trains", "[P] more give narrower intervals", 1, 10_000)]
    public int Replications { get; init; } = 4;

    [SchemeSetting("Scheme to simulate, unless a study varies it", "Feng 2022, Fig. 5")]
    public string Scheme { get; init; } = TwoLayerScheme.Entry.Name;

    [IncentiveSetting("Incentive mechanism: sets who takes part, at what CPU frequency and for what payment", "[P]")]
    public string Incentive { get; init; } = "none";

    // Null is enough budget.
    [Setting(
        "Tokens per episode and task for all payments of the incentive; 0 leaves each incentive its own budgets",
        "[P]", 0, 1e9, Unset = "enough", When = "incentive=stackelberg|contract|combined|joint")]
    public double? Budget { get; init; } = 0;

    [Setting("Which devices a budget hires if it does not suffice for all", "[P]",
        When = "incentive=stackelberg|contract|combined|joint and budget!=0")]
    public Hiring Hiring { get; init; }

    [Setting("Which updates the incentive pays for; fresh-work is a remedy for free riders", "[P]",
        When = "incentive=stackelberg|contract|combined|joint")]
    public PaidWork PayFor { get; init; }

    [DeviceRulesSetting(
        "Rules for devices, such as selection and reward, that a C# program has added; Python uses learning.program",
        "[P]")]
    public string DeviceRules { get; init; } = DeviceRulesEntry.BuiltIn;

    [Setting("Which studies write devices.csv, if it has at most a million rows", "[P]")]
    public DeviceTable DeviceTable { get; init; }

    // "Below" refers to the generated list of keys, in which the fields of a fault follow.
    [Setting("Faults to inject on top of the attacks section; their fields are listed below", "[P]")]
    public ImmutableArray<ScenarioFault> Faults { get; init; } = [];

    // A run records the hashes of its input files here. If the list is empty ([]), the files are not checked.
    [Setting(
        "SHA-256 and name of each input file, recorded by a run; changed files are refused; [] accepts any", "[P]")]
    public ImmutableArray<string> InputFiles { get; init; } = [];

    [Setting("Other headings for the columns of traces, links, sites and devices, each as old=new or position=new",
        "[P]", Form = TextForm.Heading)]
    public ImmutableArray<string> Columns { get; init; } = [];

    [Section]
    public WorldOptions World { get; init; } = new();

    [Section]
    public SchemeOptions Schemes { get; init; } = new();

    [Section]
    public IncentiveOptions Incentives { get; init; } = new();

    [Section("compare")]
    public CompareSettings Compare { get; init; } = new();

    [Section("sweep")]
    public SweepSettings Sweep { get; init; } = new();

    [Section("map")]
    public MapSettings Map { get; init; } = new();

    [Section("plan")]
    public PlanSettings Plan { get; init; } = new();

    [Section("stress")]
    public StressSettings Stress { get; init; } = new();

    // The key expect.verdicts. Outvoted means that the last block stayed undecided while malicious devices had a vote.
    [Section("expect")]
    [Setting("Acceptable ledger verdicts; any other ends the run with exit code 3", "[P]")]
    public ImmutableArray<VerdictKind> Verdicts { get; init; } = [VerdictKind.SafeAndLive, VerdictKind.Outvoted];

    /// <summary>The schemes that the commands <c>run</c> and <c>compare</c> simulate.</summary>
    internal IEnumerable<string> NamedSchemes =>
        Compare.AccuracySchemes.Concat(Compare.DelaySchemes).Concat(Compare.Designs).Append(Scheme).Distinct();

    /// <summary>The parties that the scheme must trust with these settings; null if they are unknown.</summary>
    internal Trust? Trust => SchemeCatalog.Find(Scheme).Trust(World, Schemes);

    /// <summary>Whether the model survives one malicious site; null if unknown, as with the user's own rules.</summary>
    internal bool? SurvivesBadSite => MayHaveOwnDefence ? null : Trust?.SurvivesBadSite(World);

    /// <summary>True if the model is known to survive any one malicious site but that of its server.</summary>
    internal bool TrustsOnlyServer => !MayHaveOwnDefence && Trust?.NeedsOnlyServer(World) == true;

    /// <summary>True if one site hosts a central server, or the store of a contract.</summary>
    internal bool HasServer => Trust is { HasServer: true }
        || (Scheme == SmartContractScheme.Entry.Name && Schemes.SmartContract.Payload == ContractPayload.Hash);

    /// <summary>True if learning stops while that site is down.</summary>
    internal bool StopsWithServer => HasServer && World.ServersFail && !SchemeCatalog.Find(Scheme).IgnoresAttacks;

    /// <summary>True if each site sends the mean of its devices' updates in place of the updates.</summary>
    internal bool AveragesAtSites => World.Aggregation.AtEdge || Scheme == FlChainScheme.EdgeAveraging.Name;

    /// <summary>The update check that the scheme applies.</summary>
    internal QualityCheck Check => SchemeCatalog.Find(Scheme).Check(World, Schemes);

    /// <summary>True if the update check or a rule may read the MEC nodes' clean samples.</summary>
    internal bool UsesValidationSets => HasReferenceDefence || HasOwnJudgement;

    /// <summary>True if a built-in update check or rule reads them.</summary>
    internal bool HasReferenceDefence =>
        QualityOptions.HasSamples(Check) || AggregationCatalog.Find(World.Aggregation.Rule).NeedsReference;

    /// <summary>The rules that the user has replaced. Those of a program are known once it has started.</summary>
    internal RuleKinds OwnRules =>
        DeviceRulesEntry.Find(DeviceRules).Kinds | (World.Learning.ProgramFacts?.Rules ?? RuleKinds.None);

    internal bool IsBaseline => SchemeCatalog.Entries.Any(entry => entry.IsBaseline && entry.Name == Scheme);

    internal bool HasOwnRules => OwnRules != RuleKinds.None;

    /// <summary>True if a user's rule rates, selects or rewards devices, for which it may examine updates.</summary>
    internal bool HasOwnJudgement => (OwnRules & ~RuleKinds.Allocation) != RuleKinds.None;

    internal bool HasOwnAllocation => OwnRules.HasFlag(RuleKinds.Allocation);

    internal bool HasOwnReward => OwnRules.HasFlag(RuleKinds.Reward);

    /// <summary>True if the incentive pays, and no user's reward replaces its payments.</summary>
    internal bool PaysByIncentive => IncentiveCatalog.Pays(Incentive) && !HasOwnReward;

    internal bool PaysForFreshWork => PaysByIncentive && PayFor == PaidWork.FreshWork;

    /// <summary>True if the user's code takes part in the runs, whose rules and data may not be known yet.</summary>
    internal bool HasOwnCode => !World.Learning.Program.IsNone || DeviceRules != DeviceRulesEntry.BuiltIn;

    /// <summary>True if no program or C# extension takes part, so that the settings alone determine a run.</summary>
    internal bool IsBuiltIn => !HasOwnCode && OwnEntries.Added.IsEmpty;

    /// <summary>True if the built-in model trains, and no code in this process can change its updates.</summary>
    internal bool TrainsAsBuiltIn => IsBuiltIn || (World.Learning.ProgramFacts is { HasOnlyRules: true }
        && DeviceRules == DeviceRulesEntry.BuiltIn && OwnEntries.Added.IsEmpty);

    /// <summary>True if the scheme can divide a task by area.</summary>
    internal bool HasAreaShards => SchemeCatalog.Find(Scheme).Reads("gmuc.chains")
        && !(Scheme == FlChainScheme.Entry.Name && Schemes.FlChain.Mode == FlChainMode.Asynchronous);

    /// <summary>True if some site of a shard is not a validator.</summary>
    internal bool HasFewValidators => ShardLayout.ListFewValidators(World).Length > 0;

    /// <summary>True if the data decide how many samples a device has.</summary>
    internal bool HasUnequalData => World.Learning
        is { Partition: PartitionKind.Natural or PartitionKind.QuantitySkew } or { ProgramFacts.LoadsOwnData: true }
        or { Table.Sites.IsEmpty: false };

    /// <summary>True unless the user's code, if there is any, is known to only attack.</summary>
    private bool MayHaveOwnDefence => HasOwnCode
        && (HasOwnRules || World.HasOwnAggregation || World.Learning.ProgramFacts is not { HasOnlyRules: true });

    internal static ImmutableArray<Setting> All { get; } =
    [
        .. from setting in Setting.Discover(new ScenarioSettings())
           select setting with { Key = setting.Key with { IsAuto = AutoKeys.Contains(setting.Key.Path) } },
    ];

    /// <summary>Builds the settings from the resolved values of a scenario.</summary>
    /// <param name="values">A value for each of <see cref="All"/>.</param>
    /// <param name="program">
    /// The properties that the user's training program reported, such as its model size; null if there are none yet.
    /// </param>
    internal static ScenarioSettings FromValues(ImmutableArray<ResolvedValue> values, ProgramFacts? program = null)
    {
        // Set assigns the init-only properties by reflection. TimeUnit is assigned before the keys that depend on it.
        var settings = new ScenarioSettings();
        for (var i = 0; i < values.Length; i++)
        {
            All[i].Set(settings, values[i].Value, settings.TimeUnit);
        }

        // With "delays: stated", only the delays that the paper states are counted.
        var isStated = settings.Delays == CountedDelays.Stated;
        var schemes = isStated ? settings.Schemes.KeepStatedDelays() : settings.Schemes;
        var world = isStated ? StatedDelays.In(settings.World) : settings.World;
        world = WiredAccess.Apply(world);
        ResolvedValue GetValue(string key) => values[ScenarioKeys.IndexOf(key)];
        world = PositionFiles.AddDeviceList(world, GetValue(PositionFiles.DeviceKey).Value);
        world = PositionFiles.AddTraces(world, GetValue(Flag.Traces.Key).Value, settings.Delays);

        // The reported facts are stale if the scenario names another program now.
        var programFacts = program?.Command == world.Learning.Program ? program : null;

        // Copy keys to the records that need them, and convert the delays that are given in time units. The backbone's
        // Truncation says how to treat a negative random delay. It applies to radio and D2D delays as well.
        var unit = settings.TimeUnit;
        world = world with
        {
            TimeUnit = unit,
            Load = world.Load.TaskCells == 0 ? world.Load with { TaskCells = world.MecNodes } : world.Load,
            TotalDevices = GetValue(Shorthands.Devices).IsSet ? settings.TotalDevices : 0,
            MecCpuHz = settings.Schemes.TwoLayer.MecCpuHz,
            Learning = world.Learning with { ProgramFacts = programFacts },
            Gmuc = settings.Schemes.TwoLayer.Gmuc,
            Backbone = world.Backbone with { Delay = world.Backbone.DelayIn(unit) },
            Radio = world.Radio with { Access = world.Radio.AccessIn(unit, world.Backbone.Truncation) },
            D2d = world.D2d with { Propagation = world.D2d.PropagationIn(unit, world.Backbone.Truncation) },
            Faults = new([.. settings.Faults.Select(fault => fault.Spec)]),
        };
        world = FitValidators(world, settings);
        world = TargetedClasses.Resolve(DataFiles.AddTo(world, GetValue), GetValue);
        world = PositionFiles.AddMovingNodes(world, GetValue(PositionFiles.MovementKey).Value);
        world = SharedNames.Join(world, GetValue(Flag.Network.Key).Value);
        return settings with
        {
            World = settings.IsBaseline ? RemoveProtections(world, settings.Scheme) : world,
            Schemes = schemes with { CappedCommittee = settings.Compare.CappedCommittee },
        };
    }

    /// <summary>Keeps a number of validators from moving the attackers of a design that has none.</summary>
    private static WorldOptions FitValidators(WorldOptions world, ScenarioSettings settings)
    {
        var scheme = SchemeCatalog.Entries.FirstOrDefault(entry => entry.Name == settings.Scheme);
        if (scheme is null || !scheme.Reads(SharedKeys.Validators))
        {
            return world with { Gmuc = world.Gmuc with { Validators = null } };
        }

        var isUndivided = ChannelLayout.IsUndivided(world, settings.Schemes.FlChain.Mode);
        return world with { HasUndividedChain = scheme.Reads("flchain.transfer") && isUndivided };
    }

    /// <summary>Removes from a baseline what protects shared updates. Only DP-SGD also protects a model.</summary>
    private static WorldOptions RemoveProtections(WorldOptions world, string scheme)
    {
        var keepsNoise = scheme == PooledData.Entry.Name
            && world is { Privacy.Noise: PrivacyNoise.DpSgd, Learning.ProgramModel: null };
        var privacy = keepsNoise ? world.Privacy with { Group = 0, Probe = false } : new();
        return world with { Aggregation = new(), Privacy = privacy };
    }
}
