namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The terms of all candidates if some are hired.</summary>
/// <param name="FixedBill">The most that updates and blocks can cost.</param>
/// <param name="Bill">That amount and the expected rewards for relaying.</param>
internal sealed record Team(
    IReadOnlyList<DeviceJob> Jobs, DeviceTerms[] Terms, int Size, double FixedBill, double Bill);

/// <summary>The search for the devices that a budget hires in one episode. Amounts are in micro-tokens.</summary>
internal sealed class Recruitment
{
    private readonly IIncentive _pricing;
    private readonly int _episode;
    private readonly IReadOnlyList<DeviceJob> _jobs;
    private readonly WorkForecast? _forecast;

    /// <summary>The terms if all candidates are hired.</summary>
    private readonly IReadOnlyList<DeviceTerms> _quoted;

    /// <summary>The position of each willing device among the candidates.</summary>
    private readonly Dictionary<int, int> _indexOfWilling;

    /// <param name="forecast">Null if a device's work does not depend on the others.</param>
    public Recruitment(IIncentive pricing, int episode, IReadOnlyList<DeviceJob> jobs, WorkForecast? forecast)
    {
        (_pricing, _episode, _jobs, _forecast) = (pricing, episode, jobs, forecast);
        _quoted = pricing.Offer(episode, jobs);
        _indexOfWilling = _quoted.Index().Where(terms => terms.Item.TakesPart)
            .ToDictionary(terms => terms.Item.Device, terms => terms.Index);
    }

    /// <summary>Returns the site of a device.</summary>
    public required Func<int, int> GetSite { get; init; }

    public required double BlockReward { get; init; }

    /// <summary>The expected reward of one device for relaying.</summary>
    public required double RelayReward { get; init; }

    /// <summary>The number of willing devices whose mean price equals the reward for a site's block.</summary>
    public double DevicesPerBlock => _forecast is null || BlockReward == 0
        ? 0
        : BlockReward * _indexOfWilling.Count / Math.Max(1, _quoted.Sum(terms => terms.Quote?.Offer.Micro ?? 0));

    /// <summary>Lists the willing devices in a random order, with the turns of each site evenly spaced.</summary>
    /// <param name="turnLength">The devices of a site that follow each other.</param>
    public int[] RankByLot(RandomStream lots, int turnLength) =>
    [
        .. from site in _indexOfWilling.Keys.Order().GroupBy(GetSite)
           let offset = lots.NextDouble()
           let count = site.Count()
           from device in site.OrderBy(_ => lots.NextDouble()).Index()
           orderby ((device.Index / turnLength) + offset) / count
           select device.Item,
    ];

    /// <summary>Lists the willing devices, the cheapest first. Training cycles are proportional to samples.</summary>
    /// <param name="getPriority">Returns the factor by which a device's price counts less.</param>
    public int[] RankByPrice(RandomStream lots, Func<int, int> getPriority)
    {
        // The checks depend on who else is hired. With them in the price, the smallest site would get all jobs.
        var forTraining = _pricing.Offer(_episode, AssignWork([.. _indexOfWilling.Keys], consensusCycles: _ => 0));
        var offers = _jobs.Zip(forTraining, (job, terms) => (job.TrainingCycles, Terms: terms, Lot: lots.NextDouble()));
        return
        [
            .. from offer in offers
               where offer.Terms.TakesPart && _indexOfWilling.ContainsKey(offer.Terms.Device)
               let cycles = offer.TrainingCycles * offer.Terms.TrainingShare
               let price = cycles > 0 ? offer.Terms.Quote!.Offer.Micro / cycles : double.PositiveInfinity
               orderby price / getPriority(offer.Terms.Device), offer.Lot
               select offer.Terms.Device,
        ];
    }

    /// <summary>Makes the incentive's offer to a team. It stands until the next call.</summary>
    public Team Price(IEnumerable<int> devices)
    {
        var hired = devices.ToHashSet();
        var workBySite = _forecast is null
            ? null
            : hired.GroupBy(GetSite)
                .ToDictionary(site => site.Key, site => _forecast.ExpectWork(site.Key, site.ToHashSet()));
        var jobs = workBySite is null
            ? _jobs
            : AssignWork(hired, device => workBySite[GetSite(device)].ConsensusCycles(device));
        DeviceTerms[] terms =
        [
            .. _pricing.Offer(_episode, jobs)
                .Zip(_quoted, (last, first) => hired.Contains(last.Device) ? last : TurnAway(first)),
        ];
        var size = terms.Count(device => device.TakesPart);
        var blocks = workBySite?.Values.Count(work => work.HasBlock) ?? 0;
        var fixedBill = terms.Sum(device => device.Quote?.Offer.Micro ?? 0) + (blocks * BlockReward);
        return new Team(jobs, terms, size, fixedBill, Bill: fixedBill + (size * RelayReward));
    }

    /// <summary>Hires from the front of a queue that is too dear as a whole, while the bill fits.</summary>
    public Team HireFront(int[] queue, double budget) =>
        Price(queue.Take(CountFitting(hired: [], [.. HiringUnit.ListSingles(queue)], budget)));

    /// <summary>Hires like <see cref="HireFront"/>, and then every later device that still fits.</summary>
    /// <remarks>
    /// Pricing a team takes time in proportion to all candidates, so the later devices are chosen by the present
    /// prices. The whole bill then confirms them. It can be lower, because more checks lengthen the game's deadline.
    /// </remarks>
    /// <param name="queue">Units of the willing devices, who cost too much. With a forecast, each is single.</param>
    public Team FillBudget(HiringUnit[] queue, double budget)
    {
        // Devices that form no group are left out, so the rest may fit.
        var lacksDevices = Join(queue).Count() < _indexOfWilling.Count;
        if (lacksDevices && Price(Join(queue)) is { } all && all.Bill <= budget)
        {
            return all;
        }

        var hired = Join(queue.Take(CountFitting(hired: [], queue, budget))).ToHashSet();
        var fullSites = new HashSet<int>();
        while (true)
        {
            var team = Price(hired);
            var idle = queue.Where(unit => !hired.Contains(unit.Devices[0]))
                .Where(unit => !fullSites.Contains(GetSite(unit.Devices[0])));
            var affordable = ListAffordable(hired, idle, left: budget - team.Bill);
            if (affordable.Length == 0)
            {
                return team;
            }

            var count = affordable.Length;
            if (Price(hired.Concat(Join(affordable))).Bill > budget)
            {
                // More checks at this site raise the prices everywhere, as with posted prices, whoever is added.
                count = CountFitting(hired, affordable, budget);
                fullSites.Add(GetSite(affordable[count].Devices[0]));
            }

            hired.UnionWith(Join(affordable.Take(count)));
        }
    }

    private static IEnumerable<int> Join(IEnumerable<HiringUnit> units) => units.SelectMany(unit => unit.Devices);

    /// <summary>A device that has declined keeps its own reason.</summary>
    private static DeviceTerms TurnAway(DeviceTerms quoted) => quoted.TakesPart
        ? new(quoted.Device) { TakesPart = false, Reason = "the budget is spent", Refusal = Refusal.NotHired }
        : quoted;

    /// <summary>Counts the units from the front of a queue that fit beside the hired. All must not fit.</summary>
    private int CountFitting(HashSet<int> hired, HiringUnit[] queue, double budget) =>
        BoundarySearch.Bisect(0, queue.Length, count => Price(hired.Concat(Join(queue.Take(count)))).Bill > budget) - 1;

    /// <summary>Goes through the idle units once, and lists those that the rest of the budget pays for.</summary>
    private HiringUnit[] ListAffordable(HashSet<int> hired, IEnumerable<HiringUnit> idle, double left)
    {
        var hiredBySite = hired.GroupBy(GetSite).ToDictionary(site => site.Key, site => site.ToHashSet());
        var consensusBySite = hiredBySite.ToDictionary(site => site.Key, site => PriceConsensus(site.Key, site.Value));
        var affordable = new List<HiringUnit>();
        var chosen = new HashSet<int>(hired);
        foreach (var unit in idle)
        {
            var cost = unit.Devices.Sum(PriceAlone);
            if (cost > left || (unit.Requires is { } required && !chosen.Contains(required)))
            {
                continue;
            }

            var site = GetSite(unit.Devices[0]);
            var colleagues = hiredBySite.TryGetValue(site, out var known) ? known : hiredBySite[site] = [];
            colleagues.UnionWith(unit.Devices);
            var consensus = PriceConsensus(site, colleagues);
            cost += consensus - consensusBySite.GetValueOrDefault(site);
            if (cost > left)
            {
                colleagues.ExceptWith(unit.Devices);
                continue;
            }

            left -= cost;
            consensusBySite[site] = consensus;
            affordable.Add(unit);
            chosen.UnionWith(unit.Devices);
        }

        return [.. affordable];
    }

    /// <summary>Returns the part of a device's pay that does not depend on who else is hired at its site.</summary>
    private double PriceAlone(int device)
    {
        var index = _indexOfWilling[device];
        var consensusCycles = _forecast is null ? _jobs[index].ConsensusCycles : 0;
        return PriceWork(device, consensusCycles) + (_quoted[index].Quote?.Item?.Reward.Micro ?? 0) + RelayReward;
    }

    /// <summary>Returns the pay for the checks, the votes and the block of a site's hired devices.</summary>
    private double PriceConsensus(int site, HashSet<int> hired)
    {
        if (_forecast is null)
        {
            return 0;
        }

        var work = _forecast.ExpectWork(site, hired);
        var ofVoters =
            from device in hired
            let cycles = work.ConsensusCycles(device)
            where cycles > 0
            select PriceWork(device, cycles) - PriceWork(device, consensusCycles: 0);
        return ofVoters.Sum() + (work.HasBlock ? BlockReward : 0);
    }

    /// <summary>Returns the game's pay for a device at the present prices; 0 without the game.</summary>
    private double PriceWork(int device, double consensusCycles)
    {
        var index = _indexOfWilling[device];
        var trainingCycles = _jobs[index].TrainingCycles * _quoted[index].TrainingShare;
        var job = _jobs[index] with { TrainingCycles = trainingCycles, ConsensusCycles = consensusCycles };
        return (_pricing as IPricesWork)?.PriceWork(job).Micro ?? 0;
    }

    /// <summary>All candidates keep a job, so that the contract's types and the game's deadline cover them.</summary>
    private DeviceJob[] AssignWork(HashSet<int> hired, Func<int, double> consensusCycles) =>
    [
        .. _jobs.Zip(_quoted, (job, terms) => hired.Contains(job.Device)
            ? job with { ConsensusCycles = consensusCycles(job.Device), IsHired = terms.TrainingShare == 1 }
            : job with { ConsensusCycles = 0 }),
    ];
}
