using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Compare.Assumptions;

/// <summary>The search for the alternatives that change which design wins.</summary>
/// <remarks>
/// Each alternative value of a setting is first screened in one replication, with the baseline's random numbers. An
/// alternative that might change the conclusion is then confirmed with more replications.
/// </remarks>
internal sealed class AssumptionSearch
{
    /// <summary>The lead that a winner must keep in the screening to be safe without confirmation.</summary>
    private const double MinSafeLead = 5;

    /// <summary>A lead or a change within this many standard deviations of the baseline counts as noise.</summary>
    private const double NoiseDeviations = 2;

    /// <summary>An alternative that changes the winner's lead by at most this share needs no confirmation.</summary>
    private const double NegligibleShare = 0.1;

    /// <summary>
    /// A confirmation leaves out a design if the winner's closest rival leads it by at least this much.
    /// </summary>
    private const double HopelessLead = 25;

    /// <summary>The second design's lead over one that takes five times as long.</summary>
    private const double FarBehindLead = 80;

    /// <summary>The replications after which a confirmation stops early if the winner is clearly ahead.</summary>
    private const int EarlyReplications = 3;

    private readonly RankingQuestion _question;
    private readonly MeasureProbes _measure;
    private readonly Ranking _baseline;

    /// <summary>The design with the best mean in the baseline. It need not be a clear winner.</summary>
    private readonly string _best;

    private AssumptionSearch(RankingQuestion question, MeasureProbes measure, Ranking baseline)
    {
        _question = question;
        _measure = measure;
        _baseline = baseline;
        _best = baseline.Designs[0].Id;
    }

    /// <summary>Measures the baseline and tries the alternatives. Their results do not depend on each other.</summary>
    public static AssumptionReview Run(
        RankingQuestion question, IReadOnlyList<Alternative> alternatives, MeasureProbes measure)
    {
        var baseline = measure([new Probe(Alternative: null, question.Designs.Values, question.Replications)])[0];
        var results = baseline.Ranking is { } ranking
            ? new AssumptionSearch(question, measure, ranking).TryAll(alternatives)
            : [];
        return new AssumptionReview(question, baseline, results);
    }

    private ImmutableArray<AlternativeResult> TryAll(IReadOnlyList<Alternative> alternatives)
    {
        Probe[] screening = [.. alternatives.Select(one => new Probe(one, ChooseScreened(one), Replications: 1))];
        var results = alternatives.Zip(_measure(screening), Evaluate).ToArray();

        // Confirm the doubtful results. A few replications usually show that the winner stays; only the other
        // alternatives get all replications.
        var doubtful = Enumerable.Range(0, results.Length).Where(index => NeedsConfirmation(results[index])).ToList();
        if (_baseline.Winner is not null && EarlyReplications < _question.Replications)
        {
            Confirm(EarlyReplications);

            doubtful.RemoveAll(index => results[index].Ranking is not { } ranking || ranking.Winner == _best);
        }

        Confirm(_question.Replications);

        var baselineLead = _baseline.ComputeLead(_best);
        double MeasureEffect(AlternativeResult result) => Math.Abs((result.Lead ?? baselineLead) - baselineLead);
        return [.. results.OrderBy(result => result.Outcome).ThenByDescending(MeasureEffect)];

        void Confirm(int replications)
        {
            var confirmed = _measure([.. doubtful.Select(index => CreateConfirmation(results[index], replications))]);
            foreach (var (index, result) in doubtful.Zip(confirmed))
            {
                results[index] = Evaluate(alternatives[index], result);
            }
        }
    }

    /// <summary>Chooses the designs to screen. One that is far behind gets only the alternatives of its own.</summary>
    private ImmutableArray<string> ChooseScreened(Alternative alternative)
    {
        var second = _baseline.Designs[1].Id;
        var close = _question.Designs.Values.RemoveAll(id => _baseline.ComputeLead(second, id) >= FarBehindLead);
        var leavesOut = _question.IsDelay && close.Length < _question.Designs.Values.Length
            && _question.ListChangedDesigns(alternative.Assumption).Intersect(close).Any();
        return leavesOut ? close : _question.Designs.Values;
    }

    private AlternativeResult Evaluate(Alternative alternative, ProbeResult result)
    {
        if (result.Ranking is not { } ranking)
        {
            var failure = result.IsInvalid ? AlternativeOutcome.Invalid : AlternativeOutcome.Failed;
            return new AlternativeResult(alternative, failure, Ranking: null) { Problem = result.Problem };
        }

        var rival = ChooseRival(ranking);

        // One replication gives a noisy lead, but a good estimate of the change, because it shares the baseline's
        // random numbers. So add that change to the baseline's lead, which rests on all replications.
        var lead = ranking.Replications == 1
            ? _baseline.ComputeLead(_best, rival) + ComputeChange(ranking, rival)
            : ranking.ComputeLead(_best, rival);
        // A result with fewer replications counts as unchanged; if it is doubtful, a confirmation replaces it.
        var isConfirmed = ranking.Replications == _question.Replications;
        var outcome = isConfirmed ? Classify(ranking, rival) : AlternativeOutcome.Holds;
        return new AlternativeResult(alternative, outcome, ranking)
        {
            Rival = rival,
            Updates = result.Updates,
            Lead = Math.Clamp(lead, -100, 100),
        };
    }

    /// <summary>Computes how much an alternative changes the leader's lead in the same replications.</summary>
    private double ComputeChange(Ranking ranking, string rival) =>
        ranking.ComputeLead(_best, rival) - _baseline.Take(ranking.Replications).ComputeLead(_best, rival);

    /// <summary>Chooses the design whose distance from the leader decides whether the conclusion changes.</summary>
    private string ChooseRival(Ranking ranking)
    {
        var bestOther = ranking.FindBestOther(_best).Id;
        if (_baseline.Winner is not null)
        {
            return bestOther;
        }

        // Without a winner, the conclusion is a tie. It ends if a design pulls ahead of the leader or a tied one falls
        // behind, so take the candidate that is furthest from the leader in either direction.
        return ranking.Designs.Select(design => design.Id)
            .Where(id => id != _best)
            .Where(id => IsTiedInBaseline(id) || id == bestOther)
            .MaxBy(id => Math.Abs(ranking.ComputeLead(_best, id)))!;
    }

    private bool IsTiedInBaseline(string design) => !_baseline.IsBetter(_best, design);

    private AlternativeOutcome Classify(Ranking ranking, string rival)
    {
        var endsTie = IsTiedInBaseline(rival) && ranking.IsBetter(_best, rival);
        if (endsTie || ranking.IsBetter(rival, _best))
        {
            return AlternativeOutcome.Reverses;
        }

        return ranking.Winner == _best || _baseline.Winner is null
            ? AlternativeOutcome.Holds
            : AlternativeOutcome.Ties;
    }

    /// <summary>Returns whether the one replication of the screening leaves the conclusion in doubt.</summary>
    private bool NeedsConfirmation(AlternativeResult screened)
    {
        if (screened is not { Lead: { } estimatedLead, Ranking: { } ranking, Rival: { } rival })
        {
            return false;
        }

        var change = Math.Abs(ComputeChange(ranking, rival));
        var noise = NoiseDeviations * (_baseline.EstimateLead(_best, rival).StandardDeviation ?? 0);
        if (_baseline.Winner is null)
        {
            return change > Math.Max(Ranking.DefaultMargin, noise);
        }

        var leadInScreening = ranking.ComputeLead(_best, rival);
        var smallerLead = Math.Min(estimatedLead, leadInScreening);
        var isFarAhead = smallerLead > Math.Max(MinSafeLead, noise);
        return !isFarAhead && change > NegligibleShare * _baseline.ComputeLead(_best, rival);
    }

    /// <summary>
    /// Requests more replications of the leader and its rival. If the baseline has a winner, the designs close behind
    /// the rival are included.
    /// </summary>
    private Probe CreateConfirmation(AlternativeResult earlier, int replications)
    {
        bool IsContender(string design) => design == _best || design == earlier.Rival
            || (_baseline.Winner is not null && earlier.Ranking!.ComputeLead(earlier.Rival!, design) < HopelessLead);
        var measured = earlier.Ranking!.Designs.Select(design => design.Id);
        var contenders = _question.Designs.Values.Intersect(measured).Where(IsContender);
        return new Probe(earlier.Alternative, [.. contenders], replications);
    }
}
