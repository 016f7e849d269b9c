using TwoLayerChainSim.Commands.Plan.Answer;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public class PlanCandidateTests
{
    /// <summary>
    /// Two episodes a second are done and three are asked: more than a station can do that is busy for 0.95 of the
    /// time.
    /// </summary>
    [Theory]
    [InlineData(0.95, 0.5, 10, "overloaded")]
    [InlineData(0.95, 0, 10, "overloaded")]
    [InlineData(0.6, 0, 10, "impossible")]
    [InlineData(0.6, 0.5, 10, "too-slow")]
    public void A_rejected_candidate_gets_the_most_fundamental_reason(
        double busy, double score, double limit, string reason) =>
            Assert.Equal(reason, PlanWords.DescribeReason(Refused(busy, score, limit)));

    /// <summary>
    /// An episode takes 9 s, of which it waits 2 s for chains: with 6 s asked no further chain helps, however busy they
    /// are.
    /// </summary>
    [Theory]
    [InlineData(6, "impossible")]
    [InlineData(7.5, "overloaded")]
    public void A_candidate_is_impossible_if_an_episode_without_waiting_is_too_slow(double limit, string reason) =>
        Assert.Equal(reason, PlanWords.DescribeReason(Refused(busy: 1, score: 0, limit)));

    /// <summary>
    /// A station with room is not the cause, though the target asks for more episodes than were done.
    /// </summary>
    [Fact]
    public void An_unsaturated_station_is_not_overloaded() =>
        Assert.Equal(PlanReason.TooSlow, Refused(busy: 0.8, score: 0.5, limit: 10).Reason);

    private static PlanCandidate Refused(double busy, double score, double limit)
    {
        var trial = new Trial([new(0.95, 0)], 0.05);
        trial.Add([score]);
        var candidate = new PlanCandidate(new("plan", "two-layer", [], 0, 1), Price: 1, Asked: 3)
        {
            Verdict = PlanVerdict.Open,
            LimitSeconds = limit,
            Samples = [new([9], 2, double.NaN) { Busy = [0, 0, 0, 0, busy], WaitSeconds = 2 }],
            Trial = trial,
        };
        var refused = candidate.Reject(PlanReason.TooSlow);
        Assert.Equal(PlanVerdict.Refused, refused.Verdict);
        return refused;
    }
}
