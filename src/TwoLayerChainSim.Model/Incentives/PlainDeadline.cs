using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>
/// The baseline for incentives: nobody is paid, every device trains at full speed, and the slowest ones give up at a
/// deadline. It shows how much of an incentive's effect comes merely from leaving out slow devices.
/// </summary>
/// <remarks>Each episode's deadline is a quantile of the candidates' training times, so it fits any devices.</remarks>
internal sealed class PlainDeadline(PlainDeadlineOptions options) : IIncentive
{
    /// <summary>The baseline's entry in <see cref="IncentiveCatalog"/>.</summary>
    public static IncentiveEntry Entry { get; } = new(
        "deadline", "Nobody is paid, and the slowest devices give up at a deadline", "Nishio 2019; [P] baseline",
        context => new PlainDeadline(context.Options.PlainDeadline))
    {
        Style = new PlotStyle("Plain deadline", PlotStyle.Purple, Dash: "12 3", Marker.TriangleDown, IsOpen: true),
    };

    /// <inheritdoc/>
    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        if (jobs.Count == 0)
        {
            return [];
        }

        var devicesInTime = Rounding.Up(options.Share * jobs.Count);
        var deadlineSeconds = jobs.Select(GetTrainingSeconds).Order().ElementAt(devicesInTime - 1);
        return [.. jobs.Select(job => CreateTerms(job, deadlineSeconds))];
    }

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Due(EpisodeWork work) => [];

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Settle(EpisodeWork work) => [];

    private static double GetTrainingSeconds(DeviceJob job) => job.TrainingCycles / job.FrequencyMaxHz;

    private static DeviceTerms CreateTerms(DeviceJob job, double trainingDeadlineSeconds)
    {
        // DeadlineSeconds limits training and consensus together. So a device that trains in time is also granted the
        // time for its consensus work; a slower device is not, and is late.
        var isInTime = GetTrainingSeconds(job) <= trainingDeadlineSeconds;
        var consensusSeconds = isInTime ? job.ConsensusCycles / job.FrequencyMaxHz : 0;
        return new DeviceTerms(job.Device) { DeadlineSeconds = trainingDeadlineSeconds + consensusSeconds };
    }
}
