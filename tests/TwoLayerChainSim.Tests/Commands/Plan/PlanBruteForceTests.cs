using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Plan;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>The advice of plan against runs of every number of shards or sites, on small random deployments.</summary>
[Trait("Category", "Soak")]
public class PlanBruteForceTests(ITestOutputHelper output)
{
    /// <summary>The relative error of a delay that the runs of both sides can explain.</summary>
    private const double Noise = 0.03;

    private const int Episodes = 40, WarmUp = 20;

    /// <summary>TLC_DEPLOYMENTS=40 checks more deployments.</summary>
    /// <remarks>With seed 11, four shards are slower than both three and five.</remarks>
    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(1, int.Parse(Environment.GetEnvironmentVariable("TLC_DEPLOYMENTS") ?? "2")).Union([11])];

    [Fact]
    public void The_advice_for_a_small_deployment_is_safe_and_follows_its_rule() =>
        The_advice_is_safe_and_follows_its_rule(seed: 1);

    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    public void The_advice_is_safe_and_follows_its_rule(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("deployment");
        T Pick<T>(params T[] choices) => choices[(int)(random.NextDouble() * choices.Length)];
        var (sites, compromised, tasks) = (Pick(8, 12, 14, 16, 21), Pick(0, 0, 1, 2), Pick(1, 2, 2, 3));
        var question = new Question()
            .With(Flag.Sites, $"{sites}").With(Flag.Devices, $"{sites * tasks * Pick(1, 2)}")
            .With(Flag.Tasks, $"{tasks}").With(Flag.Compromised, $"{compromised}").With(new("seed", $"{seed}"))
            .With(Flag.ModelSize, tasks == 1 ? "1MB" : Pick("200kB", "1MB", "1MB,1.001MB", "500kB,1MB"))
            .With(Flag.Backhaul, Pick("10Mbit/s", "30Mbit/s", "100Mbit/s", "300Mbit/s"));
        var rows = PlanStudy.ListCandidates(Resolve(question))
            .Where(row => ((sites / row.Settings.World.Shards) - 1) / 3 >= compromised)
            .Select(row => Time(row)).ToArray();

        double? deadline = seed % 2 == 0 ? Math.Round(Pick(1.15, 1.3, 3) * Pick(rows).Quantile, 2) : null;
        var advice = Plan(deadline is null ? question : question.With(new("plan.deadline", $"{deadline} s")));

        var index = Array.FindIndex(rows, row => row.Layout == advice);
        double[] shares =
        [
            .. rows.Select(row => row.Quantile / deadline ?? row.Means
                .Select((mean, size) => mean / rows.Min(other => other.Means[size]) / 1.1).Max()),
        ];
        var line = $"{Describe(question)} "
            + $"deadline {deadline}: row {index} of {string.Join(", ", shares.Select(share => $"{share:0.000}"))}";
        output.WriteLine(line);
        Assert.True(index >= 0, $"Unsafe or missing advice. {line}");
        var limit = Math.Max(1, shares.Min());
        Assert.True(shares[index] <= (deadline is null ? limit + Noise : 1), $"Too slow. {line}");
        Assert.True(shares[..index].All(share => share > limit - Noise), $"Fewer shards suffice. {line}");
    }

    [Fact]
    public void The_scan_knows_every_step_although_the_sites_do_not_divide_the_devices()
    {
        var study = new PlanStudy(Resolve(new Question().With(Flag.Devices, "40").With(new("plan.deadline", "3 s"))));

        SitePair[] steps = [.. study.Candidates().Select(SitePair.Of)];

        Assert.Contains(steps, step => 40 % step.Sites != 0);
        Assert.Empty(steps.Except(SiteAxis.ListAllPairs(study.Scenario, steps)));
    }

    [Fact]
    public void No_pair_of_fewer_sites_suffices_for_a_small_deployment() => No_pair_of_fewer_sites_suffices(seed: 1);

    /// <summary>The deadline is a little above the delay of a pair that is faster than all cheaper ones.</summary>
    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    [InlineData(7)] // Two steps are close calls, which could take all runs.
    public void No_pair_of_fewer_sites_suffices(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("sites");
        T Pick<T>(params T[] choices) => choices[(int)(random.NextDouble() * choices.Length)];
        var (mostSites, compromised) = seed == 1 ? (13, 0) : (Pick(16, 22, 26), Pick(0, 0, 0, 2));
        var question = new Question()
            .With(Flag.Devices, $"{(seed == 1 ? 24 : Pick(30, 48, 70, 110))}").With(new("seed", $"{seed}"))
            .With(Flag.ModelSize, Pick("200kB", "1MB")).With(Flag.Compromised, $"{compromised}")
            .With(Flag.Backhaul, seed == 1 ? "5Mbit/s" : Pick("5Mbit/s", "20Mbit/s", "100Mbit/s", "1Gbit/s"))
            .With(new("two-layer.cross-chain", seed == 1 ? "published" : Pick("published", "aggregate")));
        var pairs = (
            from sites in Enumerable.Range(4, mostSites - 3)
            from row in Enumerable.Range(1, sites / 4).Where(shards => ((sites / shards) - 1) / 3 >= compromised)
                .SelectMany(shards => PlanStudy.ListCandidates(
                    Resolve(question.With(Flag.Sites, $"{sites}").With(Flag.Shards, $"{shards}"))))
            select (Sites: sites, row.Settings.World.Shards, Time(row, singleRuns: 40).Quantile)).ToArray();
        var records = pairs.Where((pair, index) => pairs[..index].All(cheaper => cheaper.Quantile > pair.Quantile));
        var deadline = Math.Round(1.08 * (seed == 1 ? records.Last() : Pick([.. records.TakeLast(3)])).Quantile, 3);

        var advice = Search(question.With(new("plan.deadline", $"{deadline} s"))).Advice!;

        var shares = pairs.ToDictionary(pair => (pair.Sites, pair.Shards), pair => pair.Quantile / deadline);
        var nearest = shares.Where(pair => pair.Key.Sites < advice.Sites).Min(pair => (double?)pair.Value);
        var line = $"{Describe(question)} deadline {deadline}: {advice.Sites} sites in {advice.Shards} shards at "
            + $"{shares.GetValueOrDefault((advice.Sites, advice.Shards)):0.000}, fewer sites at {nearest:0.000}";
        output.WriteLine(line);
        Assert.True(shares.GetValueOrDefault((advice.Sites, advice.Shards), double.NaN) <= 1, $"Too slow. {line}");
        Assert.False(nearest <= 1 - Noise, $"Fewer sites suffice. {line}");
    }

    [Fact]
    public void No_lower_rate_suffices_for_a_small_deployment() => No_lower_rate_suffices_with_any_shards(seed: 1);

    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    public void No_lower_rate_suffices_with_any_shards(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("backhaul");
        T Pick<T>(params T[] choices) => choices[(int)(random.NextDouble() * choices.Length)];
        var sites = seed == 1 ? 8 : Pick(8, 12, 16);
        var question = new Question().With(Flag.Sites, $"{sites}").With(Flag.Devices, $"{sites * Pick(1, 2)}")
            .With(Flag.ModelSize, Pick("500kB", "1MB")).With(new("seed", $"{seed}"));
        int[] rates = [1, 2, 5, 10, 20, 50];
        var pairs = (
            from rate in rates
            from row in PlanStudy.ListCandidates(Resolve(question.With(Flag.Backhaul, $"{rate}Mbit/s")))
            select (Rate: rate, row.Settings.World.Shards, Time(row, singleRuns: 20).Quantile)).ToArray();

        // Only the best number of shards is in time at this rate.
        var rateOfDeadline = Pick(5, 10, 20);
        var deadline = Math.Round(1.1 * pairs.Where(pair => pair.Rate == rateOfDeadline).Min(pair => pair.Quantile), 2);
        var (study, advice) = Search(question.With(Flag.Backhaul, "least").With(new("plan.deadline", $"{deadline} s")));

        var world = study.ScenarioOf(advice!).Settings.World;
        var best = pairs.First(pair => pair.Quantile <= deadline);
        Assert.True(best.Shards > 1, "The shards must matter.");
        Assert.Equal(best.Rate * 1e6, world.Backbone.RateBitsPerSecond);
        Assert.Contains(
            pairs, pair => (pair.Rate, pair.Shards) == (best.Rate, world.Shards) && pair.Quantile <= deadline);
    }

    [Fact]
    public void Few_shards_survive_an_outage_in_a_small_deployment() => No_fewer_shards_survive_an_outage(seed: 1);

    /// <summary>The deadline is a little above the delay of the best row with a site down.</summary>
    [Theory]
    [Trait("Category", "LongSearch")]
    [MemberData(nameof(Seeds))]
    public void No_fewer_shards_survive_an_outage(int seed)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("outages");
        T Pick<T>(params T[] choices) => choices[(int)(random.NextDouble() * choices.Length)];
        var sites = seed == 1 ? 8 : Pick(8, 9, 12);
        var question = new Question().With(Flag.Sites, $"{sites}").With(Flag.Devices, $"{sites}")
            .With(Flag.ModelSize, "1MB").With(Flag.Backhaul, Pick("10Mbit/s", "20Mbit/s")).With(new("seed", $"{seed}"))
            .With(new("network.placement", "uniform")).With(new("radio.rate-model", "shannon"));
        ScenarioOverride[] outage = [new("faults", "[{kind: mec-down, count: 1}]")];
        var rows = PlanStudy.ListCandidates(Resolve(question))
            .Select(row => (row.Settings.World.Shards, Down: Time(row.Changed(outage), singleRuns: 160).Quantile))
            .ToArray();
        var deadline = Math.Round(1.15 * rows.Min(row => row.Down), 2);

        var advice = Search(question.With(new("plan.deadline", $"{deadline} s")).With(new("plan.outages", "1"))).Advice;

        var line = $"{Describe(question)} deadline {deadline}: {advice?.Shards} of {string.Join(", ", rows)}";
        output.WriteLine(line);
        Assert.True(rows[0].Down > deadline, $"The shards must matter. {line}");
        Assert.True(rows.Any(row => row.Shards == advice?.Shards && row.Down <= deadline), $"Too slow. {line}");
        Assert.False(rows.Any(row => row.Shards < advice!.Shards && row.Down <= (1 - Noise) * deadline), line);
    }

    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData(1)]
    [InlineData(2)]
    public void No_fewer_sites_survive_an_outage(int seed)
    {
        var question = new Question().With(Flag.Devices, "24").With(Flag.ModelSize, "1MB").With(new("seed", $"{seed}"))
            .With(Flag.Voters, "4").With(new("network.placement", "uniform")).With(new("d2d.enabled", "false"))
            .With(new("radio.rate-model", "shannon")).With(new("radio.downlink-bandwidth", "5 MHz"));
        ScenarioOverride[] outage = [new("faults", "[{kind: mec-down, count: 1}]")];
        var pairs = (
            from sites in Enumerable.Range(4, 11)
            from row in PlanStudy.ListCandidates(Resolve(question.With(Flag.Sites, $"{sites}")))
            select (Sites: sites, row.Settings.World.Shards, Time(row.Changed(outage), 160).Quantile)).ToArray();
        var deadline = Math.Round(1.15 * pairs.Where(pair => pair.Sites <= 12).Min(pair => pair.Quantile), 2);

        var advice = Search(question.With(new("plan.deadline", $"{deadline} s")).With(new("plan.outages", "1"))).Advice;

        var line = $"deadline {deadline}: {advice?.Sites} sites in {advice?.Shards} of {string.Join(", ", pairs)}";
        output.WriteLine(line);
        var inTime = pairs.Where(pair => pair.Quantile <= deadline).ToArray();
        Assert.True(inTime.Any(pair => (pair.Sites, pair.Shards) == (advice!.Sites, advice.Shards)), line);
        Assert.False(inTime.Any(pair => pair.Sites < advice!.Sites && pair.Quantile <= 0.9 * deadline), line);
    }

    private static string Describe(Question question) =>
        string.Join(' ', question.Flags.Select(flag => $"{flag.Key.Option} {flag.Value}").Order());

    private static ResolvedScenario Resolve(Question question) =>
        QuestionResolver.Resolve(question, CommandTerms.Plan).Scenario!;

    private static string Identify(ResolvedScenario row) =>
        $"{row.Settings.World.Shards} {row["gmuc.chains"].Value.Text}";

    private static string? Plan(Question question) =>
        Search(question) is (var study, { } advice) ? Identify(study.ScenarioOf(advice)) : null;

    /// <summary>Plans with as few runs as a large deployment gets.</summary>
    private static (PlanStudy Study, PlanCandidate? Advice) Search(Question question)
    {
        var scenario = Resolve(question);
        string[] keys = [.. PlannedRun.ListSweptKeys(new PlanStudy(scenario).Points), PlanVariation.Column];
        using var folder = ResultFolder.Create(
            new() { Output = "results" }, new("q", "", [.. keys], []) { IsOpen = true },
            new MemoryStore(), TimeProvider.System);
        using var stop = new CancellationTokenSource();
        var runner = new StudyRunner(cancellation: stop.Token) { Folder = folder };
        var study = new PlanStudy(scenario, runner) { SpareSeconds = 0 };

        // The headroom that follows a decided search is not under test.
        var result = new PlanSession(study, TimeProvider.System).Run((_, _) => { }, early =>
        {
            if (early is DeadlineResult { Analysed: not null })
            {
                stop.Cancel();
            }
        });
        return (study, result.State.Best);
    }

    /// <summary>Times a row by size of model, without the planner's replications or its window.</summary>
    private static (string Layout, double[] Means, double Quantile) Time(ResolvedScenario row, int singleRuns = 100)
    {
        var load = row.Settings.World.Load;

        // The election after an outage happens once, so a deadline concerns the episodes after it.
        var elections = row.Settings.World.Faults.Faults.IsEmpty ? 0 : 1;
        var (episodes, warmUp, replications) =
            load.Tasks > 1 ? (Episodes, WarmUp, 5) : (elections + 1, elections, singleRuns);
        var factory = new RunFactory(row.Changed([Flag.Episodes.Set(episodes)]), data: null);
        var reports = new List<EpisodeReport>();
        foreach (var run in Enumerable.Range(10_000, replications).Select(number => factory.Create(number)))
        {
            run.EpisodeCompleted += reports.Add;
            run.Execute(CancellationToken.None);
        }

        var sizes = reports.Where(one => one.Episode > warmUp)
            .GroupBy(one => load.FindParameters(one.Task), one => one.Delay.Total.TotalSeconds)
            .OrderBy(size => size.Key).Select(size => size.Order().ToArray()).ToArray();
        var quantile = sizes.Max(delays => delays[(delays.Length * 95 / 100) - 1]);
        return (Identify(row), [.. sizes.Select(delays => delays.Average())], quantile);
    }
}
