using MathNet.Numerics.LinearRegression;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Compare.Assumptions;

/// <summary>The values of one setting from which worlds draw, uniformly on a logarithmic scale.</summary>
internal sealed record WorldRange(Assumption Assumption, double Low, double High)
{
    public string Key => Assumption.Key;

    public string Title => Assumption.WorldTitle!;

    /// <param name="position">A number from 0 for the lowest value to 1 for the highest.</param>
    public double Interpolate(double position) => Low * Math.Pow(High / Low, position);
}

/// <summary>A deployment in which all settings with a <see cref="WorldRange"/> differ from the baseline.</summary>
/// <param name="Number">The number from 0, which is also the replication of its runs.</param>
/// <param name="Positions">The position in each range, from 0 to 1.</param>
/// <param name="Values">The value of each range, as an alternative.</param>
internal sealed record DrawnWorld(int Number, double[] Positions, ImmutableArray<Alternative> Values);

/// <summary>A setting on which the winner of a world depends.</summary>
/// <param name="Index">The index of its range.</param>
/// <param name="IsHigherBetter">True if a higher value favours the design that wins the most worlds.</param>
/// <param name="IsClear">True if its effect exceeds twice the standard error.</param>
internal sealed record DecidingSetting(int Index, bool IsHigherBetter, bool IsClear);

/// <summary>The search for the settings that decide together which design is the fastest.</summary>
/// <remarks>This is scenario discovery (Bryant and Lempert 2010): a Latin hypercube, one run per design.</remarks>
internal sealed class WorldSearch
{
    public const int WorldCount = 100;

    public WorldSearch(RankingQuestion question)
    {
        Question = question;
        Ranges = [.. question.ListAssumptions().Where(IsDrawn).Select(FindRange).Where(range => range.Low > 0)];
        var streams = new RandomStreams(question.Baseline.Seed, replication: 0);
        double[][] columns = [.. Ranges.Select(range => DrawStrata(streams.Stream($"worlds-{range.Key}")))];
        Worlds =
        [
            .. from number in Enumerable.Range(0, WorldCount)
               let positions = columns.Select(column => column[number]).ToArray()
               let values = Ranges.Zip(positions, (range, position) =>
                   range.Assumption.CreateAlternative(question.Baseline, range.Interpolate(position)))
               select new DrawnWorld(number, positions, [.. values]),
        ];
    }

    public RankingQuestion Question { get; }

    public ImmutableArray<WorldRange> Ranges { get; }

    public ImmutableArray<DrawnWorld> Worlds { get; }

    /// <summary>The worlds that <see cref="Run"/> has tried, with their results.</summary>
    public ImmutableArray<(DrawnWorld World, ProbeResult Result)> Results { get; private set; } = [];

    /// <summary>The results in which all designs were measured.</summary>
    public IEnumerable<(DrawnWorld World, Ranking Ranking)> Ranked =>
        from entry in Results
        where entry.Result.Ranking is not null
        select (entry.World, entry.Result.Ranking!);

    public void Run(IEnumerable<DrawnWorld> worlds, MeasureProbes measure)
    {
        Probe[] probes =
            [.. worlds.Select(world => new Probe(null, Question.Designs.Values, Replications: 1) { World = world })];
        Results = [.. probes.Select(probe => probe.World!).Zip(measure(probes))];
    }

    /// <summary>Orders the settings by their effect on whether a design wins, the largest first.</summary>
    /// <remarks>
    /// The effects are the slopes of a linear regression of the outcome on the positions: 1 for a win, 0 for a tie and
    /// -1 for a loss. If all worlds have the same outcome, the design's lead orders the settings, and none is clear.
    /// </remarks>
    /// <returns>Nothing if the worlds are too few for the regression.</returns>
    public DecidingSetting[] RankSettings(string design)
    {
        var worlds = Ranked.ToArray();
        if (worlds.Length < 3 * Ranges.Length)
        {
            return [];
        }

        double[][] positions = [.. worlds.Select(entry => entry.World.Positions)];
        double[] leads = [.. worlds.Select(entry => entry.Ranking.ComputeLead(design))];
        double[] outcomes = [.. leads.Select(lead => Math.Abs(lead) > Ranking.DefaultMargin ? Math.Sign(lead) : 0)];
        var hasOutcomes = outcomes.Distinct().Count() > 1;
        var fit = MultipleRegression.QR(positions, hasOutcomes ? outcomes : leads, intercept: true);
        double[] slopes = fit[1..];

        // The positions of a Latin hypercube are nearly uncorrelated, and each has the variance 1/12.
        var squaredResiduals = positions.Zip(outcomes, (row, outcome) =>
            Math.Pow(outcome - fit[0] - row.Zip(slopes, (position, slope) => position * slope).Sum(), 2));
        var standardError = Math.Sqrt(12 * squaredResiduals.Sum() / (worlds.Length - fit.Length) / worlds.Length);
        return
        [
            .. from slope in slopes.Index()
               let effect = Math.Abs(slope.Item)
               orderby effect descending
               select new DecidingSetting(slope.Index, slope.Item > 0, hasOutcomes && effect > 2 * standardError),
        ];
    }

    /// <summary>Draws one position from each of the equal parts of a range, in random order.</summary>
    private static double[] DrawStrata(RandomStream stream)
    {
        double[] positions = [.. Enumerable.Range(0, WorldCount).Select(i => (i + stream.NextDouble()) / WorldCount)];
        stream.Shuffle<double>(positions);
        return positions;
    }

    /// <summary>Returns false for a setting that the user's files or variants determine.</summary>
    private bool IsDrawn(Assumption assumption)
    {
        var world = Question.Baseline.Settings.World;
        var isFromFile = assumption.Key == "network.mec-nodes" && world.BackboneFile is not null;
        return assumption.WorldTitle is not null
            && !isFromFile
            && !Question.Designs.Variants.Any(variant => variant.Sets(assumption.Key));
    }

    /// <summary>Returns the range of a setting's alternatives or, for the sites, the sizes of the city.</summary>
    private WorldRange FindRange(Assumption assumption)
    {
        var settings = Question.Baseline.Settings;
        var value = assumption.GetNumber(Question.Baseline);
        var range = new WorldRange(assumption, value * assumption.Factors.Min(), value * assumption.Factors.Max());
        return assumption.Key switch
        {
            "network.mec-nodes" when Question.IsAboutCity && settings.Compare.CitySites.Min() < value =>
                range with { Low = settings.Compare.CitySites.Min(), High = value },

            // A shard of fixed size needs its MEC nodes in every world.
            "network.mec-nodes" => range with
            {
                Low = Math.Max(range.Low, settings.World.Shards * (settings.World.Gmuc.ShardMecNodes ?? 1)),
            },
            var key when ScenarioKeys.Get(key).Kind == KeyKind.Whole => range with { Low = Math.Max(1, range.Low) },
            _ => range,
        };
    }
}
