namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>
/// The queue in which the leader of a crowdsensing round verifies the edge servers' updates, one at a time. It closes
/// when every edge server has submitted or abstained, when enough have submitted, or at the deadline.
/// </summary>
/// <param name="verificationTime">The time to verify one submission, valid or not.</param>
/// <param name="awaited">The number of edge servers that are expected to respond.</param>
internal sealed class LeaderInbox(
    Simulator simulator, SubmissionValidator validator, SimDuration verificationTime, int awaited)
{
    /// <summary>The leader's processor, which verifies one submission at a time.</summary>
    private readonly FifoServer _verifier = new(
        simulator, name: new Cause("the leader verified updates", With: "the verifying of updates"));

    private int _submissions;

    /// <summary>The inbox closes once this many edge servers have submitted. Default: all awaited servers.</summary>
    public int RequiredSubmissions { get; init; } = awaited;

    /// <summary>A signal that the leader accepts no more submissions.</summary>
    public Completion Closed { get; } = new(simulator);

    /// <summary>Number of edge servers that have neither submitted nor abstained yet.</summary>
    public int Missing { get; private set; } = awaited;

    /// <summary>Total time spent on verification.</summary>
    public SimDuration VerificationTime => _verifier.BusyTime;

    /// <summary>Starts the deadline. Closes the inbox at once if every edge server has already responded.</summary>
    public void Open(SimDuration deadline)
    {
        simulator.After(deadline, () =>
        {
            simulator.Causes?.Ended(new Cause("the deadline for submissions passed"));
            Close();
        });
        CloseIfComplete();
    }

    /// <summary>Verifies an edge server's submission and counts that server as having responded.</summary>
    public async Task Receive(SignedUpdate submission)
    {
        await Verify(submission);
        _submissions++;
        CountResponse();
    }

    /// <summary>
    /// Verifies a submission without counting it as a response. Forged and replayed submissions of attackers enter
    /// here, because they come from no awaited edge server.
    /// </summary>
    public async Task Verify(SignedUpdate submission)
    {
        if (!Closed.IsCompleted)
        {
            await simulator.Until(_verifier.Enter(verificationTime));
        }

        validator.Take(submission);
    }

    /// <summary>Notes that an edge server has submitted, or has said that it has nothing to submit.</summary>
    public void CountResponse()
    {
        Missing--;
        CloseIfComplete();
    }

    private void CloseIfComplete()
    {
        if (Missing == 0 || _submissions >= RequiredSubmissions)
        {
            Close();
        }
    }

    private void Close()
    {
        if (!Closed.IsCompleted)
        {
            validator.Close();
            Closed.Complete();
        }
    }
}
