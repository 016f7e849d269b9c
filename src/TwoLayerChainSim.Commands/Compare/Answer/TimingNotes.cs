using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The statements of a comparison about what its timing runs covered.</summary>
/// <param name="verdict">The deployment for which the verdict is.</param>
internal sealed class TimingNotes(ComparisonResult results, PointResult verdict)
{
    private const double FarBehindFactor = 1.5;

    public IEnumerable<StudyFinding> List()
    {
        // A missing design could have been the fastest, unless it is far behind at a smaller size.
        var omitted = (
            from result in results.Studies
            from run in result.Study.TooCostly.DistinctBy(run => run.Key.Scheme)
            let design = run.Key.Scheme
            let world = run.Scenario.Settings.World
            let limit = result.Study.Kind == StudyKind.City
                ? $"from {world.MecNodes} sites on"
                : $"with {world.DevicesPerMec} devices per site (compare.delay-devices forces it)"
            let matters = result.Study.Kind == results.Plan.VerdictKind
                && !verdict.Has(design) && !result.Points.Any(point => IsFarBehind(design, point))
            group matters by (Limit: limit, Label: results.Legend.Label(design)))
            .ToLookup(design => design.Contains(true), design => design.Key);
        string[] setup = [DescribeEpisodes(), DescribeUntrained(), .. Describe(omitted[false])];
        return
        [
            .. Caveat.From(CaveatKind.TooCostly, Describe(omitted[true])),
            .. StudyFinding.From("timing", Importance.Setup, string.Join(' ', setup.Where(text => text.Length > 0))),
            .. StudyFinding.FromSetting("timing", DescribeShards()),
        ];
    }

    private static bool IsFarBehind(string design, PointResult point) =>
        point.FindMean(design, Metrics.Delay) > FarBehindFactor * point.Rank(Metrics.Delay).Designs[0].Mean;

    private static IEnumerable<string> Describe(IEnumerable<(string Limit, string Label)> omitted) =>
        from design in omitted
        group design.Label by design.Limit into designs
        select $"Too costly to simulate {designs.Key}: {Phrases.Join(designs)}.";

    private static bool HasMalfunction(PointResult? point) => point is not null && point.Designs
        .Select(run => new ObservedPoint(Label: "", run, Counts: []))
        .Any(design => design.HasMalfunction && !design.Scheme.IgnoresAttacks);

    private string DescribeEpisodes()
    {
        var run = verdict.Designs[0];
        var episodes = Phrases.Count([run.Scenario.Settings.Episodes - run.WarmUpEpisodes], "episode");
        var warmUp = run.WarmUpEpisodes > 0 ? $" after a warm-up of {run.WarmUpEpisodes}" : "";

        // A city has no malfunctions, unless a variant sets them.
        var lacksMalfunction = !HasMalfunction(verdict);
        return warmUp.Length > 0 || (lacksMalfunction && HasMalfunction(results.Trained))
            ? $"Timed: {episodes}{warmUp}{(lacksMalfunction ? ", without malfunctions" : "")}."
            : string.Empty;
    }

    private string DescribeUntrained() =>
        results.Plan.LacksOtherSizes ? "Own rules are timed only in training runs; sweep gives other sizes."
        : verdict.Designs[0].ReportsScores && NameDesigns(run => !run.Trains) is [_, ..] names
            ? $"Timed without training: {names}."
        : string.Empty;

    /// <summary>Names the designs whose chain the shards divide, if there are others.</summary>
    private string DescribeShards()
    {
        static bool HasShards(PlannedRun run) => run.Scenario.Settings.HasAreaShards;
        var sharded = NameDesigns(HasShards);
        var isCommon = verdict.Designs.All(run => run.Scenario.Settings.World is { Load.Tasks: > 0, Shards: > 1 });
        return isCommon && !verdict.Designs.All(HasShards)
            ? $"The shards apply {(sharded.Length > 0 ? $"only to {sharded}" : "to none of these designs")}."
            : string.Empty;
    }

    private string NameDesigns(Func<PlannedRun, bool> isNamed) =>
        Phrases.JoinFirst(verdict.Designs.Where(isNamed).Select(run => results.Legend.Label(run.Key.Scheme)));
}
