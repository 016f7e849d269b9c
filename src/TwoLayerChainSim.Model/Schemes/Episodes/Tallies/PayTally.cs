using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Tallies;

/// <summary>Adds up the terms and payments of a run, in a size that does not grow with its episodes.</summary>
internal sealed class PayTally
{
    /// <summary>The most devices in a report. With 4 k + 1 evenly spaced ones, the quartiles are among them.</summary>
    private const int MaxDevices = 201;

    private readonly PayReport _sums = new();
    private readonly Dictionary<int, DeviceTotals> _devices = [];
    private SignedItem[] _items = [];

    /// <summary>Adds a settled episode, if the game or the contract set its terms.</summary>
    public void Add(Episode episode, DeviceOutcomes outcomes)
    {
        if (episode.Task.Incentive is not IPublisherUtility)
        {
            return;
        }

        KeepContract(episode, outcomes);
        _sums.Episodes++;
        var incentive = episode.Task.Incentive;
        _sums.Overspending = Overspending.FindWorst(_sums.Overspending, (incentive as IMayOverspend)?.Overspending);
        if (incentive is BudgetPool pool)
        {
            _sums.BudgetForAll = Math.Max(_sums.BudgetForAll ?? 0, pool.BudgetForAll);
        }

        _sums.Paid += episode.Participation.PaidByIncentive.Sum(payment => payment.Amount.InTokens);
        _sums.RewardedBlocks += episode.Participation.RewardedBlocks;
        _sums.PaidByDesign += episode.Rewards.Sum(payment => payment.Amount.InTokens);
        foreach (var device in outcomes.Devices)
        {
            var terms = episode.Participation.FindTerms(device);
            var totals = _devices.GetValueOrDefault(device);
            totals = totals with
            {
                Device = device,
                IsMalicious = episode.World.IsMalicious[device],
                Samples = episode.Task.Learning.SamplesOf(device),
                Pay = totals.Pay + outcomes.GetIncentivePayment(device),
            };
            if (terms?.Refusal is { } refusal)
            {
                _sums.Refusals[refusal] = _sums.Refusals.GetValueOrDefault(refusal) + 1;
            }
            else if (terms is { TakesPart: true, Quote: { } quote })
            {
                _sums.HiredSamples += totals.Samples * terms.TrainingShare;
                totals = AddWork(totals, quote, episode.Participation.TrainingHz(device), outcomes);
            }

            _devices[device] = totals;
        }
    }

    /// <summary>Returns the report of the episodes so far; null if no device was a candidate.</summary>
    /// <param name="nameDevices">Returns the user's name of each device; null to list no single devices.</param>
    public PayReport? Summarise(SimulatedWorld world, Func<SimulatedWorld, string[]>? nameDevices)
    {
        if (_sums.Hired == 0 && _sums.Refusals.Count == 0)
        {
            return null;
        }

        var listsDevices = nameDevices is not null && world.Streams.Replication == 0 && _sums.Price is not null;
        var devices = listsDevices ? ListDevices(nameDevices!(world)) : [];
        return _sums with { Refusals = new(_sums.Refusals), Items = _items, Devices = devices };
    }

    private DeviceTotals[] ListDevices(string[] names)
    {
        var listed = _devices.Values.Where(one => one.Episodes > 0 || _devices.Count <= MaxDevices);
        DeviceTotals[] ranked = [.. listed.OrderBy(one => one.Pay).ThenBy(one => one.Device)];
        var kept = ranked.Length <= MaxDevices
            ? ranked
            : Enumerable.Range(0, MaxDevices).Select(i => ranked[i * (ranked.Length - 1L) / (MaxDevices - 1)]);
        return [.. kept.Select(one => one with { Name = names.ElementAtOrDefault(one.Device) })];
    }

    private DeviceTotals AddWork(DeviceTotals totals, Quote quote, double hz, DeviceOutcomes outcomes)
    {
        var cycles = outcomes.GetAgreedCycles(totals.Device);
        var isUsed = outcomes.IsUsed(totals.Device);
        var pay = outcomes.GetIncentivePayment(totals.Device);
        _sums.Hired++;
        _sums.Workers += totals.Episodes == 0 ? 1 : 0;
        _sums.Cycles = Extremes.Include(_sums.Cycles, cycles);
        _sums.TrainingHz = Extremes.Include(_sums.TrainingHz, hz);
        if (quote.Prices is { } prices)
        {
            _sums.Price = Extremes.Include(_sums.Price, prices.Training);
        }

        if (isUsed && pay > 0)
        {
            _sums.Pay = Extremes.Include(_sums.Pay, pay);
        }

        return totals with
        {
            Episodes = totals.Episodes + 1,
            UsedUpdates = totals.UsedUpdates + (isUsed ? 1 : 0),
            Cycles = totals.Cycles + cycles,
            TrainingHz = totals.TrainingHz + hz,
            Price = totals.Price + (quote.Prices?.Training ?? 0),
        };
    }

    /// <summary>Keeps one contract. Each episode has other types and items, so their means would mislead.</summary>
    private void KeepContract(Episode episode, DeviceOutcomes outcomes)
    {
        if (episode.Task.Index > 0 || episode.World.Streams.Replication > 0)
        {
            return;
        }

        SignedItem[] items =
        [
            .. from device in outcomes.Devices
               let quote = episode.Participation.FindTerms(device)?.Quote
               where quote?.Item is not null
               group device by (Type: quote.ContractType!.Value, Item: quote.Item!.Value) into same
               orderby same.Key.Type, same.Key.Item.Hz
               select new SignedItem(
                   episode.Number, same.Key.Type, same.Key.Item.Hz, same.Key.Item.Reward.InTokens, same.Count(),
                   same.Count(device => episode.World.IsMalicious[device]),
                   same.Average(outcomes.GetIncentivePayment)),
        ];
        _items = items.Length > 0 ? items : _items;
    }
}
