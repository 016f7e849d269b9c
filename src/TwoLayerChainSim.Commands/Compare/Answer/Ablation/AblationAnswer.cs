using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Answer.Tables;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer.Ablation;

/// <summary>The verdict and the table of <c>compare --ablation</c>.</summary>
/// <param name="decisions">One for each metric, that of the headline first.</param>
internal sealed class AblationAnswer(AblationStudy study, AblationDecision[] decisions)
{
    /// <summary>The distance from 100 % at which the keys' shares no longer read as parts of a whole.</summary>
    private const double MaxShareGap = 0.15;

    private AblationDecision First => decisions[0];

    /// <param name="targets">The sentences on the time to an accuracy that the user chose.</param>
    public StudyAnswer Build(string[] targets)
    {
        var text = new AblationText(study, First);
        string[] further =
        [
            .. decisions.Skip(1).Select(decision => new AblationText(study, decision))
                .SelectMany(other => new[] { other.DescribeGain(), other.DescribeRival() }),
        ];

        // The short answer must say how the rival stands, and what the gain costs in another metric.
        var verdict = $"{text.DescribeGain()} {text.DescribeRival()}".TrimEnd();
        var changes = decisions.Skip(1).Where(decision => decision.Gain is Standing.Better or Standing.Worse)
            .Select(decision => new AblationText(study, decision).DescribeGain());
        var displaced = StudyAnswer.FitsHeadline(verdict) ? string.Empty : text.DescribeRival();

        // That the variant fails without a key is a result, which must not displace the verdict.
        var hasWorked = !First.Find(study.Subject)!.Status.HasFailed();
        string[] remarks = [.. targets, .. ListNotes()];
        string[] notes = [displaced, .. hasWorked ? ListFailures() : [], .. changes, .. remarks];
        var brief = BuildTable("brief", title: string.Empty, CreateBriefColumns);
        var asked = AskedMetrics.List(study.Scenario).Except(decisions.Select(decision => decision.Metric));
        var title = $"Ablation of {study.Subject.Name} with {First.Point.DescribeSize()}";
        return new StudyAnswer(verdict, BuildTable("answer", title, CreateColumns))
        {
            BriefTable = brief with { Note = string.Join(' ', notes.Where(note => note.Length > 0)) },
            NamesFailures = hasWorked,
            Explanation = [.. further.Concat(remarks).Where(sentence => sentence.Length > 0).Distinct()],
            Findings =
            [
                .. Caveat.From(CaveatKind.UnreportedMetric, asked.Select(MetricNeeds.DescribeMissing)),
                .. Caveat.From(CaveatKind.LeftOut, study.Keys.Where(key => key.Without is null).Select(
                    key => $"{study.Subject.Name} did not run without {key.Name}, because its other keys need it.")),
                new StudyFinding(
                    "ablation", Importance.Setup,
                    $"The gain is that of {study.Subject.Name} over {study.Base.Name}. Gain lost: the part of it that "
                        + $"goes with one key. Difference: a design minus {study.Subject.Name}, within replications."),
            ],
        };
    }

    private IEnumerable<string> ListFailures() =>
        from design in study.Designs
        where First.Find(design)?.Status.HasFailed() == true
        group design.Name by First.Find(design)!.Status into same
        select $"{Phrases.Capitalise(same.Key.ToWords())}: {Phrases.Join(same)}.";

    private IEnumerable<string> ListNotes()
    {
        if (study.Rivals.Length == 0)
        {
            yield return "To see whether a rival catches up, add it as a variant, or with --designs.";
        }

        if (study.SeparatesModels)
        {
            yield return $"The shards of {study.Subject.Name} train separate models; shards=N keeps one model.";
        }

        if (study.SeparatesModels && study.HasUndividedSubject)
        {
            yield return $"The channels of {study.Subject.Name} span all sites; gmuc.chains=area confines them to its "
                + "shards, like the chains of a rival.";
        }

        foreach (var key in study.Keys.Where(key => key.Without == study.Subject))
        {
            yield return $"The scenario already has the variant's value of {key.Name}.";
        }

        foreach (var same in study.Rivals.GroupBy(rival => Phrases.Join(rival.Given.DefaultIfEmpty("none"))))
        {
            var count = same.First().Given.Length;
            if (count != 1 && count < study.Keys.Length)
            {
                yield return $"Of the keys, {same.Key} {(count == 0 ? "applies" : "apply")} to "
                    + $"{Phrases.Join(same.Select(rival => rival.Plain.Name))}.";
            }
        }

        var shares = study.Keys.Select(First.FindLostShare).ToArray();
        if (shares.All(share => share is not null) && Math.Abs(shares.Sum()!.Value - 1) > MaxShareGap)
        {
            yield return "The losses do not add up to 100 %, because the effect of one key depends on the others.";
        }
    }

    private ResultTable BuildTable(string name, string title, Func<AblationDecision, Column<Variant>[]> create)
    {
        Column<Variant>[] columns = [new("Design", variant => variant.Name), .. decisions.SelectMany(create)];
        var rows = study.Designs.Where(design => First.Point.Has(design.Id));
        return ResultTable.Of(name, title, [.. columns], rows) with { ListsAskedValues = true };
    }

    private static string Head(Metric metric) => metric == Metrics.Delay ? "Episode" : Swept.Title(metric);

    private Column<Variant>[] CreateBriefColumns(AblationDecision decision) =>
    [
        .. BriefComparison.CreateColumn(Head(decision.Metric), decision.Point, decision.Metric)
            .Select(column => new Column<Variant>(column.Name, variant => column.Cell(variant.Id))),
        .. decision == First ? CreateShareColumn(decision, "Gain lost") : [],
    ];

    private Column<Variant>[] CreateColumns(AblationDecision decision)
    {
        var (metric, name) = (decision.Metric, PlainNames.NameMetric(decision.Metric));
        ResultCell FormatMean(DesignResult? result) =>
            ValueCell.AddInterval(ValueCell.FormatResult(result, metric.Unit) ?? CurveTable.Missing, result, metric);
        return
        [
            new(Head(metric), variant => FormatMean(decision.Find(variant))),
            new($"Difference in {name}", variant => FormatDifference(decision, variant)),
            .. CreateShareColumn(decision, $"Gain in {name} lost"),
        ];
    }

    private ResultCell FormatDifference(AblationDecision decision, Variant design)
    {
        if (design == study.Subject || decision.Judge(design) is null)
        {
            return string.Empty;
        }

        var (other, own) = (decision.Find(design)!, decision.Find(study.Subject)!);
        var unit = ReadableUnit.ChooseForCell(decision.Metric.Unit, own.Mean);
        var difference = unit.Convert(
            PairedComparison.Compute(other.Values, own.Values, decision.Point.Designs.Length - 1).Difference);
        var text = difference.HalfWidth > 0
            ? EstimateText.Format(difference)
            : EstimateText.Significant(difference.Mean ?? 0, digits: 3);
        return (difference.Mean > 0 ? "+" : "") + text + (unit.Symbol == "1" ? "" : $" {unit.Symbol}");
    }

    private Column<Variant>[] CreateShareColumn(AblationDecision decision, string heading)
    {
        string Format(Variant design)
        {
            var key = Array.Find(study.Keys, key => key.Without == design && design != study.Subject);
            if (key is null || decision.FindLostShare(key) is not { } share)
            {
                return design == study.Base ? "100 %" : string.Empty;
            }

            var percent = $"{Math.Round(100 * share) + 0.0} %".Replace('-', '−');
            var isDoubtful = decision.Judge(design) == Standing.Unconfirmed && decision.FindLeader(design) is not null;
            return isDoubtful ? $"{percent} (unconfirmed)" : percent;
        }

        return decision.HasGain ? [new(heading, variant => Format(variant))] : [];
    }
}
