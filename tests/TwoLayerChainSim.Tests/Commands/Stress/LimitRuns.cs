using System.Collections.Concurrent;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Run;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The runs of a search for limits, kept in memory.</summary>
internal sealed class LimitRuns
{
    private readonly Dictionary<RunKey, ReplicationResult> _results = [];
    private readonly DigitData? _data;

    public LimitRuns(Question question)
    {
        var scenario = QuestionResolver.Resolve(question, CommandTerms.Stress).Scenario!;
        Plan = new LimitPlan(SampleShares.Fit(scenario, [scenario]), design => design);
        _data = Plan.Baselines.Where(run => run.ReportsScores).Take(1)
            .Select(run => Preparation.LoadData(run.Scenario).Images).SingleOrDefault();
        Execute([.. Plan.Baselines]);
    }

    public LimitPlan Plan { get; }

    public IEnumerable<RunKey> Keys => _results.Keys;

    /// <summary>Draws a small deployment. The seeds take turns at IID images, a table and non-IID images.</summary>
    public static (LimitRuns Runs, string Text) Draw(int seed, string designs)
    {
        var (question, text) = DrawQuestion(seed, designs);
        return (new LimitRuns(question), text);
    }

    /// <inheritdoc cref="Draw"/>
    public static (Question Question, string Text) DrawQuestion(int seed, string designs)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("deployment");
        T Pick<T>(params T[] choices) => choices[(int)(random.NextDouble() * choices.Length)];

        var (sites, devices) = (Pick(4, 5, 7, 8, 8), Pick(3, 4, 5));
        var question = new Question()
            .With(Flag.Designs, designs).With(Flag.Sites, $"{sites}")
            .With(Flag.Devices, $"{sites * devices}").With(Flag.Shards, sites == 8 ? "2" : "1")
            .With(Flag.Episodes, "8").With(new("seed", $"{seed}"));
        var images = question.With(new("learning.test-samples", "500")).With(new("learning.train-samples", "15000"));
        var (data, asked) = (seed % 3) switch
        {
            0 => ("IID images", images),
            1 => ("a table", question.With(new("learning.data", "idx")).With(new(DataFiles.LabelKey, "fault"))
                .With(new(DataFiles.PathKey, Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv")))
                .With(new(DataFiles.IgnoreKey, "[machine, plant]"))),
            _ => ("non-IID images", images.With(Flag.NonIid, "true")),
        };
        return (asked, $"seed {seed}, {sites} x {devices}, {data},");
    }

    /// <summary>Executes the last replications of a scenario, as the command <c>run</c> plans them.</summary>
    public static ReplicationResult[] RunWhole(ResolvedScenario scenario, int replications)
    {
        var data = scenario.Trains ? Preparation.LoadData(scenario).Images : null;
        PlannedRun[] runs = [.. new RunExperiment(scenario).Runs.TakeLast(replications)];
        var factories = runs.Select(run => run.Scenario).Distinct()
            .ToDictionary(point => point, point => new RunFactory(point, data));
        var results = new ConcurrentBag<ReplicationResult>();
        new RunBatch(factories, runs, new NoProgress(), measure: null).Execute(results.Add, threads: 2, default);
        return [.. results.OrderBy(result => result.Run.Replication)];
    }

    public ReplicationResult? Find(RunKey key) => _results.GetValueOrDefault(key);

    public LimitJudge CreateJudge(LimitQuestion question) => new(question, Find);

    public Limit Search(LimitQuestion question)
    {
        if (question.Guide is { } guide)
        {
            Search(guide);
        }

        var search = new LimitSearch(question, Find);
        while (search.PlanRound() is [_, ..] runs)
        {
            Execute(runs);
        }

        return CreateJudge(question).Conclude();
    }

    /// <param name="attackersPerSite">Replaces the number of the placement <c>fewest-per-cell</c>.</param>
    public void Execute(PlannedRun[] runs, int? attackersPerSite = null)
    {
        RunFactory CreateFactory(ResolvedScenario point)
        {
            var world = RunFactory.LoadWorld(point);
            var attacks = world.Attacks with { AttackersPerCell = attackersPerSite };
            return new(point, point.Trains ? _data : null) { World = world with { Attacks = attacks } };
        }

        PlannedRun[] missing = [.. runs.Where(run => !_results.ContainsKey(run.Key)).DistinctBy(run => run.Key)];
        var factories = missing.Select(run => run.Scenario).Distinct().ToDictionary(point => point, CreateFactory);
        new RunBatch(factories, missing, new NoProgress(), measure: null).Execute(Store, threads: 2, default);
    }

    private void Store(ReplicationResult result)
    {
        lock (_results)
        {
            _results[result.Run] = result;
        }
    }

    private sealed class NoProgress : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value)
        {
        }
    }
}
