using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>One budget for all payments of an incentive.</summary>
/// <param name="pricing">The incentive that sets the terms. Of its offers in an episode, the last counts.</param>
/// <param name="paysRewards">True if it also pays for blocks and relaying.</param>
internal sealed class BudgetPool(IIncentive pricing, IncentiveContext context, bool paysRewards)
    : IIncentive, IPublisherUtility, IRemembersDevices
{
    /// <summary>The pay of the devices that a site supplies in one turn, as a multiple of its block reward.</summary>
    private const double TurnPerBlockReward = 10;

    /// <summary>All amounts are in micro-tokens, so that the sums are exact.</summary>
    private readonly double _budget = context.Budget is { } tokens
        ? (double)Math.Floor(Rounding.ToDecimal(tokens) * Tokens.MicroPerToken)
        : double.PositiveInfinity;

    private readonly double _blockReward =
        paysRewards ? Tokens.FromTokens(context.Options.Contract.BlockReward).Micro : 0;

    private readonly double _rewardPerBit =
        paysRewards ? context.Options.Contract.RelayReward * Tokens.MicroPerToken / ContractRules.BitsPerMegabyte : 0;

    /// <summary>For each identity, the episodes since its last job in which it was willing to work.</summary>
    private readonly Dictionary<int, int> _idleEpisodes = [];

    /// <summary>The bits and the used updates of all earlier episodes, from which relaying is predicted.</summary>
    private (double Bits, long Updates) _relayed;

    /// <summary>The most bits for which one device is paid in this episode.</summary>
    private double _paidBits;

    /// <summary>The tokens that would have hired every willing device in this episode.</summary>
    public double BudgetForAll { get; private set; }

    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs) =>
        Hire(episode, jobs, getSite: _ => 0, formUnits: HiringUnit.ListSingles, forecast: null).Terms;

    /// <param name="getSite">Returns the site of a device.</param>
    /// <param name="formUnits">Divides a queue into the sets of devices that are of use only together.</param>
    /// <param name="forecast">Null if a device's work does not depend on the others.</param>
    /// <returns>The terms, and the jobs for which they were agreed.</returns>
    public (IReadOnlyList<DeviceJob> Jobs, IReadOnlyList<DeviceTerms> Terms) Hire(
        int episode, IReadOnlyList<DeviceJob> jobs, Func<int, int> getSite,
        Func<int[], IEnumerable<HiringUnit>> formUnits, WorkForecast? forecast)
    {
        var relayedBits = _relayed.Updates > 0 ? _relayed.Bits / _relayed.Updates : forecast?.RelayedBits ?? 0;
        var recruitment = new Recruitment(pricing, episode, jobs, forecast)
        {
            GetSite = getSite,
            BlockReward = _blockReward,
            RelayReward = relayedBits * _rewardPerBit,
        };

        var queue = Rank(recruitment, episode);
        var team = recruitment.Price(queue);
        BudgetForAll = team.Bill / Tokens.MicroPerToken;
        if (team.Bill > _budget)
        {
            team = context.Hiring == Hiring.FillBudget
                ? recruitment.FillBudget([.. formUnits(queue)], _budget)
                : recruitment.HireFront(queue, _budget);
        }

        foreach (var terms in team.Terms)
        {
            _idleEpisodes[terms.Device] = terms.TakesPart
                ? 0
                : _idleEpisodes.GetValueOrDefault(terms.Device) + (terms.Refusal == Refusal.NotHired ? 1 : 0);
        }

        // Shards pay independently, so each device's reward for relaying has its own limit.
        var share = Math.Floor((_budget - team.FixedBill) / Math.Max(1, team.Size));
        _paidBits = _rewardPerBit > 0 ? share / _rewardPerBit : 0;
        return (team.Jobs, team.Terms);
    }

    public IReadOnlyList<Payment> Due(EpisodeWork work) => pricing.Due(LimitRelaying(work));

    public IReadOnlyList<Payment> Settle(EpisodeWork work)
    {
        var used = work.Used.ToHashSet();
        _relayed.Bits += work.D2dBits.Where(sent => used.Contains(sent.Device)).Sum(sent => sent.Bits);
        _relayed.Updates += used.Count;
        return pricing.Settle(LimitRelaying(work));
    }

    public void Forget(int device)
    {
        _idleEpisodes.Remove(device);
        (pricing as IRemembersDevices)?.Forget(device);
    }

    public double ComputeUtility(IEnumerable<int> used, double paid) =>
        ((IPublisherUtility)pricing).ComputeUtility(used, paid);

    /// <remarks>
    /// By price per sample alone, the same devices would get all jobs: the smallest under the game, whose pay is cubic
    /// in the work, and the largest under the contract, whose pay hardly depends on it.
    /// </remarks>
    private int[] Rank(Recruitment recruitment, int episode)
    {
        var lots = context.Streams.Stream("hiring-order", context.Task, episode);
        if (context.Hiring == Hiring.CheapestFirst)
        {
            return recruitment.RankByPrice(lots, getPriority: _ => 1);
        }

        // The contract's order favours large devices, which is harmless only if all hold similar data.
        if (pricing is not IPricesWork && !context.MaySitesDiffer)
        {
            return recruitment.RankByPrice(lots, getPriority: device => 1 + _idleEpisodes.GetValueOrDefault(device));
        }

        // Few full sites leave more of the budget for devices, but miss the classes that only other sites hold.
        var turnLength = context.MaySitesDiffer ? 1 : TurnPerBlockReward * recruitment.DevicesPerBlock;
        return recruitment.RankByLot(lots, (int)Math.Clamp(turnLength, 1, int.MaxValue));
    }

    private EpisodeWork LimitRelaying(EpisodeWork work) =>
        work with { D2dBits = [.. work.D2dBits.Select(sent => (sent.Device, (long)Math.Min(sent.Bits, _paidBits)))] };
}
