namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The max-min fair rates of flows, by progressive filling (Bertsekas and Gallager 1992, 6.5.2).</summary>
/// <remarks>
/// The filling fixes the slowest flows first, so a flow that comes or goes changes no slower flow. An update therefore
/// repeats it only from the lowest affected rate.
/// </remarks>
/// <param name="onRateChanged">Called for each flow that an update gives another rate.</param>
internal sealed class FairShares(Action<Flow> onRateChanged)
{
    /// <summary>The relative difference up to which two rates differ only by rounding.</summary>
    private const double RoundingError = 1e-9;

    /// <summary>The flows that have a rate, the slowest first.</summary>
    private readonly List<Flow> _rated = [];
    private readonly List<Flow> _added = [];
    private readonly List<FlowLimit> _openLimits = [];

    /// <summary>The indices of the open limits, each with a lower bound of its share per open flow.</summary>
    private readonly PriorityQueue<int, (double Share, int Index)> _tightest = new();
    private double _lowestAffectedRate = double.PositiveInfinity;

    /// <summary>The number of flows that have a rate.</summary>
    public int Count => _rated.Count;

    /// <summary>Returns a lower bound of a flow's fair rate: its smallest equal share of a limit.</summary>
    /// <param name="furtherFlows">1 if the flow has not been added, otherwise 0.</param>
    public static double BoundRate(Flow flow, int furtherFlows)
    {
        var rate = double.PositiveInfinity;
        foreach (var limit in flow.Limits)
        {
            rate = Math.Min(rate, limit.Capacity / (limit.FlowCount + furtherFlows));
        }

        return rate;
    }

    public void Add(Flow flow)
    {
        flow.State = FlowState.Sending;
        _added.Add(flow);
        foreach (var limit in flow.Limits)
        {
            limit.FlowCount++;
        }
    }

    public void Remove(Flow flow)
    {
        flow.State = FlowState.Idle;
        _lowestAffectedRate = Math.Min(_lowestAffectedRate, flow.Rate);
        foreach (var limit in flow.Limits)
        {
            limit.FlowCount--;
        }
    }

    /// <summary>Moves a flow that was added to other limits. It keeps its rate until the next update.</summary>
    public void Move(Flow flow, FlowLimit[] limits, SimTime now)
    {
        CountOnLimits(-1);
        flow.Limits = limits;
        CountOnLimits(1);
        Invalidate();

        void CountOnLimits(int sign)
        {
            foreach (var limit in flow.Limits)
            {
                limit.UpdateBusySeconds(now);
                limit.FlowCount += sign;
                limit.UsedRate += sign * flow.Rate;
            }
        }
    }

    /// <summary>Makes the next update compute every rate, as it must after a change of capacity.</summary>
    public void Invalidate() => _lowestAffectedRate = 0;

    /// <summary>Applies the additions and removals.</summary>
    public void Update(SimTime now)
    {
        foreach (var flow in _added)
        {
            _lowestAffectedRate = Math.Min(_lowestAffectedRate, BoundRate(flow, furtherFlows: 0));
            Reopen(flow, now);
        }

        var kept = _rated.Count;
        while (kept > 0 && _rated[kept - 1].Rate >= _lowestAffectedRate * (1 - RoundingError))
        {
            Reopen(_rated[--kept], now);
        }

        _rated.RemoveRange(kept, _rated.Count - kept);
        Fill(now);
        _added.Clear();
        _lowestAffectedRate = double.PositiveInfinity;
    }

    private static double ComputeShare(FlowLimit limit) => (limit.Capacity - limit.UsedRate) / limit.OpenCount;

    /// <summary>Returns a flow's rate to its limits. Unless it was removed, it then awaits a new one.</summary>
    private void Reopen(Flow flow, SimTime now)
    {
        var isRemoved = flow.State is FlowState.Idle or FlowState.SlowStart;
        foreach (var limit in flow.Limits)
        {
            if (limit.OpenFlows.Count == 0)
            {
                limit.UpdateBusySeconds(now);
                _openLimits.Add(limit);
            }

            limit.UsedRate -= flow.Rate;
            limit.OpenFlows.Add(flow);
            limit.OpenCount += isRemoved ? 0 : 1;
        }

        flow.AwaitsRate = !isRemoved;
        if (isRemoved)
        {
            flow.SetRate(0, now);
            flow.Explanation?.SetRate(flow, rate: 0, bottleneck: null);
        }
    }

    private void Fill(SimTime now)
    {
        for (var index = 0; index < _openLimits.Count; index++)
        {
            var limit = _openLimits[index];
            if (limit.OpenCount == limit.FlowCount)
            {
                limit.UsedRate = 0; // This drops the rounding errors of earlier updates.
            }

            if (limit.OpenCount > 0)
            {
                _tightest.Enqueue(index, (ComputeShare(limit), index));
            }
        }

        while (_tightest.TryDequeue(out var index, out var bound))
        {
            var limit = _openLimits[index];
            if (limit.OpenCount == 0)
            {
                continue;
            }

            // A share only grows while other limits fix slower flows.
            var share = ComputeShare(limit);
            if (share > bound.Share)
            {
                _tightest.Enqueue(index, (share, index));
            }
            else
            {
                // Rounding must not disturb the order of the rates.
                FixFlows(limit, Math.Max(share, _rated.Count > 0 ? _rated[^1].Rate : 0), now);
            }
        }

        _openLimits.ForEach(limit => limit.OpenFlows.Clear());
        _openLimits.Clear();
    }

    private void FixFlows(FlowLimit bottleneck, double rate, SimTime now)
    {
        foreach (var flow in bottleneck.OpenFlows)
        {
            if (!flow.AwaitsRate)
            {
                continue;
            }

            foreach (var limit in flow.Limits)
            {
                limit.UsedRate += rate;
                limit.OpenCount--;
            }

            _rated.Add(flow);
            flow.AwaitsRate = false;
            flow.Explanation?.SetRate(flow, rate, bottleneck);
            if (rate != flow.Rate)
            {
                flow.SetRate(rate, now);
                onRateChanged(flow);
            }
        }
    }
}
