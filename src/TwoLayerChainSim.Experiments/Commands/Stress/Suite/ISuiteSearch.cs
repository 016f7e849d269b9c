using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Commands.Stress.Suite;

/// <summary>The way in which a version of the attack suite finds breaking points.</summary>
/// <remarks>
/// A search has no state of its own. It derives the next runs from the stored results, which is why it can be resumed
/// and split over machines.
/// </remarks>
internal interface ISuiteSearch
{
    /// <summary>Returns the runs that a series needs next; none if its search has ended.</summary>
    SearchRound PlanRound(AttackSeries series);

    /// <summary>Returns the breaking point of one <see cref="SuiteCase"/>.</summary>
    /// <param name="series">All series of that case.</param>
    BreakingPoint Conclude(IEnumerable<AttackSeries> series);
}
