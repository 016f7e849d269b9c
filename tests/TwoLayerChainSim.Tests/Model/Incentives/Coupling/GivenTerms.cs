using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Tests.Model.Incentives.Coupling;

/// <summary>An incentive with terms supplied by a test; it records the calls that it receives.</summary>
/// <param name="terms">The terms of a job.</param>
internal sealed class GivenTerms(Func<DeviceJob, DeviceTerms> terms) : IIncentive
{
    public Func<EpisodeWork, IReadOnlyList<Payment>> Dues { get; init; } = _ => [];

    public List<DeviceJob> Jobs { get; } = [];

    public List<EpisodeWork> Works { get; } = [];

    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        Jobs.AddRange(jobs);
        return [.. jobs.Select(terms)];
    }

    public IReadOnlyList<Payment> Due(EpisodeWork work) => Dues(work);

    public IReadOnlyList<Payment> Settle(EpisodeWork work)
    {
        Works.Add(work);
        return Due(work);
    }
}
