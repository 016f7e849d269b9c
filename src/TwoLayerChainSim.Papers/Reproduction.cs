using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Papers;

/// <summary>A figure or table of a paper that can be run again. A new one is a file here and a line in the catalogue.</summary>
/// <param name="id">Paper and figure as printed, e.g. <c>wang2022/fig2</c>.</param>
/// <param name="title">What the figure shows, in a few words.</param>
/// <param name="source">Paper and place.</param>
public abstract class Reproduction(string id, string title, string source)
{
    /// <summary>Paper and figure as printed, e.g. <c>wang2022/fig2</c>.</summary>
    public string Id => id;

    /// <summary>What the figure shows, in a few words.</summary>
    public string Title => title;

    /// <summary>Paper and place.</summary>
    public string Source => source;

    /// <summary>Whether it runs scenarios, which takes a minute rather than a second. Default false.</summary>
    public virtual bool RunsScenarios => false;

    /// <summary>Runs it.</summary>
    /// <param name="settings">Seed and number of replications of what is random.</param>
    public abstract ReproductionResult Run(ReproductionSettings settings);
}

/// <summary>How reproductions are run.</summary>
public sealed record ReproductionSettings
{
    /// <summary>Seed of all random streams. Default 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Replications of what is random, at least 2. Default 100.</summary>
    public int Replications { get; init; } = 100;

    /// <summary>Replications at the same time, at least 1; does not affect results. Default: the number of processors.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Folder with images for figures in which devices train. Default: none, they have generated digits.</summary>
    public string? Data { get; init; }

    /// <summary>What the scenarios of figures have otherwise, each <c>key=value</c>. Default: nothing.</summary>
    internal ImmutableArray<string> Changes { get; init; } = [];

    /// <summary>The images in words.</summary>
    internal string Images => Data is null ? "Generated digits" : $"Images of {new DirectoryInfo(Data).Name}";

    /// <summary>The random streams of one replication.</summary>
    /// <param name="replication">Its index, from 0.</param>
    public RandomStreams Streams(int replication) => new(Seed, replication);

    /// <summary>Simulates each replication.</summary>
    /// <param name="simulate">Makes the result of one from its streams; may run on any thread.</param>
    /// <param name="most">More replications than this take longer than they tell. Default no limit.</param>
    internal T[] Replicate<T>(Func<RandomStreams, T> simulate, int most = int.MaxValue) => ParallelLoop.Array(
        Math.Min(Replications, most), replication => simulate(Streams(replication)), small: 1, Threads);
}

/// <summary>What a reproduction gives.</summary>
/// <param name="Claims">The claims of the paper, judged.</param>
/// <param name="Choices">What was chosen where the paper states nothing, a sentence each.</param>
public sealed record ReproductionResult(
    IReadOnlyList<Figure> Figures, IReadOnlyList<Claim> Claims, params IReadOnlyList<string> Choices);

/// <summary>A reproduction that was run.</summary>
public sealed record ReproductionRun(Reproduction Reproduction, ReproductionResult Result)
{
    /// <summary>What became of each claim under each reading.</summary>
    internal IEnumerable<(Claim Claim, Finding Finding)> Findings =>
        Result.Claims.SelectMany(claim => claim.Findings, (claim, finding) => (claim, finding));

    /// <summary>How many findings have each verdict, in a sentence.</summary>
    public string Summary
    {
        get
        {
            var counts = Findings.GroupBy(row => row.Finding.Verdict).OrderBy(group => group.Key)
                .Select(group => $"{group.Count()} {VerdictTables.Word(group.Key)}");
            var (claims, checks) = (Result.Claims.Count, Findings.Count());
            var readings = checks > claims ? $", checked under several readings ({checks} checks)" : "";
            return $"{Reproduction.Id}: {claims} claim{(claims == 1 ? "" : "s")}{readings}: {string.Join(", ", counts)}.";
        }
    }
}
