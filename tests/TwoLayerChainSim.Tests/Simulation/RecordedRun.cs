using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A run that remembers causes, with the critical path of each episode.</summary>
internal sealed record RecordedRun(
    ImmutableArray<(EpisodeReport Report, CriticalPath? Path)> Episodes, SimulatedWorld World)
{
    /// <param name="changes">Resources that are slower or faster than the scenario says.</param>
    public static RecordedRun Of(
        ResolvedScenario scenario, int replication, params ImmutableArray<ResourceChange> changes)
    {
        var recorder = new CauseRecorder(new LadderCalendar(), changes);
        var run = new RunFactory(scenario, data: null, () => recorder).Create(replication);
        var episodes = ImmutableArray.CreateBuilder<(EpisodeReport, CriticalPath?)>();
        run.EpisodeCompleted += report =>
            episodes.Add((report, CriticalPath.To(recorder.Current, report.EndedAt - report.Delay.Total)));
        run.Execute(CancellationToken.None);
        return new(episodes.ToImmutable(), run.World);
    }
}
