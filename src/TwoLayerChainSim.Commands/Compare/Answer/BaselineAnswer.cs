using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The words for a <see cref="BaselineDecision"/>.</summary>
internal sealed class BaselineAnswer(ComparisonResult results, PointResult point, BaselineDecision decision)
{
    /// <summary>The factor of replications that at least halves an interval.</summary>
    private const int ConfirmingFactor = 4;

    private readonly LearningScore _score = results.Score;

    /// <summary>Returns null unless the verdict's deployment has trained both together and alone.</summary>
    public static BaselineAnswer? Create(ComparisonResult results)
    {
        if (results is not { Trained: { } point, IsTrainedApart: false }
            || BaselineDecision.Create(point, results.Score) is not { } decision)
        {
            return null;
        }

        return new BaselineAnswer(results, point, decision);
    }

    public string Describe()
    {
        var metric = _score.Metric;
        var hasTwoTests = decision.HasWorked && decision.JudgeOwnRows() is not null;
        var outcome = Phrases.Capitalise((hasTwoTests ? "tested on all sites' data, " : "") + Name(decision.Judge()));
        var baselines = $"{Format(decision.Alone, metric)} if each site learns alone{DescribeSpared()}";
        var pooled = decision.Pooled is { } id ? $"Pooled data give {DescribePooled(id)}." : "";
        var result = decision.HasWorked
            ? $"{outcome}: {_score.WithArticle} of {Format(decision.Best, metric)} with "
                + $"{results.Legend.Label(decision.Best)}, against {baselines}."
            : $"{outcome}. The {_score.Name} is {baselines}.";
        var advice = decision.HasWorked ? SuggestReplications(decision.Judge(), decision.JudgeOwnRows()) : "";
        return string.Join(' ', new[] { result, DescribeOwnRows(), pooled }.Except([""])) + advice;
    }

    /// <summary>Returns the caveat that the sites' own rows favour learning alone, if all rows do not.</summary>
    public IEnumerable<StudyFinding> ListReversal()
    {
        var reverses = decision.JudgeOwnRows() is { } outcome && IsForAlone(outcome) && !IsForAlone(decision.Judge());
        return Caveat.From(CaveatKind.Reversal, reverses ? DescribeOwnRows() : string.Empty);
    }

    /// <summary>Says what the fastest blockchain costs beyond a central server; empty unless both worked.</summary>
    public string DescribeCosts()
    {
        var isChain = point.Rank(Metrics.Delay).Contenders.Where(design => point.Competes(design.Id, Metrics.Delay))
            .ToLookup(design => results.Blockchains.Contains(design.Id));
        if ((isChain[true].FirstOrDefault(), isChain[false].FirstOrDefault()) is not ({ } chain, { } server))
        {
            return string.Empty;
        }

        var (seconds, joules) = (chain.Mean - server.Mean, point.FindEnergy(chain.Id) - point.FindEnergy(server.Id));
        return seconds > 0 && joules > 0
            ? $"{results.Legend.Label(chain.Id)} needs {ReadableUnit.Format(seconds, "s", digits: 2)} and "
                + $"{ReadableUnit.Format(joules, "J", digits: 2)} more than {results.Legend.Label(server.Id)}."
            : string.Empty;
    }

    /// <summary>Builds the section with the scores of each site on its own rows.</summary>
    public ReportContent BuildSites()
    {
        if (decision.JudgeOwnRows() is not { } outcome)
        {
            return ReportContent.Empty;
        }

        var sites = decision.Sites;
        var designs = point.Baselines.Prepend(decision.Best)
            .Select(id => new Column<int>(results.Legend.Label(id), site => Format(id, decision.GetOwnScore(site))));
        Column<int>[] counts =
        [
            new("Test rows", site => sites[site].Test.Count),
            new("Of its rarest class", site => CountRarest(sites[site].Test)),
        ];
        var table = ResultTable.Of(
            "sites", $"{_score.Heading} on each site's own test rows",
            [new("Site", site => sites[site].Name), .. designs, .. counts], Enumerable.Range(0, sites.Length));
        var verdict = DescribeOwnRows() + SuggestReplications(outcome);
        return new ReportContent([], new StudyAnswer(verdict, table)).AsSection("Which sites gain from federating?");
    }

    private static string Name(FederationOutcome outcome) => outcome switch
    {
        FederationOutcome.NoDesignWorked => "no federated design worked",
        FederationOutcome.TooFewTestRows => "there are too few test rows to tell",
        FederationOutcome.FederatingWins => "federating is better",
        FederationOutcome.AloneWins => "learning alone is better",
        FederationOutcome.NoGain => "federating gains nothing",
        FederationOutcome.FederatingLeads => "federating may be better",
        _ => "learning alone may be better",
    };

    private static bool IsForAlone(FederationOutcome outcome) =>
        outcome is FederationOutcome.AloneWins or FederationOutcome.AloneLeads;

    private static int CountRarest(LabelledImages rows) =>
        DataProfile.CountClasses(rows.Labels, rows.ClassCount).Where(count => count > 0).DefaultIfEmpty().Min();

    /// <summary>Names the burdens of the federation that the sites alone do not have.</summary>
    private string DescribeSpared()
    {
        var hasAttackers = decision.Federated.Attacks.MaliciousFraction > 0;
        var hasNoise = decision.Federated.Privacy.Noise != PrivacyNoise.None;
        return (hasAttackers, hasNoise) switch
        {
            (true, true) => " without attackers or noise",
            (true, false) => " without attackers",
            (false, true) => " without noise",
            _ => "",
        };
    }

    private string DescribePooled(string pooled)
    {
        var text = Format(pooled, _score.Metric);
        if (decision.Federated.Privacy.Noise != PrivacyNoise.None)
        {
            var hasNoise = point.GetSettings(pooled).World.Privacy.Noise != PrivacyNoise.None;
            text += hasNoise ? " with noise" : " without noise";
        }

        var peak = decision.FindPeakOfPooled(results.Find(StudyKind.Accuracy)!.Curves);
        return peak is null ? text : $"{text} ({peak:0.000} earlier in its run)";
    }

    private string SuggestReplications(params FederationOutcome?[] outcomes) =>
        outcomes.Any(outcome => outcome is FederationOutcome.FederatingLeads or FederationOutcome.AloneLeads)
            ? $" To be sure, use --replications {ConfirmingFactor * point.Rank(_score.Metric).Replications}."
            : string.Empty;

    private string DescribeOwnRows()
    {
        if (decision.JudgeOwnRows() is not { } outcome)
        {
            return string.Empty;
        }

        var mean = decision.GetOwnScore();
        var text = $"If each site is tested only on its own data, {Name(outcome)} "
            + $"({Format(decision.Best, mean)} federated, {Format(decision.Alone, mean)} alone)";
        string[] losers = [.. decision.ListLosers().Select(site => site.Name)];
        return losers.Length == 0 ? $"{text}." : $"{text}; alone is better for {TableText.Quote(losers, limit: 3)}.";
    }

    private string Format(string design, Metric metric) => $"{point.FindMean(design, metric):0.000}";
}
