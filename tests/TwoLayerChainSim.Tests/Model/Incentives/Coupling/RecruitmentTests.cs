using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Tests.Model.Incentives;

/// <summary>The search for the devices that a budget hires, against the whole bill of every larger team.</summary>
public class RecruitmentTests
{
    private const int DevicesPerSite = 8;

    /// <summary>The three hired devices with the lowest numbers vote, and check all hired ones of their site.</summary>
    private static readonly WorkForecast Forecast = new(
        (_, hired) => new SiteWork(device => hired.Order().Take(3).Contains(device) ? 3e7 * hired.Count : 0, true),
        RelayedBits: 0);

    public static IEnumerable<object[]> Cases =>
        from incentive in (string[])["stackelberg", "joint", "contract", "combined"]
        from leader in (LeaderRule[])[LeaderRule.Exact, LeaderRule.PostedPrice]
        from deadlineSeconds in (double[])[0, 2]
        from hasVoters in (bool[])[true, false]
        select new object[] { incentive, leader, deadlineSeconds, hasVoters };

    [Theory]
    [MemberData(nameof(Cases))]
    internal void No_idle_candidate_still_fits_the_budget(
        string incentive, LeaderRule leader, double deadlineSeconds, bool hasVoters)
    {
        var game = new StackelbergIncentiveOptions { Leader = leader, DeadlineSeconds = deadlineSeconds };
        var compared = 0;
        foreach (var seed in Enumerable.Range(1, 12))
        {
            var (recruitment, queue) = Create(Price(incentive, game), seed, sites: 4, hasVoters);
            var budget = recruitment.Price(queue).Bill * seed / 14;

            var team = recruitment.FillBudget([.. HiringUnit.ListSingles(queue)], budget);

            Assert.InRange(team.Bill, 0, budget);
            int[] hired = [.. team.Terms.Where(terms => terms.TakesPart).Select(terms => terms.Device)];
            foreach (var idle in queue.Except(hired))
            {
                // A device that lengthens the game's deadline changes all prices, at which the law is stated.
                var larger = recruitment.Price([.. hired, idle]);
                if (incentive == "contract" || GetDeadline(larger) == GetDeadline(team))
                {
                    // A small device can lower the pay for checks by taking a large one's seat, but needs its own pay.
                    var added = Math.Max(larger.Bill - team.Bill, larger.Terms[idle].Quote!.Offer.Micro);
                    Assert.True(team.Bill + added > budget, $"seed {seed}, device {idle}");
                    compared++;
                }
            }
        }

        Assert.True(compared > 20, $"{compared}");
    }

    [Theory]
    [InlineData(LeaderRule.Exact)]
    [InlineData(LeaderRule.PostedPrice)]
    internal void The_number_of_offers_grows_far_slower_than_the_candidates(LeaderRule leader)
    {
        var pricing = new CountedOffers(Price("joint", new StackelbergIncentiveOptions { Leader = leader }));
        var (recruitment, queue) = Create(pricing, seed: 1, sites: 250, hasVoters: true);

        var team = recruitment.FillBudget([.. HiringUnit.ListSingles(queue)], recruitment.Price(queue).Bill / 2);

        Assert.InRange(team.Size, 100, queue.Length - 100);
        Assert.InRange(pricing.Count, 10, 50);
    }

    [Fact]
    public void Any_front_of_the_random_order_covers_the_sites_evenly()
    {
        var (_, queue) = Create(Price("stackelberg", new()), seed: 1, sites: 4, hasVoters: false);

        Assert.All(queue.Chunk(4), turn => Assert.Equal(4, turn.DistinctBy(device => device / DevicesPerSite).Count()));
    }

    /// <summary>One site has 34 of the 40 devices.</summary>
    [Fact]
    public void With_long_turns_a_small_site_seldom_comes_first()
    {
        DeviceJob[] jobs = [.. Enumerable.Range(0, 40).Select(device => new DeviceJob(device, 1e9, 0, 3e9))];
        var recruitment = new Recruitment(Price("joint", new()), episode: 1, jobs, forecast: null)
        {
            GetSite = device => Math.Max(0, (device - 32) / 2),
            BlockReward = 0,
            RelayReward = 0,
        };
        var lots = new RandomStreams(1, 0).Stream("lots");

        var atSmallSites = Enumerable.Range(0, 400).Count(_ => recruitment.RankByLot(lots, turnLength: 40)[0] >= 34);

        Assert.InRange(atSmallSites, 10, 60);
    }

    private static double? GetDeadline(Team team) => team.Terms.Max(terms => terms.DeadlineSeconds);

    private static IIncentive Price(string incentive, StackelbergIncentiveOptions game)
    {
        var context = new IncentiveContext(0, new() { Stackelberg = game }, new RandomStreams(1, 0)) { Budget = 1 };
        return IncentiveCatalog.Entries.Single(entry => entry.Name == incentive).Create(context);
    }

    private static (Recruitment, int[] Queue) Create(IIncentive pricing, int seed, int sites, bool hasVoters)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("jobs");
        DeviceJob[] jobs =
        [
            .. from device in Enumerable.Range(0, sites * DevicesPerSite)
               select new DeviceJob(device, 1e9 * (0.3 + random.NextDouble()), 3e7 * DevicesPerSite, 3e9),
        ];
        var recruitment = new Recruitment(pricing, episode: 1, jobs, hasVoters ? Forecast : null)
        {
            GetSite = device => device / DevicesPerSite,
            BlockReward = 30_000,
            RelayReward = 500,
        };
        return (recruitment, recruitment.RankByLot(random, turnLength: 1));
    }

    private sealed class CountedOffers(IIncentive pricing) : IIncentive, IPricesWork
    {
        public int Count { get; private set; }

        public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
        {
            Count++;
            return pricing.Offer(episode, jobs);
        }

        public Tokens PriceWork(DeviceJob job) => ((IPricesWork)pricing).PriceWork(job);

        public IReadOnlyList<Payment> Due(EpisodeWork work) => pricing.Due(work);

        public IReadOnlyList<Payment> Settle(EpisodeWork work) => pricing.Settle(work);
    }
}
