using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>A queue M/M/c, whose delays are known exactly, for a planner that only sees runs of it.</summary>
/// <param name="Load">Arrivals in a service time, below the number of servers.</param>
/// <param name="Servers">Number of servers.</param>
internal sealed record ServerQueue(double Load, int Servers)
{
    private const int Customers = 200;

    /// <summary>
    /// Probability that a customer is there for longer than some service times (Gross et al., Fundamentals of Queueing
    /// Theory).
    /// </summary>
    public double Later(double time)
    {
        var spare = Servers - Load;
        var excess = Math.Abs(spare - 1) < 1e-9
            ? time * Math.Exp(-time)
            : (Math.Exp(-time) - Math.Exp(-spare * time)) / (spare - 1);
        return Math.Exp(-time) + (ErlangC() * excess);
    }

    /// <summary>The share of 200 customers that are there for at most some service times.</summary>
    public double Run(double time, int number)
    {
        var draws = new RandomStreams(1, number).Stream("queue", Servers, (long)(Load * 1e6));
        var free = new PriorityQueue<int, double>();
        var present = Present(draws);
        for (var server = 0; server < Servers; server++)
        {
            free.Enqueue(server, server < present ? draws.NextExponential() : 0);
        }

        for (var waiting = Servers; waiting < present; waiting++)
        {
            Serve(0);
        }

        // The first one comes at once: if he came later, servers would have emptied before him.
        var (now, inTime) = (0.0, 0);
        for (var customer = 0; customer < Customers; customer++)
        {
            inTime += Serve(now) - now <= time ? 1 : 0;
            now += draws.NextExponential() / Load;
        }

        return (double)inTime / Customers;

        double Serve(double arrival)
        {
            free.TryDequeue(out var server, out var at);
            var end = Math.Max(arrival, at) + draws.NextExponential();
            free.Enqueue(server, end);
            return end;
        }
    }

    /// <summary>Probability that all servers are busy.</summary>
    private double ErlangC()
    {
        var blocked = 1.0;
        for (var servers = 1; servers <= Servers; servers++)
        {
            blocked = Load * blocked / (servers + (Load * blocked));
        }

        return blocked / (1 - (Load / Servers * (1 - blocked)));
    }

    /// <summary>Draws the number of customers from the stationary distribution.</summary>
    private int Present(RandomStream draws)
    {
        var waits = ErlangC();
        if (draws.NextDouble() < waits)
        {
            return Servers + (int)Math.Floor(-draws.NextExponential() / Math.Log(Load / Servers));
        }

        // Below that as in a queue that turns away whom it cannot serve at once: a Poisson number, cut off.
        while (true)
        {
            var (number, at) = (0, draws.NextExponential());
            while (at < Load)
            {
                (number, at) = (number + 1, at + draws.NextExponential());
            }

            if (number < Servers)
            {
                return number;
            }
        }
    }
}
