using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// An observer that writes a full event log of a run: one line for each send, delivery, loss, timeout and decision.
/// </summary>
internal sealed class EventLogWriter(TextWriter writer) : ICommitteeObserver
{
    private const int DigestDigits = 8;

    public void Sent(SimTime now, int receiver, in ConsensusMessage message) =>
        WriteLine(now, Describe("sends", receiver, message));

    public void Delivered(SimTime now, int receiver, in ConsensusMessage message) =>
        WriteLine(now, Describe("reaches", receiver, message));

    public void Dropped(SimTime now, int receiver, in ConsensusMessage message) =>
        WriteLine(now, Describe("loses", receiver, message));

    public void TimerExpired(SimTime now, int replica) => WriteLine(now, $"{replica}: a timer runs out");

    public void Committed(SimTime now, int replica, Decision decision) => WriteLine(
        now,
        $"{replica} DECIDES height {decision.Height} in view {decision.View}: "
        + $"{Abbreviate(decision.Proposal.Value.ToString())} "
        + $"with votes of {string.Join(',', decision.Certificate.Signers)}");

    /// <summary>
    /// Returns "SENDER VERB RECEIVER: MESSAGE" with replica indices. For example, "0 reaches 2" means that a message of
    /// replica 0 was delivered to replica 2, and "0 loses 2" that it was lost on the way.
    /// </summary>
    /// <remarks>The value is the start of the digest that the message carries, or "-" if it carries none.</remarks>
    private static string Describe(string verb, int receiver, in ConsensusMessage message) =>
        $"{message.From} {verb} {receiver}: {message.Kind} height {message.Height} view {message.View} "
        + $"value {(message.Value == default ? "-" : Abbreviate(message.Value.ToString()))}";

    private static string Abbreviate(string digest) => digest[..DigestDigits];

    private void WriteLine(SimTime now, string text)
    {
        writer.Write(now.TotalSeconds.ToString("0.000000", CultureInfo.InvariantCulture).PadLeft(14));
        writer.Write(" s  ");
        writer.Write(text);
        writer.Write('\n');
    }
}
