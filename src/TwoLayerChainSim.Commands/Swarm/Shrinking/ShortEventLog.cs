using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Commands.Swarm.Shrinking;

/// <summary>
/// An observer that summarizes a run as a short log of sends, losses, timeouts and decisions. All receivers of one
/// message share a line.
/// </summary>
internal sealed class ShortEventLog : ICommitteeObserver
{
    public const int LinesMax = 30;

    /// <summary>Number of leading lines that are always kept.</summary>
    private const int FirstLines = 9;
    private const string DecidesWord = "DECIDES";

    private readonly List<string> _lines = [];

    // The message whose line is still collecting receivers.
    private readonly List<int> _receivers = [];
    private ConsensusMessage _message;
    private SimTime _now;

    /// <summary>
    /// The log so far, at most <see cref="LinesMax"/> lines. A longer log keeps its first lines, followed by "...". Of
    /// the remaining lines, the earliest that are not decisions are omitted first, and then the earliest decisions.
    /// </summary>
    public IReadOnlyList<string> Lines
    {
        get
        {
            Flush();
            if (_lines.Count <= LinesMax)
            {
                return _lines;
            }

            // One line of the limit is taken by "...".
            const int laterLinesMax = LinesMax - FirstLines - 1;
            var laterLines = _lines.Skip(FirstLines).ToList();
            var index = 0;
            while (index < laterLines.Count && laterLines.Count > laterLinesMax)
            {
                var isDecision = laterLines[index].Contains(DecidesWord, StringComparison.Ordinal);
                if (isDecision)
                {
                    index++;
                }
                else
                {
                    laterLines.RemoveAt(index);
                }
            }

            // If there are still too many lines, all of them are decisions, and the latest are kept.
            return [.. _lines.Take(FirstLines), "       ...", .. laterLines.TakeLast(laterLinesMax)];
        }
    }

    public void Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
        if (now != _now || message != _message)
        {
            Flush();
        }

        _now = now;
        _message = message;
        _receivers.Add(receiver);
    }

    /// <summary>Logs a lost message, e.g. "2 never gets Prepare ... of 0" if replica 0 sent it to replica 2.</summary>
    public void Dropped(SimTime now, int receiver, in ConsensusMessage message) =>
        Add(now, $"{receiver} never gets {Describe(message)} of {message.From}");

    /// <summary>Logs that a replica's timer has expired.</summary>
    public void TimerExpired(SimTime now, int replica) => Add(now, $"{replica} waits no longer");

    public void Committed(SimTime now, int replica, Decision decision) => Add(
        now,
        $"{replica} {DecidesWord} {Abbreviate(decision.Proposal.Value.ToString())} at height {decision.Height} "
        + $"in view {decision.View} with the votes of {string.Join(',', decision.Certificate.Signers)}");

    /// <summary>Describes a message. A message without a value has the default digest, which appears as "-".</summary>
    private static string Describe(in ConsensusMessage message) =>
        $"{message.Kind} {(message.Value == default ? "-" : Abbreviate(message.Value.ToString()))} "
        + $"(height {message.Height}, view {message.View})";

    private static string Abbreviate(string digest) => digest[..6];

    /// <summary>Writes the line of the message whose receivers have been collected, if there is one.</summary>
    private void Flush()
    {
        if (_receivers.Count > 0)
        {
            var text = $"{_message.From} to {string.Join(',', _receivers)}: {Describe(_message)}";
            _receivers.Clear();
            Write(_now, text);
        }
    }

    private void Add(SimTime now, string text)
    {
        Flush();
        Write(now, text);
    }

    private void Write(SimTime now, string text) =>
        _lines.Add(string.Create(CultureInfo.InvariantCulture, $"{now.TotalSeconds,10:0.000} s  {text}"));
}
