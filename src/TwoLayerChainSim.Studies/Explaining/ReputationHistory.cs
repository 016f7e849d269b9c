using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The reasons for which a MEC node can report a negative opinion of a device.</summary>
internal enum DemeritCause
{
    FailedCheck,
    BlockedVote,
    RejectedByAttackers,
    FalseReport,
}

/// <summary>A negative opinion of a device that the global chain has recorded.</summary>
/// <param name="Cell">The MEC node that reported it.</param>
internal sealed record Demerit(int Episode, int Cell, DemeritCause Cause);

/// <summary>The latest negative opinions of each device in a run, with their true causes.</summary>
internal sealed class ReputationHistory
{
    /// <summary>The number of opinions kept per device, so that memory does not grow with the episodes.</summary>
    private const int MaxKept = 4;

    private readonly Dictionary<int, List<Demerit>> _demerits = [];

    /// <summary>The latest ground for a negative opinion of each device, and the episode in which it arose.</summary>
    private readonly Dictionary<int, (int Episode, DemeritCause Cause)> _grounds = [];

    /// <summary>Returns a device's latest negative opinions up to an episode, oldest first.</summary>
    public IEnumerable<Demerit> List(int device, int lastEpisode) =>
        _demerits.GetValueOrDefault(device, []).Where(demerit => demerit.Episode <= lastEpisode);

    public void Add(int episode, Milestone milestone)
    {
        switch (milestone)
        {
            case UpdatesRejected rejected:
                AddGrounds(rejected.Devices, episode, DemeritCause.FailedCheck);
                break;
            case LocalBlockAgreed agreed:
                AddGrounds(agreed.Blockers, episode, DemeritCause.BlockedVote);
                AddGrounds(agreed.IsCaptured ? agreed.Block!.Rejected : [], episode, DemeritCause.RejectedByAttackers);
                break;
            case ReputationLowered(var cell, var device):
                var hasGround = _grounds.TryGetValue(device, out var ground) && ground.Episode == episode;
                var demerit = new Demerit(episode, cell, hasGround ? ground.Cause : DemeritCause.FalseReport);
                _demerits[device] = [.. _demerits.GetValueOrDefault(device, []).TakeLast(MaxKept - 1), demerit];
                break;
        }
    }

    /// <summary>Records a ground for each device that has none in this episode.</summary>
    private void AddGrounds(IEnumerable<int> devices, int episode, DemeritCause cause)
    {
        foreach (var device in devices.Where(device => _grounds.GetValueOrDefault(device).Episode != episode))
        {
            _grounds[device] = (episode, cause);
        }
    }
}
