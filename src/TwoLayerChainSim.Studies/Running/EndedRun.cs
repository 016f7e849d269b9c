using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>A run that has ended, with the reports of its episodes and the verdicts on its ledgers.</summary>
internal sealed record EndedRun(SchemeRun Run, List<EpisodeReport> Reports, ImmutableArray<ChainVerdict> Ledgers)
{
    public bool HasStopped => PointStatuses.HasStopped(Ledgers, Run.World.Outages.Report);

    public static EndedRun Execute(SchemeRun run, CancellationToken cancellation)
    {
        var reports = new List<EpisodeReport>();
        run.EpisodeCompleted += reports.Add;
        return new(run, reports, run.Execute(cancellation));
    }
}
