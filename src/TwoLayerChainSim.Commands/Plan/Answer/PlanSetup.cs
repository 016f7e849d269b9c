using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Running.Faults;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The words on the conditions of a plan's advice: its design, its accepted risk and its runs.</summary>
internal sealed class PlanSetup(PlanStudy study, PlanResult result)
{
    private static readonly string MarginNote = $"The confidence rests on {DeadlineMargin.Runs} runs below half the "
        + "deadline, and assumes log-normal delays.";

    private readonly PlanState _state = result.State;

    private ResolvedScenario Scenario => field ??= study.ScenarioOf(result.Chosen ?? _state.Candidates[0]);

    /// <summary>Lists what is known before any run: the left-out candidates, and the study's remarks.</summary>
    public IEnumerable<string> ListKnown()
    {
        // The table of shards has the risky ones, and the answer explains every number of a list.
        var leftOut = _state.Candidates
            .Where(candidate => candidate.Verdict == PlanVerdict.LeftOut && !study.HasShardList)
            .Where(_ => !study.SeeksSites && !study.SeeksBackhaul)
            .Where(candidate => study.Survey != SurveyKind.Shards || candidate.Reason != PlanReason.TooRisky)
            .Where(candidate => !(study.HasTotalLoad && candidate.IsOverloaded))
            .GroupBy(PlanWords.DescribeReason)
            .Select(same => $"Left out without a run: {PlanWords.Names([.. same])} ({same.Key}).");
        return [.. leftOut, .. study.Remarks];
    }

    /// <summary>Lists the sentences that precede the runs.</summary>
    public IEnumerable<string> Announce()
    {
        if (!study.IsOperatorQuestion)
        {
            return ListKnown();
        }

        ImmutableArray<ObservedPoint> points = [.. study.Points.Select(run => new ObservedPoint("", run, Counts: []))];
        if (!study.SeeksCapacity)
        {
            return [.. ListKnown(), SetupText.Describe(points, "To simulate").Brief];
        }

        var start = SetupText.Describe(points, "The search for the most devices starts with").Brief;
        return [.. ListKnown(), start, "The more devices fit, the longer it takes."];
    }

    /// <summary>Describes the first candidate, for an answer that needed no stored run.</summary>
    public StudyFinding DescribeDeployment() =>
        SetupText.Describe([new ObservedPoint("", study.GetPoint(_state.Candidates[0]), Counts: [])], "Deployment");

    public StudyFinding Describe()
    {
        List<string> full = [];
        List<string> brief = [];
        if (study.IsOperatorQuestion && !PlanStudy.IsVaried(Scenario, DesignNames.Key))
        {
            var design = new PlanDesign(Scenario).Name;
            full.Add($"Design: {design}{DescribeProtocol()}.");
            brief.Add($"Design: {design}.");
        }

        if (study.AcceptedRisk is { } accepted)
        {
            var compromised = Scenario.Settings.Plan.ByzantineMecNodes;
            if (compromised > 0 && Scenario.Settings.World.Attacks.MaliciousMecNodes == 0)
            {
                brief.Add($"Risks are for {Phrases.Count([compromised], "compromised site")}.");
            }

            Add($"Accepted risk: {PlanWords.FormatLimit(accepted)}.", isInBrief: _state.HasRiskyCandidate);
        }

        if (_state.Best?.Trial?.RestsOnMargin == true || result is CapacityResult { Capacity.RestsOnMargin: true })
        {
            full.Add(MarginNote);
        }

        if (LongOperation.IsLengthened(Scenario) && _state.Runs > 0)
        {
            var episodes = Scenario.Settings.Episodes;
            var reason =
                LongOperation.CoversRotations(Scenario) ? "faulty voters lead in turn" : "faults begin only once";
            var timed = LongOperation.CountTimed(episodes);
            full.Add($"Timed: the last {timed} of {episodes} episodes, since {reason}.");
        }

        if (EndingFaults.AreTested(Scenario, study.Targets) && _state.Runs > 0)
        {
            Add("Of the periods with different faults, the worst counts, however short it is.", isInBrief: true);
        }

        var hasFailures = Scenario.Settings is { Plan.Outages: > 0, World.Transactions.Total: 0 }
            || LastingFaults.ListEndingOfSites(Scenario).Any();
        if (hasFailures && !Scenario.RotatesLeaders
            && Scenario.Uses(ChainOptions.LeaderKey) && Scenario.Settings.World.Chain.Leader != LeaderOrder.First)
        {
            var world = Scenario.Settings.World;
            var timeout = world.TimeUnit.Scale(world.Chain.ViewTimeoutUnits).TotalSeconds;
            Add(
                $"Replacing a leader that fails takes at least {PlanWords.Number(timeout)} s more, once.",
                isInBrief: true);
        }

        var doubts = _state.Candidates.SelectMany(row => row.Samples).ToLookup(run => run.Doubt);
        if (doubts.Contains(ExclusionDoubt.Trained))
        {
            full.Add("Runs trained where the attackers' exclusion matters.");
        }

        if (doubts.Contains(ExclusionDoubt.Open) || doubts.Contains(ExclusionDoubt.BothMiss))
        {
            const string Note = "Where the attackers' exclusion matters, the worse case counts; "
                + "--set learning.mode=real tests the real check.";
            Add(Note, isInBrief: doubts.Contains(ExclusionDoubt.Open));
        }

        Add(DescribeRuns(), isInBrief: _state.IsOutOfRuns || _state.IsInterrupted);
        return new("run-count", Importance.Setup, string.Join(' ', full)) { Brief = string.Join(' ', brief) };

        void Add(string sentence, bool isInBrief)
        {
            full.Add(sentence);
            if (isInBrief)
            {
                brief.Add(sentence);
            }
        }
    }

    private string DescribeRuns()
    {
        var runs = _state.Runs == 1 ? "1 run" : $"{_state.Runs:N0} runs";
        if (_state.IsOutOfRuns)
        {
            return $"{runs} so far, the limit of plan.runs.";
        }

        return _state.IsInterrupted ? $"{runs} so far." : $"{runs}.";
    }

    private string DescribeProtocol() => Scenario.ConsensusKey is { } key && !PlanStudy.IsVaried(Scenario, key)
        ? $" with {Scenario[key].Value.Text} among the sites"
        : string.Empty;
}
