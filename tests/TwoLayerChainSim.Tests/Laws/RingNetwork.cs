using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>A link between two nodes, with its rate in bit/s and its delay in seconds.</summary>
internal sealed record NetworkLink(int From, int To, double Rate, double Delay);

/// <summary>A ring of sites, which survives one cut. The last site, the leaf, hangs on the one before it.</summary>
/// <remarks>The nodes have no positions, so the devices of a site that is down are cut off.</remarks>
internal sealed record RingNetwork(NetworkLink[] Links, string NamePrefix = "site")
{
    public const double LeastDelay = 0.01;

    public static RingNetwork Draw(int sites, RandomStream random)
    {
        NetworkLink Connect(int from, int to) => new(
            from, to, RandomQuestion.Pick(random, 20e6, 100e6, 1e9),
            Math.Round(LeastDelay * (1 + random.NextDouble()), 6));

        var leaf = sites - 1;
        var ring = Enumerable.Range(0, leaf).Select(site => Connect(site, (site + 1) % leaf));
        return new([.. ring, Connect(leaf - 1, leaf)]);
    }

    public RingNetwork WithLeafRate(double rate) => new([.. Links[..^1], Links[^1] with { Rate = rate }]);

    public RingNetwork Slow(double rateDivisor, double delayFactor) =>
        new([.. Links.Select(link => link with { Rate = link.Rate / rateDivisor, Delay = link.Delay * delayFactor })]);

    public RandomQuestion AddTo(RandomQuestion question)
    {
        var rows = Links.Select(
            link => $"{NamePrefix}{link.From:00},{NamePrefix}{link.To:00},{link.Rate},{link.Delay * 1000:0.###}");
        var file = InputTables.Write("from,to,rate (bit/s),delay (ms)", rows);

        // Relations compare different links, which must not move the server.
        return question.Without("--backhaul")
            .With($"--network {file}", "--set backbone.sites=first", "--set backbone.server-site=");
    }
}
