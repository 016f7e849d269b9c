using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>The result of the leader's check of a submitted update.</summary>
internal enum SubmissionVerdict
{
    /// <summary>The update is valid and is aggregated.</summary>
    Valid,

    /// <summary>The sender is not registered, or the signature is not the sender's.</summary>
    BadSignature,

    /// <summary>The update was signed for another task or round.</summary>
    Replayed,

    /// <summary>The sender has already submitted a valid update in this round.</summary>
    Duplicate,

    /// <summary>The update arrived after the leader stopped accepting submissions.</summary>
    Late,
}

/// <summary>
/// The leader's check of the updates that edge servers submit in one crowdsensing round (Hu et al. 2021, Algorithm 2).
/// It keeps the valid submissions and counts the verdicts.
/// </summary>
/// <param name="registered">The node numbers of the task's edge servers. No other node may submit an update.</param>
internal sealed class SubmissionValidator(KeyRing keys, int task, int round, ImmutableArray<int> registered)
{
    private static readonly int VerdictCount = Enum.GetValues<SubmissionVerdict>().Length;

    private readonly SortedDictionary<int, SignedUpdate> _valid = [];
    private readonly int[] _counts = new int[VerdictCount];
    private bool _isClosed;

    /// <summary>The valid submissions in the order of their senders.</summary>
    public ImmutableArray<SignedUpdate> Valid => [.. _valid.Values];

    /// <summary>Returns the number of submissions that received the given verdict.</summary>
    public int Count(SubmissionVerdict verdict) => _counts[(int)verdict];

    /// <summary>Validates a submission and keeps it if it is valid.</summary>
    public SubmissionVerdict Take(SignedUpdate submission)
    {
        var verdict = Validate(submission);
        _counts[(int)verdict]++;
        if (verdict == SubmissionVerdict.Valid)
        {
            _valid.Add(submission.Sender, submission);
        }

        return verdict;
    }

    /// <summary>Ends the round; later submissions get the verdict <see cref="SubmissionVerdict.Late"/>.</summary>
    public void Close() => _isClosed = true;

    private SubmissionVerdict Validate(SignedUpdate submission)
    {
        if (_isClosed)
        {
            return SubmissionVerdict.Late;
        }

        if (!registered.Contains(submission.Sender) || !submission.Verifies(keys))
        {
            return SubmissionVerdict.BadSignature;
        }

        if (submission.Task != task || submission.Round != round)
        {
            return SubmissionVerdict.Replayed;
        }

        return _valid.ContainsKey(submission.Sender) ? SubmissionVerdict.Duplicate : SubmissionVerdict.Valid;
    }
}
