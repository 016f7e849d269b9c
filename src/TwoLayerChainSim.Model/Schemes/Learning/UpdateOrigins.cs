using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The circumstances in which each sender of a task trained its latest update.</summary>
/// <remarks>Also in an asynchronous design, a sender trains again only after its update is settled.</remarks>
internal sealed class UpdateOrigins(LearningMaterial material)
{
    private readonly Dictionary<int, Origin> _latestBySender = [];

    /// <param name="trainedSamples">The trainer's count. A user's program may train on fewer than it was given.</param>
    public void Add(Trainee trainee, int trainedSamples)
    {
        // An attacker could widen its bounds with a false count. Only an app with its own data leaves no other one.
        var isDoubted = material.IsAttacking(trainee)
            && material.Trainer?.Model is not ProgramFacts { LoadsOwnData: true };
        var samples = isDoubted ? trainee.Samples(material.Shards[trainee.Device].Count) : trainedSamples;
        var noise = trainee.GetNoise?.Invoke(Math.Max(1, samples)) ?? default;
        var isHonest = !material.MaliciousDevices.Contains(trainee.Device) && trainee.Holds is null;
        _latestBySender[trainee.Device] = new Origin(samples, noise, isHonest);
    }

    /// <summary>Adds a MEC node that trains on collected samples.</summary>
    public void AddMecNode(int node, int samples, bool hasTrueLabels) =>
        _latestBySender[node] = new Origin(samples, Noise: default, IsHonest: hasTrueLabels);

    /// <summary>Returns the prescribed noise of an update. In a mean, that of the members partly cancels.</summary>
    public NoiseAllowance GetNoise(LocalUpdate update)
    {
        Origin[] members = [.. LocalUpdate.GetContributors([update]).Select(_latestBySender.GetValueOrDefault)];
        if (members.All(member => member.Noise.Deviation == 0))
        {
            return default;
        }

        var squares = members.Select(member => member.Samples * member.Noise.Deviation).Sum(term => term * term);
        var deviation = Math.Sqrt(squares) / Math.Max(1, members.Sum(member => (long)member.Samples));
        return members[0].Noise with { Deviation = update.Freshness * deviation };
    }

    /// <summary>Counts the verdict on each update for every honest sender behind it.</summary>
    public void CountVerdicts(IEnumerable<(LocalUpdate, RejectionGround)> verdicts, int episode, RejectionTally tally)
    {
        foreach (var (update, ground) in verdicts)
        {
            CountVerdict(update, ground, episode, tally);
        }
    }

    /// <remarks>The check is not at fault if it rejects an update that is corrupted, empty or diverged.</remarks>
    private void CountVerdict(LocalUpdate update, RejectionGround ground, int episode, RejectionTally tally)
    {
        var senders = LocalUpdate.GetContributors([update]);
        int[] honest = [.. senders.Where(sender => _latestBySender.GetValueOrDefault(sender).IsHonest)];
        if (update.IsCorrupted || ground == RejectionGround.Unusable)
        {
            ground = RejectionGround.None;
        }
        else if (ground != RejectionGround.None && honest.Length < senders.Length)
        {
            ground = RejectionGround.AttackerInGroup;
        }

        Array.ForEach(honest, sender => tally.Add(sender, episode, ground));
    }

    /// <param name="IsHonest">False for an attacker, and for a device that trained from a wrong model.</param>
    private readonly record struct Origin(int Samples, NoiseAllowance Noise, bool IsHonest);
}
