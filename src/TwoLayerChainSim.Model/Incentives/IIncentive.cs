using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>
/// An incentive mechanism for the devices of a learning task. Before each episode it agrees terms with them; after the
/// episode it pays them. One instance serves one task of one run, so it may keep state.
/// </summary>
public interface IIncentive
{
    /// <summary>Agrees terms with the candidate devices; called once per episode, before training.</summary>
    /// <param name="episode">Episode number, from 1.</param>
    /// <param name="jobs">The work that each candidate would have to do.</param>
    /// <returns>The terms of each candidate, in the same order.</returns>
    IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs);

    /// <summary>
    /// Computes the payments that are due for some work, so that a block can list them. It changes no state.
    /// </summary>
    /// <param name="work">The work that the block would record.</param>
    IReadOnlyList<Payment> Due(EpisodeWork work);

    /// <summary>Makes the payments that are due; called once, after each episode.</summary>
    /// <returns>The payments made, all positive.</returns>
    IReadOnlyList<Payment> Settle(EpisodeWork work);
}

/// <summary>The work that a candidate device would have to do in an episode.</summary>
/// <param name="ConsensusCycles">
/// Processor cycles that its part in the consensus is expected to take; 0 when it has none.
/// </param>
/// <param name="FrequencyMaxHz">Its highest CPU frequency in Hz.</param>
/// <param name="Reputation">Its recorded reputation, [0, 1]; the neutral 0.5 if the scheme records none.</param>
public readonly record struct DeviceJob(
    int Device, double TrainingCycles, double ConsensusCycles, double FrequencyMaxHz, double Reputation = 0.5)
{
    /// <summary>True if the device was chosen for all its samples, so that a derived deadline must suit it.</summary>
    internal bool IsHired { get; init; }
}

/// <summary>The terms agreed with a device for an episode. The defaults are the terms without an incentive.</summary>
public sealed record DeviceTerms(int Device)
{
    /// <summary>False when the device abstains or the incentive excludes it.</summary>
    public bool TakesPart { get; init; } = true;

    /// <summary>
    /// The reason why the device does not take part, or works on other terms than first offered; otherwise empty.
    /// </summary>
    public string Reason { get; init; } = "";

    /// <summary>CPU frequency for training, in Hz; null for the device's own frequency.</summary>
    public double? TrainingHz { get; init; }

    /// <summary>
    /// CPU frequency for validating updates and processing consensus messages, in Hz. If null, the device validates at
    /// its own frequency and messages take the time that the scenario sets.
    /// </summary>
    public double? ConsensusHz { get; init; }

    /// <summary>Share of its samples that it trains on, (0, 1].</summary>
    public double TrainingShare { get; init; } = 1;

    /// <summary>
    /// Limit in seconds on the computing time for training and the expected consensus work; null for no limit. A device
    /// that exceeds it is late: its update is not used and it leaves the episode.
    /// </summary>
    public double? DeadlineSeconds { get; init; }

    internal Quote? Quote { get; init; }

    /// <summary>The kind of <see cref="Reason"/> for a trusted device that does not take part.</summary>
    internal Refusal? Refusal { get; init; }

    /// <summary>True if the device gets no offer because of its reputation.</summary>
    internal bool IsDistrusted { get; init; }

    /// <summary>Returns the terms with other frequencies; null keeps one. The offer and the deadline stay.</summary>
    internal DeviceTerms WithFrequencies(double? trainingHz, double? consensusHz) => this with
    {
        TrainingHz = trainingHz ?? TrainingHz,
        ConsensusHz = consensusHz ?? ConsensusHz,

        // In the contract's model, the cost of training grows with the square of the frequency.
        Quote = Quote?.Costs is var (training, other) && trainingHz / TrainingHz is { } ratio
            ? Quote with { Costs = (training * ratio * ratio, other) }
            : Quote,
    };
}

/// <summary>The work that the devices of a task did in an episode.</summary>
/// <param name="Episode">Episode number, from 1.</param>
/// <param name="Used">Devices whose update went into the new global model; none when no block was decided.</param>
/// <param name="Late">Devices that took part and missed their deadline.</param>
public sealed record EpisodeWork(int Episode, IReadOnlyList<int> Used, IReadOnlyList<int> Late)
{
    /// <summary>Devices whose update a block records as rejected by the update check.</summary>
    public IReadOnlyList<int> Refused { get; init; } = [];

    /// <summary>Devices that get no pay, because their update failed the test of <see cref="FreshWork"/>.</summary>
    internal IEnumerable<int> NotFresh { get; init; } = [];

    /// <summary>The updates of all participants, including the late ones.</summary>
    public IReadOnlyList<LocalUpdate> Updates { get; init; } = [];

    /// <summary>Training time in seconds for each entry of <see cref="Updates"/>.</summary>
    public IReadOnlyList<double> TrainingSeconds { get; init; } = [];

    /// <summary>In the two-layer scheme, the proposer of each cell's block that reached the global chain.</summary>
    public IReadOnlyList<Account> Proposers { get; init; } = [];

    /// <summary>
    /// The bits that each device broadcast over device-to-device links, ordered by device. Only the cells whose block
    /// reached the global chain are included.
    /// </summary>
    public IReadOnlyList<(int Device, long Bits)> D2dBits { get; init; } = [];
}

/// <summary>An amount paid to an account.</summary>
public readonly record struct Payment(Account Payee, Tokens Amount);

/// <summary>No incentive: every device works at its own frequency and nobody is paid.</summary>
internal sealed class NoIncentive : IIncentive
{
    /// <summary>This incentive's entry in <see cref="IncentiveCatalog"/>.</summary>
    /// <remarks>Its factory reads <c>Instance</c> only when it is called, after both are initialised.</remarks>
    public static IncentiveEntry Entry { get; } = new(
        "none", "Every device works at its own frequency and nobody is paid", "[P]", _ => Instance!)
    {
        Style = new PlotStyle(Label: "No incentive", PlotStyle.Black, Dash: "2 2", Marker.Circle, IsOpen: true),
    };

    /// <summary>The shared, stateless instance.</summary>
    public static NoIncentive Instance { get; } = new();

    /// <inheritdoc/>
    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs) =>
        [.. jobs.Select(job => new DeviceTerms(job.Device))];

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Due(EpisodeWork work) => [];

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Settle(EpisodeWork work) => [];
}
