using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The ways in which a planned run can end.</summary>
internal enum RunStatus
{
    Finished,

    /// <summary>The run threw an exception.</summary>
    Failed,

    /// <summary>The run was skipped, because its load exceeds a capacity. That is a result, not an error.</summary>
    Overloaded,

    /// <summary>The study was stopped before the run ended.</summary>
    Unfinished,
}

/// <summary>How a run ended. Journals and manifests store it as text, which only this type reads.</summary>
/// <param name="Cause">The error, or the capacity that was exceeded; empty for the other statuses.</param>
internal sealed partial record RunOutcome(RunStatus Status, string Cause = "")
{
    private const string OverloadPrefix = "overloaded: ";
    private const string UnfinishedReason = "it was not finished";
    private const string LeakedStateRemark = "The program kept state between its calls. ";

    public static RunOutcome Finished { get; } = new(RunStatus.Finished);

    public static RunOutcome Unfinished { get; } = new(RunStatus.Unfinished);

    /// <summary>The episode in which an attack made the model of a finished run diverge; null if none did.</summary>
    public int? DivergedInEpisode { get; init; }

    /// <summary>True if a user's program answered the run's first request differently at the end of the run.</summary>
    public bool HasLeakedState { get; init; }

    /// <summary>The stored reason why a run has no measurements; null for a finished run.</summary>
    public string? Reason => Status switch
    {
        RunStatus.Failed => Cause,
        RunStatus.Overloaded => OverloadPrefix + Cause,
        RunStatus.Unfinished => UnfinishedReason,
        _ => null,
    };

    /// <summary>The text with which the stored remark of the run begins; empty for an ordinary run.</summary>
    public string RemarkPrefix => (HasLeakedState ? LeakedStateRemark : "")
        + (DivergedInEpisode is { } episode ? $"The model diverged under attack in episode {episode}. " : "");

    /// <summary>Reads the stored reason and remark of a run.</summary>
    public static RunOutcome Parse(string? reason, string remark = "") => reason switch
    {
        null when remark.StartsWith(LeakedStateRemark, StringComparison.Ordinal) =>
            Parse(reason, remark[LeakedStateRemark.Length..]) with { HasLeakedState = true },
        null when Divergence().Match(remark) is { Success: true } found =>
            Finished with { DivergedInEpisode = int.Parse(found.Groups[1].Value, CultureInfo.InvariantCulture) },
        null => Finished,
        UnfinishedReason => Unfinished,
        _ when reason.StartsWith(OverloadPrefix, StringComparison.Ordinal) =>
            new RunOutcome(RunStatus.Overloaded, reason[OverloadPrefix.Length..]),
        _ => new RunOutcome(RunStatus.Failed, reason),
    };

    [GeneratedRegex(@"\AThe model diverged under attack in episode ([1-9][0-9]{0,8})\. ")]
    private static partial Regex Divergence();
}
