using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using static System.FormattableString;
using static TwoLayerChainSim.Commands.Plan.Answer.CandidateCaveats;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The findings of a search for targets: on the best, the refused and the open candidates.</summary>
internal sealed class SearchFindings(PlanStudy study, PlanResult result)
{
    /// <summary>The most assumptions, and open candidates, that get a sentence. The tables list all.</summary>
    public const int MaxSentences = 3;

    private readonly PlanState _state = result.State;
    private readonly PlanFindings _common = new(study, result);

    /// <summary>True if the verdict calls the best candidate a likely answer.</summary>
    public bool HasLikelyAnswer { get; init; }

    /// <summary>Lists all findings of a question that adds none of its own.</summary>
    public IEnumerable<StudyFinding> List() =>
        [.. ListResults(), .. ListMissingConfirmation(), .. ListOthers(), new PlanSetup(study, result).Describe()];

    /// <summary>Lists the results and the safety of the best candidate.</summary>
    public IEnumerable<StudyFinding> ListResults()
    {
        List<StudyFinding> findings = [];
        if (_state.Best is { } best)
        {
            var outage = NameOutage(study) is { } words ? $", with {words}" : string.Empty;
            findings.Add(new("best-candidate", Importance.Detail, $"{DescribeResults(best)}{outage}."));
            findings.AddRange(Caveat.From(CaveatKind.LedgerProblems, DescribeLedgerProblems(best)));
        }

        return [.. findings, .. _common.ListSafety()];
    }

    /// <summary>Says what a quick or likely answer lacks, and how to get it.</summary>
    public IEnumerable<StudyFinding> ListMissingConfirmation() =>
        Caveat.From(CaveatKind.Unconfirmed, DescribeMissingConfirmation());

    /// <summary>Lists the findings on the candidates other than the best.</summary>
    public IEnumerable<StudyFinding> ListOthers()
    {
        List<StudyFinding> findings = [];
        var doubtful = ListDoubtful();
        if (doubtful.Length > 0)
        {
            findings.Add(
                new Caveat(CaveatKind.Inconclusive, $"Inconclusive: {Names(doubtful)} may meet the targets."));
        }

        // After an interruption, open candidates are expected, so only those with a failed run get a sentence.
        var explained = _state.Open
            .Where(candidate => candidate.HasFailed || (!_state.IsInterrupted && doubtful.Contains(candidate)))
            .Take(MaxSentences)
            .Select(candidate => DescribeOpen(candidate, Names(candidate), study));
        findings.AddRange(StudyFinding.From("refused-candidate", Importance.Detail, DescribeRefused()));
        findings.AddRange(Caveat.From(CaveatKind.OpenCandidate, explained));
        var close = _state.CloseCalls.Take(MaxSentences).Select(row => DescribeOpen(row, Names(row), study));
        findings.AddRange(StudyFinding.From("refused-candidate", Importance.Detail, close));
        return [.. findings, .. _common.ListKnown()];
    }

    /// <summary>Describes the refused candidate that is nearest to the answer, or else to the targets.</summary>
    private IEnumerable<string> DescribeRefused()
    {
        if (result.FindNearestRefused() is not { } refused)
        {
            yield break;
        }

        var results = $"{DescribeResults(refused)}. {DescribeBusiest(refused)}";
        yield return $"Refused: {Names(refused)} ({DescribeReason(refused)}). {results}".TrimEnd();

        var (stage, seconds) = refused.LongestStage;
        if (refused.Reason == PlanReason.Impossible && seconds > 0)
        {
            var fastest = refused.AloneSeconds is { } alone
                ? $"an episode that waits for no chain takes {Number(alone)} s"
                : $"the fastest episode takes {Number(refused.Samples.SelectMany(run => run.Delays).Min())} s";
            yield return $"Even {fastest}; "
                + $"its longest stage is '{stage.Label.ToLowerInvariant()}' ({Number(seconds)} s on average).";
        }
    }

    private static string DescribeBusiest(PlanCandidate candidate) => candidate.Busiest is { } busy
        ? $"Busiest: {Stations(busy.Kind)} ({EstimateText.Percent(busy.Share)} busy)."
        : string.Empty;

    /// <summary>Lists the open candidates that cast doubt on the verdict.</summary>
    private PlanCandidate[] ListDoubtful()
    {
        // A quick plan leaves all candidates open.
        if (study.IsQuick)
        {
            return [];
        }

        // Only a cheaper candidate can replace a likely answer. The verdict itself mentions the close calls.
        var best = _state.Best;
        var open = HasLikelyAnswer ? _state.Open.TakeWhile(candidate => candidate != best) : _state.Open;
        return [.. open.Except(_state.CloseCalls)];
    }

    private string DescribeResults(PlanCandidate candidate) =>
        Phrases.Capitalise(string.Join("; ", study.Targets.Select(target => Achieved(target, candidate))));

    private string DescribeMissingConfirmation()
    {
        var advice = NameWayToConfirm(study, _state);
        if (study.IsQuick)
        {
            return $"A few runs can miss rare slow episodes. To confirm the answer, {advice}.";
        }

        if (!HasLikelyAnswer)
        {
            return string.Empty;
        }

        var runs = _state.Best!.Samples.Count;
        return Invariant($"Its {runs:N0} runs are too few for 95 % confidence; to confirm it, {advice}.");
    }
}
