using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>What commands do differently for a study that an earlier release stored or began.</summary>
/// <param name="Stored">The config.yaml from which the scenario derives; null if a person wrote its file.</param>
/// <param name="ResumedRevision">The revision whose runs <c>--resume</c> or <c>collect</c> must plan again.</param>
internal sealed record FormerBehaviour(StoredConfig? Stored, int ResumedRevision = ModelRevision.Current)
{
    public static FormerBehaviour None { get; } = new(Stored: null);

    public bool IsResumed => ResumedRevision < ModelRevision.Current;

    /// <summary>The file has no environment, and a key that it lacks has its <c>Before</c> value.</summary>
    public bool HasNoEnvironments => StoredRevision < 1;

    /// <summary>Only comments have the axes of a sweep, and the keys include defaults that an axis moves.</summary>
    public bool HasAxesInComments => StoredRevision < 3;

    public bool PlanSkipsEdgeAveraging => StoredRevision < 4;

    public bool CompareJudgesLargestSize => ResumedRevision < 4;

    /// <summary>No run repeats a design without the update check that compare adds.</summary>
    public bool CompareKeepsAddedCheck => ResumedRevision < 8;

    /// <summary>A comparison with a list of shards keeps the layout of its file.</summary>
    public bool ListedShardsKeepLayout => ResumedRevision < 8;

    /// <summary>A variant with its own sites is timed only with the scenario's devices per site.</summary>
    public bool CompareSkipsListedTotals => ResumedRevision < 8;

    public bool CompareSkipsCheating => ResumedRevision < 5;

    /// <summary>Pay for fresh work is not tried, and a user's reward runs under every incentive.</summary>
    public bool CompareHasFirstCheatingStudies => ResumedRevision < 6;

    /// <summary>Without training, compare drops the default malfunction. The file has that only as a comment.</summary>
    public bool CompareDropsMalfunction => OldestRevision < 5;

    public bool PlanSkipsAllVoting => StoredRevision < 5;

    public bool PlanTimesOneEpisode => ResumedRevision < 5;

    public bool PlanKeepsAttackingSitesOfFile => ResumedRevision < 5;

    public bool StressIgnoresReplications => ResumedRevision < 5;

    public bool StressRunsOnlyTrials => OldestRevision < 5;

    /// <summary>The rows that the answer does not use have all of <c>stress.replications</c>.</summary>
    public bool StressRepeatsAllRows => OldestRevision < 6;

    /// <summary>Another search made the runs, so the limits are those that its runs show.</summary>
    public bool StressAddsNoRuns => ResumedRevision < 6;

    public bool StressOmitsServer => ResumedRevision < 7;

    /// <summary>Only attacks of the suite are searched, each in its own placement and with fewer runs.</summary>
    public bool StressTriesFewerAttacks => ResumedRevision < 7;

    /// <summary>Each design is searched alone and at full size, with the attacks of 0.8.0, one at a time.</summary>
    public bool StressSharesNoRuns => ResumedRevision < 8;

    /// <summary>Of the user's attack keys, only the identities and the placement of devices stay.</summary>
    public bool StressKeepsFewerKeys => ResumedRevision < 10;

    /// <summary>The longer runs that attack a local chain do not train either.</summary>
    public bool StressNeverTrainsLedgers => ResumedRevision < 10;

    /// <summary>The given compromised sites also take part in the devices' attacks on local chains.</summary>
    public bool StressAddsSitesToLocalChains => ResumedRevision < 10;

    /// <summary>A line such as <c>backbone.file: none</c> removes the values that a file would replace.</summary>
    public bool EmptyValuesReplaceEnvironment => StoredRevision < 10;

    public bool StoredDefaultsCountAsChosen => StoredRevision < 10;

    public bool PlanSkipsEnvironmentModel => ResumedRevision < 10;

    public bool StressIgnoresLateAttacks => ResumedRevision < 10;

    /// <summary>A number of attackers becomes a share of the devices before those are rounded up.</summary>
    public bool PlanSharesUnroundedDevices => ResumedRevision < 6;

    /// <summary>Stored runs may lack balanced accuracy.</summary>
    public bool JudgesPlainAccuracy => OldestRevision < 6;

    public bool PlanSkipsSettling => ResumedRevision < 6;

    public bool PlanTriesFewLayouts => ResumedRevision < 6;

    /// <summary>No remedy raises a rate that a network file gives.</summary>
    public bool PlanKeepsRatesOfFile => ResumedRevision < 7;

    public bool TradeOffIgnoresReplications => ResumedRevision < 7;

    public IEnumerable<FormerValue> Values => FormerValue.All.Where(value => OldestRevision < value.Revision);

    public bool BaselinesKeepUsualLength => ResumedRevision < 7;

    public bool AsPublishedSendsMeans => ResumedRevision < 8;

    /// <summary>Two-layer keeps its means in the studies of the paper, and on an axis <c>as-published</c>.</summary>
    public bool StudiesSendMeans => OldestRevision < 8;

    /// <summary>The study of the stated delays has only <c>compare.delay-replications</c>.</summary>
    public bool JudgesPaperByFewRuns => OldestRevision < 8;

    /// <summary>A design with a server has the same sites as one with shards.</summary>
    public bool PlanRenumbersServer => ResumedRevision < 8;

    /// <summary>The numbers of shards that plan chose cannot be told from a list of the user.</summary>
    public bool PlanRecordsAxisAsChosen => OldestRevision < 8;

    /// <summary>A network file changes neither transfers nor routes, also if only an axis names it.</summary>
    public bool StoresAndForwards => OldestRevision < 8;

    /// <summary>A built-in design keeps its own voters in a variant.</summary>
    public bool VariantsIgnoreOverrides => ResumedRevision < 8;

    /// <summary>Fewer validators are no remedy.</summary>
    public bool PlanKeepsValidators => ResumedRevision < 8;

    /// <summary>The default of <c>consensus.patience</c> is a number. The first release lacks the key.</summary>
    public bool HasFixedPatience => ResumedRevision is > 0 and < 9;

    /// <summary>Only compromised sites raise the default of <c>consensus.views-max</c>.</summary>
    public bool ViewLimitIgnoresFaults => OldestRevision < 9;

    /// <summary>Runs start with the first leader, and are not extended for faulty leaders or a load.</summary>
    public bool PlanTimesOnlyStart => ResumedRevision < 9;

    /// <summary>A comparison with lists tries public-5g at most with its first values.</summary>
    public bool ListsSkipPublicNetwork => ResumedRevision < 9;

    /// <summary>A question from options does not choose <c>consensus.leader: auto</c>.</summary>
    public bool LeadersTakeTurns => ResumedRevision < 10;

    /// <summary>The rates of detection are numbers by default. The first release lacks the keys.</summary>
    public bool CatchesEveryAttack => ResumedRevision is > 0 and < 10;

    /// <summary>The first episodes with attackers count as a warm-up, to which no deadline applies.</summary>
    public bool PlanSkipsFirstAttacks => ResumedRevision < 10;

    /// <summary>FLchain as a remedy has no update check, even with attackers.</summary>
    public bool PlanDropsCheck => ResumedRevision < 10;

    /// <summary>Runs that only measure times never train.</summary>
    public bool TimesWithoutTraining => ResumedRevision < 10;

    /// <summary>A fixed number of independent draws decides whether a deadline holds with sites down.</summary>
    public bool PlanEstimatesOutages => ResumedRevision < 10;

    /// <summary>Assumptions and voters are changed with all sites up, and so is the bottleneck.</summary>
    public bool PlanAdvisesWithSitesUp => ResumedRevision < 10;

    /// <summary>A load adds only three numbers of shards, and the fewest sites are sought only in steps.</summary>
    public bool PlanSkipsShards => ResumedRevision < 10;

    /// <summary>More shards or sites are no remedy for a deadline that only the outages miss.</summary>
    public bool PlanKeepsLayout => ResumedRevision < 10;

    /// <summary>Poisoners in a comparison of incentives cast false votes, which give them away.</summary>
    public bool PaidPoisonersVoteFalsely => ResumedRevision < 10;

    /// <summary>With <c>--network</c>, the order of the sites' names places the server.</summary>
    public bool ServerIsAtFirstSite => OldestRevision < 10;

    public bool CompareSkipsAveragingControls => ResumedRevision < 10;

    /// <summary>Under a load, a small model replaces that of the environment, also for a deadline.</summary>
    public bool PlanShrinksModelUnderLoad => ResumedRevision < 10;

    /// <summary>Returns whether a scenario without <c>compare.answer</c> is about Fig. 5 alone.</summary>
    /// <remarks>No scenario file of release 0.8.0 has the published exchange, so those keep their answers.</remarks>
    public static bool LooksLikePaper(ResolvedScenario scenario) =>
        scenario.Settings.Schemes.TwoLayer.CrossChain == CrossChain.Published
        && scenario[TwoLayerOptions.CrossChainKey].IsFromFile
        && scenario.Settings.Compare is { TradeOff.IsEmpty: true, DelayReplications: 0 } compare
        && compare.Studies.Any(entry => entry.Sets("delays") && entry.Sets("sweep.axes"));

    private int StoredRevision => Stored?.Revision ?? ModelRevision.Current;

    private int OldestRevision => Math.Min(StoredRevision, ResumedRevision);
}
