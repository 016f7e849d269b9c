using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>
/// The market in which edge servers (MEC nodes) buy sensing data from their devices (Hu et al. 2021, Sec. IV-B).
/// </summary>
/// <remarks>
/// <para>
/// A datum is a small group of a device's samples. The edge server pays the device two amounts for it. The "value" v is
/// the amount that the device asks in return for its loss of privacy. The "profit" s is the amount that the server
/// offers on top.
/// </para>
/// <para>
/// For each datum, the device first sends its pricing rule, which states the v that it will ask for at each s. The edge
/// server then offers an s or stays silent. The device declines an offer on which it would lose. Otherwise it submits
/// the datum with a probability that depends on the offer, and is paid at once. Unsold data are offered again in the
/// next episode.
/// </para>
/// </remarks>
internal sealed class DataMarket
{
    private readonly SimulatedWorld _world;
    private readonly CrowdsensingOptions _options;
    private readonly TaskPayments _payments;
    private readonly Dictionary<int, List<SensedDatum>> _unsoldByDevice;

    /// <summary>The outcome of a negotiation with each device, which is the same for all its data.</summary>
    private readonly Dictionary<int, SubmissionTerms> _terms;
    private readonly Dictionary<int, List<SensedDatum>> _boughtByCell;
    private readonly Dictionary<int, Tokens> _income = [];

    /// <summary>Creates a market in which the devices still own all their data.</summary>
    public DataMarket(SimulatedWorld world, FederatedTask task, CrowdsensingOptions options, TaskPayments payments)
    {
        _world = world;
        _options = options;
        _payments = payments;
        var devices = world.DevicesOf(task);
        _unsoldByDevice = devices.ToDictionary(
            device => device,
            device => SensedDatum.Divide(device, task.Learning.SamplesOf(device), options.DatumSamples).ToList());
        _terms = devices.ToDictionary(device => device, ComputeTerms);
        _boughtByCell = task.Cells.ToDictionary(cell => cell, _ => new List<SensedDatum>());
    }

    /// <summary>Number of samples that the edge servers hold in total.</summary>
    public int SamplesHeld => _boughtByCell.Values.Sum(data => data.Sum(datum => datum.Samples));

    /// <summary>Returns the data that an edge server has bought so far.</summary>
    public CollectedData GetHeldData(int cell) => new(cell, [.. _boughtByCell[cell]]);

    /// <summary>Returns a device's income in the current episode.</summary>
    public Tokens Income(int device) => _income.GetValueOrDefault(device);

    /// <summary>Sets the devices' incomes to zero at the start of an episode.</summary>
    public void ResetIncome() => _income.Clear();

    /// <summary>
    /// Lets the devices of a cell that were selected for this episode negotiate the sale of their remaining data,
    /// concurrently. A device that drops out sells nothing in this episode.
    /// </summary>
    public Task Collect(Episode episode, int cell)
    {
        var selected = episode.Sample.Filter(_world.DevicesIn(cell, episode.Task));
        foreach (var device in selected)
        {
            episode.Participation.DrawDropOut(device);
        }

        var sellers = selected.Where(device => !episode.Participation.GivesUp(device));
        return _world.ForEach(sellers, device => Offer(episode, device, cell));
    }

    /// <summary>Tries to sell a device's remaining data to its edge server, one datum at a time.</summary>
    private async Task Offer(Episode episode, int device, int cell)
    {
        var terms = _terms[device];
        var stableId = _world.Topology.Devices[device].StableId;
        var draws = _world.Streams.Stream("data-submission", stableId, episode.Number);
        foreach (var datum in _unsoldByDevice[device].ToArray())
        {
            if (!episode.IsUp(cell) || !await Negotiate(episode, device, cell, terms))
            {
                // The next datum would get the same answer, so the device stops for this episode.
                return;
            }

            var keepsDatum = draws.NextDouble() >= terms.Probability;
            var sizeBits = datum.Samples * _options.SampleSizeBits;
            if (keepsDatum || !await episode.UploadWhileUp(cell, device, () => episode.Upload(device, sizeBits)))
            {
                _payments.Release(cell, terms.Payment);
                continue;
            }

            _payments.PayDevice(cell, device, terms.Payment);
            _income[device] = Income(device) + terms.Payment;
            _unsoldByDevice[device].Remove(datum);
            var behaves = _world.IsMalicious[device] && episode.Number < _world.Options.Attacks.FirstEpisode;
            _boughtByCell[cell].Add(datum with { IsUntampered = behaves });
            var report = episode.Crowdsensing!;
            episode.Crowdsensing = report with
            {
                DataSubmitted = report.DataSubmitted + 1,
                SamplesSubmitted = report.SamplesSubmitted + datum.Samples,
                SensingPayment = report.SensingPayment + terms.Payment,
            };
        }
    }

    /// <summary>Sends the device's rule and waits for an offer. An agreement leaves the payment reserved.</summary>
    /// <returns>False if no offer came in time or the device declined it.</returns>
    private async Task<bool> Negotiate(Episode episode, int device, int cell, SubmissionTerms terms)
    {
        var start = _world.Simulator.Now;
        await episode.Upload(device, _options.MessageSizeBits);

        // The offer and the timeout race each other; the first one ends the wait.
        var answered = new Completion(_world.Simulator);
        var isInTime = false;
        void EndWait(bool hasOffer)
        {
            if (!answered.IsCompleted)
            {
                isInTime = hasOffer;
                answered.Complete();
            }
        }

        _world.Simulator.After(_options.ReplyTimeout, () => EndWait(hasOffer: false));
        var isOffered = terms.IsOffered && _payments.Reserve(cell, terms.Payment);
        if (isOffered)
        {
            _ = _world.Simulator.Spawn(async () =>
            {
                await episode.Download(device, _options.MessageSizeBits);
                EndWait(hasOffer: true);
            });
        }

        await answered;
        var isAgreed = isInTime && terms.IsAccepted;
        if (isOffered && !isAgreed)
        {
            _payments.Release(cell, terms.Payment);
        }

        var report = episode.Crowdsensing!;
        episode.Crowdsensing = report with
        {
            Negotiations = report.Negotiations + 1,
            Refusals = report.Refusals + (isAgreed ? 0 : 1),
            NegotiationTime = report.NegotiationTime + (_world.Simulator.Now - start),
        };
        return isAgreed;
    }

    /// <summary>Computes the terms of the negotiation between a device and its edge server.</summary>
    /// <remarks>
    /// The server earns extra by leaking the data that it buys. The degree of this leakage is drawn once for each
    /// device, uniformly from [0, 1).
    /// </remarks>
    private SubmissionTerms ComputeTerms(int device)
    {
        var leakage = _world.Streams.Stream("privacy-leakage", _world.Topology.Devices[device].StableId).NextDouble();
        return SubmissionTerms.Of(_options.Submission with { PrivacyLeakage = leakage }, _options.Solution);
    }
}
