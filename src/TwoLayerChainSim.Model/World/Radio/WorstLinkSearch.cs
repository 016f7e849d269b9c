using System.Numerics;

namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>The search for the lowest signal-to-noise ratio among the fading links of a multicast.</summary>
/// <remarks>
/// A gain needs a logarithm, but a lower bound on it does not. The bounds of several links are computed at once, and
/// only a link whose bound is below the lowest ratio so far gets its exact gain. The result is therefore exact, and the
/// same for every vector width.
/// </remarks>
internal sealed class WorstLinkSearch
{
    private readonly ImmutableArray<RadioLink> _links;

    // Both arrays are padded to whole vectors. The padding has a mean ratio of NaN, which is below nothing.
    private readonly ulong[] _keys;
    private readonly double[] _meanSnrs;

    /// <summary>The bandwidth to which <see cref="_meanSnrs"/> apply.</summary>
    private double _bandwidthHz = double.NaN;

    public WorstLinkSearch(ImmutableArray<RadioLink> links)
    {
        var width = Vector<ulong>.Count;
        _links = links;
        _keys = new ulong[(links.Length + width - 1) / width * width];
        _meanSnrs = new double[_keys.Length];
        _meanSnrs.AsSpan(links.Length).Fill(double.NaN);
        for (var i = 0; i < links.Length; i++)
        {
            _keys[i] = links[i].Key;
        }
    }

    /// <summary>Returns the minimum over the links of the mean ratio times the gain in a coherence block.</summary>
    public double FindWorstSnr(double bandwidthHz, long block)
    {
        if (bandwidthHz != _bandwidthHz)
        {
            _bandwidthHz = bandwidthHz;
            for (var i = 0; i < _links.Length; i++)
            {
                _meanSnrs[i] = _links[i].MeanSnr(bandwidthHz);
            }
        }

        var worst = double.PositiveInfinity;
        for (var first = 0; first < _keys.Length; first += Vector<ulong>.Count)
        {
            var gainBounds = BlockFading.BoundPowerGains(new Vector<ulong>(_keys, first), block);
            var bounds = new Vector<double>(_meanSnrs, first) * gainBounds;
            if (!Vector.LessThanAny(bounds, new Vector<double>(worst)))
            {
                continue;
            }

            for (var lane = 0; lane < Vector<ulong>.Count; lane++)
            {
                if (bounds[lane] < worst)
                {
                    var link = first + lane;
                    worst = Math.Min(worst, _meanSnrs[link] * BlockFading.PowerGain(_keys[link], block));
                }
            }
        }

        return worst;
    }
}
