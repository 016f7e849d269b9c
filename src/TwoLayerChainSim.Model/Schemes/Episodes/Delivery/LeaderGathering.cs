namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The transfers of the sites' updates to the one member of a chain that builds their block.</summary>
internal static class LeaderGathering
{
    /// <summary>Sends to the leader of a chain. If it goes down, the next running member takes its place.</summary>
    /// <returns>False if no member has received the message.</returns>
    public static async Task<bool> SendToLeader(
        this Episode episode, int from, int leader, IEnumerable<int> members, long sizeBits)
    {
        foreach (var member in members.Where(member => member > leader).Prepend(leader).Union(members))
        {
            if (await episode.SendWhileUp(from, member, sizeBits))
            {
                episode.SiteCopies.Gathered[from] = (member, sizeBits, episode.World.Simulator.Now);
                return true;
            }
        }

        return false;
    }

    /// <summary>Lets sites send again what a leader has lost by going down before it had all updates.</summary>
    /// <returns>The sites whose updates are lost, because they have gone down too.</returns>
    public static async Task<HashSet<int>> RepeatLostMessages(
        this Episode episode, IEnumerable<int> sites, IEnumerable<int> members)
    {
        var (gathered, lost) = (episode.SiteCopies.Gathered, new HashSet<int>());
        var affected = sites.Where(site =>
            gathered.TryGetValue(site, out var message) && episode.WasInterrupted(message.Holder, message.At));
        while (episode.Copies.AreTracked && affected.Any())
        {
            await episode.World.ForEach(affected.ToArray(), async site =>
            {
                gathered.Remove(site, out var message);
                if (episode.WasInterrupted(site, message.At)
                    || !await episode.SendToLeader(site, message.Holder, members, message.SizeBits))
                {
                    lost.Add(site);
                }
            });
            episode.Clock.Finish(Stage.CrossChain);
        }

        return lost;
    }
}
