using System.Globalization;
using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Assumptions;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Commands.Compare;

/// <summary>The what-ifs of feng2022.yaml are alternatives that take away the lead of its fastest design.</summary>
/// <remarks>
/// The whole search takes minutes, so its result is recorded. The tests repeat only the part that shows whether the
/// record is outdated: the baseline and any new alternatives, for the two fastest designs.
/// </remarks>
public class ShippedWhatIfTests
{
    private const string RecordPath = "tests/TwoLayerChainSim.Tests/Data/feng2022-assumptions.csv";

    private const string Advice = "run 'twolayerchain compare feng2022 --assumptions --set learning.mode=timing-only', "
        + $"copy its assumptions.csv to {RecordPath}, and update feng2022.yaml and docs/evidence/findings/compare.md";

    private static readonly ResolvedScenario Scenario = ScenarioReader.ReadText(
        File.ReadAllText(Path.Combine(SourceTree.Root, "topologies", "feng2022.yaml")), "feng2022.yaml").Scenario!;

    private static readonly RankingQuestion Question = RankingQuestion.Create(Scenario).Single(one => one.IsDelay);

    /// <summary>The recorded rows on delay, by their alternative, such as "backbone.rate = 10 Gbit/s".</summary>
    private static readonly Dictionary<string, Dictionary<string, string>> Record = ReadRecord();

    [Fact]
    public void Each_what_if_leaves_almost_no_lead_in_the_recorded_search()
    {
        var rowsByChanges = Question.ListAlternatives().Where(one => Record.ContainsKey(one.ToString()))
            .ToLookup(one => ListChanges(Question.Baseline.Changed(one.Changes)), one => Record[one.ToString()]);

        var rows = Scenario.Settings.Compare.WhatIf
            .Select(whatIf => rowsByChanges[ListChanges(Question.Baseline.WithVariant(whatIf))].Single()).ToArray();

        Assert.All(rows, row => Assert.True(double.Parse(row["lead"], CultureInfo.InvariantCulture) < 2));
        Assert.Contains(rows, row => row["outcome"] == "reverses");
        Assert.True(Record.Values.Count(row => row["n"] != "0") >= 50);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_recorded_search_is_up_to_date()
    {
        var typicalRow = Record.Values.First(row => row["outcome"] == "reverses");
        var designs = Question.Designs.Only([typicalRow["leader"], typicalRow["rival"]]);
        var duel = new RankingQuestion(Affects.Delay, Question.Baseline, designs, Question.Replications)
        {
            WarmUpEpisodes = Question.WarmUpEpisodes,
        };
        var alternatives = Question.ListAlternatives()
            .Where(one => !Record.ContainsKey(one.ToString()));
        var delays = new Dictionary<RunKey, double>();

        var review = AssumptionSearch.Run(
            duel, [.. alternatives], probes => [.. probes.Select(probe => Measure(duel, probe, delays))]);

        var lead = review.Baseline.Ranking!.ComputeLead(typicalRow["leader"]);
        var recordedLead = double.Parse(typicalRow["baseline_lead"], CultureInfo.InvariantCulture);
        var reversals = review.Reversals.Select(result => result.Alternative.ToString()).Order();
        Assert.True(Math.Abs(lead - recordedLead) < 1, $"the lead is {lead} %, not {recordedLead} %; {Advice}");
        Assert.False(reversals.Any(), $"new reversals are {string.Join("; ", reversals)}; {Advice}");
    }

    /// <summary>Lists the values in which a scenario differs from the baseline, except the replications.</summary>
    private static string ListChanges(ResolvedScenario scenario) => string.Join(
        "; ",
        scenario.Values
            .Where(value => value.Key.Path != "replications")
            .Where(value => value.Value.Yaml != Question.Baseline[value.Key.Path].Value.Yaml)
            .Select(value => $"{value.Key.Path} = {value.Value.Yaml}"));

    /// <param name="delays">The mean episode delay of each run that has been simulated already.</param>
    private static ProbeResult Measure(RankingQuestion question, Probe probe, Dictionary<RunKey, double> delays)
    {
        try
        {
            var runs = question.PlanRuns(probe.Alternative, probe.Designs, probe.Replications);
            PlannedRun[] missing = [.. runs.Where(run => !delays.ContainsKey(run.Key))];
            var rows = StudyRunner.Measure(question.Baseline, missing, Environment.ProcessorCount)
                .GetRows(Metrics.Delay);
            foreach (var row in rows.Where(row => row.Measurement.Episode is null))
            {
                delays[row.Run] = row.Measurement.Value!.Value;
            }

            var designs = runs.GroupBy(run => run.Key.Scheme, run => (run.Key.Replication, delays[run.Key]))
                .Select(design => new DesignResult(design.Key, design.ToDictionary(), DesignStatus.Worked));
            return new ProbeResult(new Ranking(designs, RankingScale.Delay, comparisons: 1));
        }
        catch (InputException exception)
        {
            return new ProbeResult(Ranking: null, exception.Message, IsInvalid: true);
        }
    }

    private static Dictionary<string, Dictionary<string, string>> ReadRecord()
    {
        using var file = File.OpenRead(Path.Combine(SourceTree.Root, RecordPath));
        var lines = Csv.Read(file).ToList();
        return lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary())
            .Where(row => row["metric"] == "delay")
            .ToDictionary(row => $"{row["setting"]} = {row["alternative"]}");
    }
}
