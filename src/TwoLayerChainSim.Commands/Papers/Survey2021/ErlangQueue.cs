namespace TwoLayerChainSim.Commands.Papers.Survey2021;

/// <summary>The queue M/M/c in its steady state (Erlang C).</summary>
/// <param name="ArrivalsHz">Arrivals per second; must be below the total service rate.</param>
/// <param name="ServiceHz">Service rate of one server, per second.</param>
internal sealed record ErlangQueue(double ArrivalsHz, double ServiceHz, int Servers)
{
    /// <summary>Probability that an arrival finds all servers busy.</summary>
    public double WaitProbability
    {
        get
        {
            // The load is the mean number of busy servers. The loop computes Erlang B, the probability that all servers
            // are busy in a system without a queue, by a recursion that avoids factorials. The last line converts it to
            // Erlang C.
            var load = ArrivalsHz / ServiceHz;
            var blocked = 1.0;
            for (var server = 1; server <= Servers; server++)
            {
                blocked = load * blocked / (server + (load * blocked));
            }

            return blocked / (1 - (load / Servers * (1 - blocked)));
        }
    }

    /// <summary>Mean time until the service begins, in s.</summary>
    public double WaitSeconds => WaitProbability / ((Servers * ServiceHz) - ArrivalsHz);

    /// <summary>Mean time from arrival until the service ends, in s.</summary>
    public double TotalSeconds => WaitSeconds + (1 / ServiceHz);
}
