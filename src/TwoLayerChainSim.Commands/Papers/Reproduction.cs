namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// Base class for recomputing a figure or table of a paper and checking the paper's claims about it. To add one, derive
/// a class and list it in <see cref="ReproductionCatalog"/>.
/// </summary>
/// <param name="id">Paper and figure as printed, e.g. <c>wang2022/fig2</c>.</param>
/// <param name="title">A short description of the figure.</param>
/// <param name="source">The citation of the paper and the figure.</param>
internal abstract class Reproduction(string id, string title, string source)
{
    /// <summary>Paper and figure as printed, e.g. <c>wang2022/fig2</c>.</summary>
    public string Id => id;

    /// <summary>A short description of the figure.</summary>
    public string Title => title;

    /// <summary>The citation of the paper and the figure.</summary>
    public string Source => source;

    /// <summary>
    /// True if the reproduction runs full network simulations from scenarios. It then takes about a minute instead of a
    /// second. Default false.
    /// </summary>
    public virtual bool RunsScenarios => false;

    /// <summary>Computes the figure and checks its claims.</summary>
    /// <param name="settings">The seed and the number of replications.</param>
    public abstract ReproductionResult Run(ReproductionSettings settings);

    /// <summary>Lists the runs of scenarios that <see cref="Run"/> makes; none if they are not known before.</summary>
    internal virtual IEnumerable<PlannedRun> PlanRuns(ReproductionSettings settings) => [];
}

/// <summary>Settings common to all reproductions.</summary>
internal sealed record ReproductionSettings
{
    /// <summary>Seed of all random streams. Default 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Number of replications of random experiments, at least 2. Default 100.</summary>
    public int Replications { get; init; } = 100;

    /// <summary>
    /// Number of replications that run in parallel, at least 1; does not affect results. Default: the number of
    /// processors.
    /// </summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Folder with training images in IDX format; null (the default) for generated digits.</summary>
    public string? Data { get; init; }

    /// <summary>Scenario overrides, each as <c>key=value</c>. Default: none.</summary>
    internal ImmutableArray<string> Overrides { get; init; } = [];

    /// <summary>A description of the training images for reports.</summary>
    internal string Images => Data is null ? "Generated digits" : $"Images of {new DirectoryInfo(Data).Name}";

    /// <summary>Returns the random streams of one replication.</summary>
    /// <param name="replication">Its index, from 0.</param>
    public RandomStreams Streams(int replication) => new(Seed, replication);

    /// <summary>Simulates each replication.</summary>
    /// <param name="simulate">Computes the result of a replication from its streams; may run on any thread.</param>
    /// <param name="most">Maximum number of replications. Default: no limit.</param>
    internal T[] Replicate<T>(Func<RandomStreams, T> simulate, int most = int.MaxValue)
    {
        // A single replication runs on the calling thread. Two or more run in parallel.
        const int maxSequentialCount = 1;
        return ParallelLoop.Array(
            Math.Min(Replications, most), replication => simulate(Streams(replication)), maxSequentialCount, Threads);
    }
}

/// <summary>The output of a reproduction.</summary>
/// <param name="Claims">The paper's claims with their verdicts.</param>
/// <param name="Choices">Notes on the choices made where the paper is silent, one sentence each.</param>
internal sealed record ReproductionResult(
    IReadOnlyList<Figure> Figures, IReadOnlyList<Claim> Claims, params IReadOnlyList<string> Choices)
{
    /// <summary>What a reader must know before quoting the result. Even the short answer prints it.</summary>
    internal IReadOnlyList<string> Caveats { get; init; } = [];
}

/// <summary>A reproduction together with its result.</summary>
internal sealed record ReproductionRun(Reproduction Reproduction, ReproductionResult Result)
{
    /// <summary>All checks: the result of each claim under each reading.</summary>
    internal IEnumerable<(Claim Claim, Finding Finding)> Findings =>
        Result.Claims.SelectMany(claim => claim.Findings, (claim, finding) => (claim, finding));

    /// <summary>A sentence that counts the checks by verdict.</summary>
    public string Summary
    {
        get
        {
            var counts = Findings.GroupBy(row => row.Finding.Verdict).OrderBy(group => group.Key)
                .Select(group => $"{group.Count()} {VerdictTables.GetName(group.Key)}");
            var claims = Result.Claims.Count;
            var checks = Findings.Count();
            var readings = checks > claims ? $", checked under several readings ({checks} checks)" : "";
            return $"{Reproduction.Id}: {claims} claim{(claims == 1 ? "" : "s")}{readings}: "
                + $"{string.Join(", ", counts)}.";
        }
    }
}
