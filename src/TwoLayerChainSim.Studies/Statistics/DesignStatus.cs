namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>What became of a design at one point of a study, from best to worst.</summary>
internal enum DesignStatus
{
    /// <summary>Attackers never reach it, so it cannot be ranked by the attacks that it withstands.</summary>
    Unattacked = -2,

    /// <summary>It is an alternative to federating, which is shown beside the designs but never ranked.</summary>
    Baseline = -1,

    Worked,

    /// <summary>It worked without over a tenth of the honest devices, so a lead in a cost does not count.</summary>
    ExcludesHonest,

    /// <summary>It worked, but its devices do not train, so its costs are those of less work.</summary>
    Untrained,

    /// <summary>The final model obeys the attackers' trigger, however accurate it is otherwise.</summary>
    Backdoored,

    /// <summary>Most episodes used no update.</summary>
    Idle,

    /// <summary>The final model is no better than guessing.</summary>
    LearnedNothing,

    /// <summary>Attackers chose a global block or most local ones, or a ledger diverged.</summary>
    Captured,

    /// <summary>The chain decided no more blocks, or the server was down in the end.</summary>
    Stopped,
}

internal static class DesignStatusWords
{
    public static bool HasFailed(this DesignStatus status) => status > DesignStatus.Untrained;

    /// <summary>Returns whether a design's devices trained, and it did not fail.</summary>
    public static bool HasTrained(this DesignStatus status) =>
        status is DesignStatus.Worked or DesignStatus.ExcludesHonest;

    /// <summary>Returns false if a design stopped or idled, so that its time is not that of an episode.</summary>
    public static bool HasEpisodes(this DesignStatus status) =>
        status is not (DesignStatus.Stopped or DesignStatus.Idle);

    public static bool IsEligible(this DesignStatus status) => !status.HasFailed() && status != DesignStatus.Unattacked;

    /// <summary>Returns the words for a table or a figure.</summary>
    public static string ToWords(this DesignStatus status) => status switch
    {
        DesignStatus.Unattacked => "not attacked",
        DesignStatus.ExcludesHonest => "excludes honest devices",
        DesignStatus.Untrained => "devices do not train",
        DesignStatus.Idle => "no updates",
        DesignStatus.LearnedNothing => "learned nothing",
        _ => status.ToString().ToLowerInvariant(),
    };
}
