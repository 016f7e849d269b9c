namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>All kinds of caveats, the gravest first. A short answer shows the first two.</summary>
internal enum CaveatKind
{
    // The causes of a failure or of an exit code.
    Interrupted,
    FailedRuns,
    FailedDesign,
    ShortTimeout,
    Ledgers,

    // Results that are missing, or whose runs did not work.
    LeftOut,
    NoLearning,
    LedgerProblems,

    // Numbers that mislead, and a check or one device that decides the result.
    OverloadedChain,
    HonestRejected,
    NominalEpsilon,
    ValuesClipped,
    DoubtfulData,
    SlowDevice,
    UnequalChecks,
    PaperConditions,

    // Conditions that reverse the verdict, and then a chain that attackers took over.
    OtherWinner,
    Reversal,
    CapturedBlocks,
    FewSites,

    // A verdict that longer or further runs could change, and the limits of a guarantee.
    Unsettled,
    MissedTurn,
    Reputations,
    Unconfirmed,
    ChangedVerdict,
    TransferError,
    LittleHeadroom,
    FitQuality,
    BeyondEpsilon,

    // Runs that differ from what was configured.
    Overload,
    ProgramWarning,
    LeakedState,
    InactiveSetting,
    ReplacedValue,
    UnreportedMetric,
    Diverged,
    TraceEnds,

    // The conditions under which a design would not have failed.
    ChosenPlaces,
    RuinedMean,

    // Safety.
    Backdoor,
    LoneUpdate,
    CompromisedSite,
    Tolerance,
    Capture,
    Failures,
    ForgedReputations,

    // What failures cost beyond the given time.
    LeaderTimeout,
    Standby,
    CutOff,
    GroupsLost,

    // A cost beyond its limit.
    Overspending,

    // Unequal terms.
    UnequalTrust,
    LessWork,
    TooCostly,
    UncheckedUpdates,
    UnequalBaselines,
    UnequalClasses,
    TaskWindow,

    // Our own choices.
    ReferenceData,
    AssumedPort,

    // Conditions under which the answer differs.
    UnprotectedModel,
    Overhearing,
    TcpWindow,
    Assumption,
    RealLimit,
    HeavyLoad,

    // Questions that the runs leave open.
    NotTried,
    CloseCall,
    Inconclusive,
    OpenCandidate,
    CoverageGap,

    // The scope of the answer.
    ModelSafety,
    AcceptedRisk,
    AccuracyNotSimulated,
    ScopeOfLimits,
    UntouchedChains,
    IncentiveBaseline,
    IdleBudget,
    LateUpdates,
    CloseSites,
    UnnamedDrops,
    PaperFigure,
}
