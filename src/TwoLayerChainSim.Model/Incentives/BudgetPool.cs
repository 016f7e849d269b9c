using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The work besides training that a design expects if certain devices are hired.</summary>
/// <param name="ConsensusCycles">Returns the cycles of a hired device.</param>
/// <param name="Blocks">The most local blocks that earn a reward.</param>
/// <param name="RelayedBits">The bits that a device sends over D2D, as far as the design knows beforehand.</param>
internal sealed record HiredWork(Func<int, double> ConsensusCycles, int Blocks, long RelayedBits);

/// <summary>One budget for all payments of an incentive. It hires by rising price per sample.</summary>
/// <param name="pricing">The incentive that sets the terms. Of its offers in an episode, the last counts.</param>
/// <param name="paysRewards">True if it also pays for blocks and relaying.</param>
internal sealed class BudgetPool(IIncentive pricing, IncentiveContext context, bool paysRewards)
    : IIncentive, IPublisherUtility, IRemembersDevices
{
    /// <summary>All amounts are in micro-tokens, so that the sums are exact.</summary>
    private readonly double _budget = context.Budget is { } tokens
        ? (double)Math.Floor((decimal)tokens * Tokens.MicroPerToken)
        : double.PositiveInfinity;

    private readonly double _blockReward =
        paysRewards ? Tokens.FromTokens(context.Options.Contract.BlockReward).Micro : 0;

    private readonly double _rewardPerBit =
        paysRewards ? context.Options.Contract.RelayReward * Tokens.MicroPerToken / ContractRules.BitsPerMegabyte : 0;

    /// <summary>The bits and the used updates of all earlier episodes, from which relaying is predicted.</summary>
    private (double Bits, long Updates) _relayed;

    /// <summary>The most bits for which one device is paid in this episode.</summary>
    private double _paidBits;

    /// <summary>The tokens that would have hired every willing device in this episode.</summary>
    public double BudgetForAll { get; private set; }

    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs) =>
        Hire(episode, jobs, expectWork: null).Terms;

    /// <param name="expectWork">Null if a device's work does not depend on the others.</param>
    /// <returns>The terms, and the jobs for which they were agreed.</returns>
    public (IReadOnlyList<DeviceJob> Jobs, IReadOnlyList<DeviceTerms> Terms) Hire(
        int episode, IReadOnlyList<DeviceJob> jobs, Func<IReadOnlySet<int>, HiredWork>? expectWork)
    {
        var quoted = pricing.Offer(episode, jobs);

        // The checks depend on who else is hired. With them in the price, the smallest site would get all jobs.
        var willing = quoted.Where(terms => terms.TakesPart).Select(terms => terms.Device).ToHashSet();
        var forTraining = pricing.Offer(episode, AssignWork(jobs, quoted, willing, consensusCycles: _ => 0));
        int[] queue = [.. RankByPrice(episode, jobs, forTraining).Where(willing.Contains)];
        Team Price(int count)
        {
            var hired = queue.Take(count).ToHashSet();
            var work = expectWork?.Invoke(hired);
            var assigned = work is null ? jobs : AssignWork(jobs, quoted, hired, work.ConsensusCycles);
            var terms = pricing.Offer(episode, assigned);
            var agreed = terms.Zip(quoted, (last, first) => hired.Contains(last.Device) ? last : TurnAway(first));
            return CreateTeam(assigned, [.. agreed], work);
        }

        var team = Price(queue.Length);
        BudgetForAll = team.Bill / Tokens.MicroPerToken;
        if (team.Bill > _budget)
        {
            // The range is fixed, so a larger budget never hires fewer devices.
            var tooMany = BoundarySearch.Bisect(0, queue.Length, count => Price(count).Bill > _budget);
            team = Price(tooMany - 1);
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

    public void Forget(int device) => (pricing as IRemembersDevices)?.Forget(device);

    public double ComputeUtility(IEnumerable<int> used, double paid) =>
        ((IPublisherUtility)pricing).ComputeUtility(used, paid);

    /// <summary>All candidates keep a job, so that the contract's types and the game's deadline cover them.</summary>
    private static DeviceJob[] AssignWork(
        IReadOnlyList<DeviceJob> jobs, IReadOnlyList<DeviceTerms> quoted, HashSet<int> hired,
        Func<int, double> consensusCycles) =>
    [
        .. jobs.Zip(quoted, (job, terms) => hired.Contains(job.Device)
            ? job with { ConsensusCycles = consensusCycles(job.Device), IsHired = terms.TrainingShare == 1 }
            : job with { ConsensusCycles = 0 }),
    ];

    /// <summary>A device that has declined keeps its own reason.</summary>
    private static DeviceTerms TurnAway(DeviceTerms quoted) => quoted.TakesPart
        ? new(quoted.Device) { TakesPart = false, Reason = "the budget is spent", Refusal = Refusal.NotHired }
        : quoted;

    /// <summary>Lists the willing devices, the cheapest first. Training cycles are proportional to samples.</summary>
    private int[] RankByPrice(int episode, IReadOnlyList<DeviceJob> jobs, IReadOnlyList<DeviceTerms> quoted)
    {
        var draws = context.Streams.Stream("hiring-order", context.Task, episode);
        var offers = jobs.Zip(quoted, (job, terms) => (job.TrainingCycles, Terms: terms, Lot: draws.NextDouble()));
        return
        [
            .. from offer in offers
               where offer.Terms.TakesPart
               let cycles = offer.TrainingCycles * offer.Terms.TrainingShare
               orderby cycles > 0 ? offer.Terms.Quote!.Offer.Micro / cycles : double.PositiveInfinity, offer.Lot
               select offer.Terms.Device,
        ];
    }

    private Team CreateTeam(IReadOnlyList<DeviceJob> jobs, DeviceTerms[] terms, HiredWork? work)
    {
        var size = terms.Count(device => device.TakesPart);
        var fixedBill = terms.Sum(device => device.Quote?.Offer.Micro ?? 0) + ((work?.Blocks ?? 0) * _blockReward);
        var bits = _relayed.Updates > 0 ? _relayed.Bits / _relayed.Updates : work?.RelayedBits ?? 0;
        return new Team(jobs, terms, size, fixedBill, Bill: fixedBill + (size * bits * _rewardPerBit));
    }

    private EpisodeWork LimitRelaying(EpisodeWork work) =>
        work with { D2dBits = [.. work.D2dBits.Select(sent => (sent.Device, (long)Math.Min(sent.Bits, _paidBits)))] };

    /// <summary>The terms of all candidates if some are hired.</summary>
    /// <param name="FixedBill">The most that updates and blocks can cost.</param>
    /// <param name="Bill">That amount and the expected rewards for relaying.</param>
    private sealed record Team(
        IReadOnlyList<DeviceJob> Jobs, DeviceTerms[] Terms, int Size, double FixedBill, double Bill);
}
