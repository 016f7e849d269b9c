using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The question of a section <c>plan</c>: which is the cheapest configuration that meets all targets?</summary>
internal sealed class PlanStudy
{
    /// <summary>Members of the smallest committee that tolerates a Byzantine one.</summary>
    private const int SafeCommittee = 4;

    /// <summary>
    /// A candidate that is asked for so many times what its chains can carry needs no run: a quantile allows some slow episodes,
    /// but not that half of them never come.
    /// </summary>
    private const double HopelessLoad = 2;

    private readonly PlanSettings _asked;
    private readonly Func<IReadOnlyList<PlannedRun>, Preparation> _prepare;
    private readonly ImmutableArray<(string Key, double Each)> _prices;
    private readonly double? _capture;

    /// <param name="calendar">Makes the event calendar of each run.</param>
    /// <param name="programs">Train where the scenario names a program; null where no run is executed.</param>
    /// <exception cref="InputException">
    /// Nothing varies, nothing is asked for, a text is not understood, or a candidate cannot be built.
    /// </exception>
    public PlanStudy(ResolvedScenario scenario, Func<IEventCalendar>? calendar = null, LearningPrograms? programs = null)
    {
        (Scenario, _asked) = (scenario, scenario.Settings.Plan);
        Axes = [.. _asked.Vary.Select(axis => Axis.Parse(axis, scenario["plan.vary"].Origin, "plan.vary"))];
        _prices = [.. _asked.Prices.Select(Price)];
        var captures = _asked.Targets.Select(PlanTarget.Capture).OfType<double>().ToArray();
        _capture = captures.Length > 0 ? captures.Min() : null;
        Targets = [.. _asked.Targets.Where(text => PlanTarget.Capture(text) is null).Select(Target)];
        if (Axes.IsEmpty || Targets.IsEmpty)
        {
            throw Axes.IsEmpty
                ? Wrong("plan.vary", "nothing varies", "key=a,b,c; or ask with --devices, --sites and --deadline")
                : Wrong("plan.targets", "nothing is asked of a run", PlanTarget.Forms);
        }

        if (_capture is not null && scenario.Settings.World.Load.Tasks == 0)
        {
            throw Wrong("plan.targets", "capture is about chains that tasks share, and load.tasks is 0");
        }

        // Sorting keeps the order of what costs the same.
        Points =
        [
            .. new Study(scenario, Axes, 1).Runs().OrderBy(PriceOf)
                .Select(run => run with { Key = run.Key with { Configuration = scenario.Configuration } }),
        ];
        Points = programs?.Introduce(Points) ?? Points;
        _prepare = points => Preparation.Of(scenario, points, calendar, programs);
        (Data, var factories) = _prepare(Points);
        Factories = [.. Points.Select(point => factories[point.Scenario])];
    }

    public ResolvedScenario Scenario { get; }

    /// <summary>Build the runs of each candidate.</summary>
    public ImmutableArray<RunFactory> Factories { get; }

    /// <summary>What varies.</summary>
    public ImmutableArray<Axis> Axes { get; }

    /// <summary>A run of each candidate, the cheapest first.</summary>
    public ImmutableArray<PlannedRun> Points { get; }

    /// <summary>What runs are asked for.</summary>
    public ImmutableArray<PlanTarget> Targets { get; }

    /// <summary>What a reader of the question may not expect.</summary>
    public IEnumerable<string> Remarks
    {
        get
        {
            var world = Scenario.Settings.World;
            if (world is { Load.Tasks: 0, Gmuc.Strategy: ShardStrategy.Isolation } && Axes.Any(axis => axis.Key == "gmuc.shards"))
            {
                yield return "Each shard has a learning task of its own here, so more shards are more work; "
                    + "load.tasks gives all candidates the same tasks.";
            }

            if (world is { Load.Tasks: > 0, BackboneFile: null, Backbone.Port: PortSharing.Pair })
            {
                yield return "Each MEC node has a port for every other one here, which overstates what a chain carries; "
                    + "backbone.port=shared gives it one.";
            }

            if (OperatorQuestion.IsAsked(Scenario))
            {
                yield return OperatorQuestion.Setup(Scenario);
            }
        }
    }

    /// <summary>The images with which devices train; none when nothing is learned.</summary>
    public IReadOnlyList<DataSource> Data { get; }

    /// <summary>All candidates before any run, the cheapest first.</summary>
    public ImmutableArray<PlanCandidate> Candidates() => [.. Points.Select(Candidate)];

    public ResolvedScenario ScenarioOf(PlanCandidate candidate) => Points.First(point => point.Key == candidate.Key).Scenario;

    /// <summary>Makes one run.</summary>
    public ReplicationResult Make(RunFactory factory, RunKey key, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        try
        {
            return PlanSample.Make(
                key, factory.Create(key.Replication), [.. Targets.Select(one => one.Shown).OfType<Metric<LoadReport>>()], cancellation);
        }
        catch (Exception) when (cancellation.IsCancellationRequested)
        {
            // Programs that train end with the plan, which is no failure of their run.
            throw new OperationCanceledException(cancellation);
        }
    }

    /// <summary>The first run of a changed candidate and what builds it; null where the change leaves the allowed range.</summary>
    public (RunKey First, RunFactory Factory)? Varied(PlanCandidate candidate, PlanVariation variation)
    {
        var key = candidate.Key;
        key = new(key.Scenario, key.Scheme, [.. key.Swept, new(PlanVariation.Column, variation.Name)], 0, key.Seed)
        {
            Configuration = key.Configuration,
        };
        try
        {
            return ScenarioOf(candidate).With(variation.Changes).Scenario is { } changed
                ? (key, _prepare([new(key, changed, WorkEstimate.Of(changed))]).Factories[changed])
                : null;
        }
        catch (InputException)
        {
            return null;
        }
    }

    /// <summary>A candidate that is open, or left out because its chains are not safe.</summary>
    private PlanCandidate Candidate(PlannedRun point, int k)
    {
        var tasks = point.Scenario.Settings.World.Load.Tasks;
        var asked = Targets.Max(target => target.EpisodesPerSecond(tasks));
        var candidate = new PlanCandidate(point.Key, PriceOf(point), asked)
        {
            Verdict = PlanVerdict.Open,
            Safety = ChainSafety.Of(point.Scenario, []),
            LimitSeconds = Targets.Min(target => target.LimitSeconds),
        };
        if (Factories[k].Overload is { } overload)
        {
            return candidate with { Verdict = PlanVerdict.LeftOut, Reason = overload };
        }

        if (Factories[k].Create(0).World.Shared is not { SmallestChain: > 0 } shared)
        {
            return candidate;
        }

        var bounds = shared.Bounds();
        var most = bounds.Sum(same => same.Chains * same.Bound.BlocksPerSecond * Math.Min(same.Bound.PartsPerBlock, tasks));
        var safety = ChainSafety.Of(point.Scenario, [.. bounds.SelectMany(same => Enumerable.Repeat(same.Members, same.Chains))]);
        var reason = shared.SmallestChain < SafeCommittee ? $"unsafe-committee: less than {SafeCommittee} members"
            : _capture is { } allowed && !(shared.CaptureProbabilityOf(_asked.ByzantineMecNodes) <= allowed)
                ? "unsafe-committee: capture probability"
            : safety?.Outages < _asked.Outages ? "unsafe-committee: the outages could stop a shard"
            : most == 0 ? $"{PlanCandidate.Impossible}: its chains reach no decision; raise consensus.view-timeout"
            : asked > HopelessLoad * most
                ? FormattableString.Invariant(
                    $"{PlanCandidate.Overloaded}: its chains carry at most {most:G2} episodes/s, {asked:G2} are asked")
            : string.Empty;
        return candidate with
        {
            Verdict = reason.Length > 0 ? PlanVerdict.LeftOut : PlanVerdict.Open,
            Reason = reason,
            Safety = safety,
            Bound = bounds.MinBy(same => same.Bound.BlocksPerSecond),
            Captures = [.. Enumerable.Range(1, LoadMetrics.Captures.Length).Select(shared.CaptureProbabilityOf)],
        };
    }

    private double PriceOf(PlannedRun point) => _prices.Sum(price => price.Each * point.Scenario[price.Key].Value.Number);

    private (string Key, double Each) Price(string text)
    {
        string[] parts = [.. text.Split('=').Select(part => part.Trim())];
        return parts is [var written, var each]
            && ScenarioKeys.NameOf(written) is var key && ScenarioKeys.IndexOf(key) is >= 0 and var index
            && ScenarioKeys.All[index].Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole
            && NumberText.Objection(each) is null && CsvNumbers.TryParse(each) is >= 0 and var price
                ? (key, price)
                : throw Wrong("plan.prices", $"found '{text}'", "key=price, such as network.mec-nodes=1, with a key that has a number");
    }

    private PlanTarget Target(string text) =>
        PlanTarget.Parse(text, Scenario.Settings.TimeUnit.TotalSeconds) is not { } target
            ? throw Wrong("plan.targets", $"found '{text}'", PlanTarget.Forms)
            : target.Reason == PlanTarget.TooInaccurate && !Scenario.Trains
                ? throw Wrong("plan.targets", $"found '{text}', but nothing is learned (learning.mode is timing-only)")
                : target;

    private InputException Wrong(string key, string problem, string? allowed = null) =>
        new([new ScenarioDiagnostic(Severity.Error, Scenario[key].Origin, key, problem, allowed)]);
}
