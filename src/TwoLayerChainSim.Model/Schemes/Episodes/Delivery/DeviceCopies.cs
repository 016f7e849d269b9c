using System.Collections;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The models that the devices of a task hold. At first, all hold the initial model.</summary>
/// <param name="areTracked">False for a user's design, whose devices need no transfer to hold the latest model.</param>
internal sealed class DeviceCopies(GlobalModel initialModel, bool areTracked)
{
    private GlobalModel _latest = initialModel;

    /// <summary>A flag by device number for those with a copy; null while all hold the initial model.</summary>
    private BitArray? _holders;
    private Dictionary<int, GlobalModel> _substitutes = [];
    private Dictionary<int, GlobalModel> _nextSubstitutes = [];

    public bool AreTracked => areTracked;

    /// <summary>Returns true if a device has the latest model, or one that it trains in its place.</summary>
    public bool Holds(int device) =>
        !areTracked || _holders is null || (device < _holders.Length && _holders[device]);

    /// <summary>Returns the corrupt or outdated model that a device trains in this episode; null for none.</summary>
    public GlobalModel? FindSubstitute(int device) => _substitutes.GetValueOrDefault(device);

    /// <summary>Makes a model the latest. Only devices with a true copy of that very model still hold it.</summary>
    /// <returns>A function that returns the model that a device held until now, or null.</returns>
    public Func<int, GlobalModel?> Publish(GlobalModel model)
    {
        var before = (DeviceCopies)MemberwiseClone();
        _holders = (BitArray?)_holders?.Clone();
        foreach (var device in _substitutes.Keys.Where(device => device < _holders?.Length))
        {
            _holders![device] = false;
        }

        SetLatest(model);
        return device => before.Holds(device) ? before.FindSubstitute(device) ?? before._latest : null;
    }

    public void AddHolders(IEnumerable<int> devices)
    {
        foreach (var device in _holders is null ? [] : devices)
        {
            if (device >= _holders!.Length)
            {
                _holders.Length = 2 * (device + 1);
            }

            _holders[device] = true;
        }
    }

    /// <summary>Lets a device train another model than the latest, in this episode or in the next.</summary>
    public void Substitute(int device, GlobalModel model, bool isForNextEpisode) =>
        (isForNextEpisode ? _nextSubstitutes : _substitutes)[device] = model;

    /// <summary>Keeps the substitutes for another episode, because nobody sends a model in this one.</summary>
    public void KeepSubstitutes() => _nextSubstitutes = new(_substitutes);

    /// <summary>Begins an episode. A model that the design has not delivered has reached nobody.</summary>
    public void BeginEpisode(GlobalModel model)
    {
        SetLatest(model);
        (_substitutes, _nextSubstitutes) = (_nextSubstitutes, []);
    }

    private void SetLatest(GlobalModel model)
    {
        if (!ReferenceEquals(model, _latest))
        {
            (_latest, _holders) = (model, new BitArray(0));
        }
    }
}
