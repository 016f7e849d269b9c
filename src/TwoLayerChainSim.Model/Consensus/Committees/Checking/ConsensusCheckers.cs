using System.Runtime.CompilerServices;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus.Protocols;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees.Checking;

/// <summary>An observer that checks the safety properties of a committee run after every event.</summary>
/// <remarks>
/// It uses only the messages and decisions that it observes, never the internal state of a replica. The checked
/// properties are:
/// <list type="bullet">
/// <item>Agreement: all correct replicas decide the same value at a height.</item>
/// <item>Validity: a decided value was proposed and is acceptable.</item>
/// <item>Integrity: a correct replica decides each height once, in order.</item>
/// <item>Certificates consist of votes that were actually cast.</item>
/// <item>Correct replicas never contradict themselves.</item>
/// <item>Time, heights and views never go back.</item>
/// </list>
/// </remarks>
/// <param name="replicas">Number of replicas. A single replica sends nothing, so its votes cannot be observed.</param>
/// <param name="quorum">Number of votes that a decision needs.</param>
/// <param name="isCorrect">Tells whether a replica follows the protocol; decisions of the others are ignored.</param>
public sealed class ConsensusCheckers(int replicas, int quorum, Func<int, bool> isCorrect) : ICommitteeObserver
{
    private readonly bool[] _isCorrect = [.. Enumerable.Range(0, replicas).Select(isCorrect)];

    /// <summary>The value that the first correct replica decided, by height.</summary>
    private readonly List<Digest> _decided = [];

    private readonly int[] _nextHeights = new int[replicas];

    /// <summary>The height and view of each correct replica's latest message.</summary>
    private readonly (int Height, int View)[] _lastPositions = new (int, int)[replicas];

    private readonly HashSet<Digest> _proposed = [];

    /// <summary>The <see cref="VoteKey"/> of every signed vote that was observed.</summary>
    private readonly HashSet<ulong> _votes = [];

    /// <summary>The observed proposals and prepare votes, which must justify the later votes.</summary>
    private readonly PrepareVotes _prepares = new(quorum);

    /// <summary>
    /// The earlier votes, leadership claims and checkpoints of correct replicas, which later messages must not
    /// contradict.
    /// </summary>
    private readonly Promises _promises = new();

    private readonly List<Violation> _violations = [];
    private ConsensusMessage _lastSent;
    private SimTime _now;

    /// <summary>The verifier for the signatures of certificates; null (the default) skips that check.</summary>
    public VoteSigner? Verifier { get; init; }

    /// <summary>The predicate that every decided value must satisfy. The default accepts all values.</summary>
    public Func<Proposal, bool> IsAcceptable { get; init; } = _ => true;

    /// <summary>The violations found so far; empty for a correct run.</summary>
    public IReadOnlyList<Violation> Violations => _violations;

    /// <summary>Number of messages sent, excluding duplicates made by the network.</summary>
    public long SentCount { get; private set; }

    /// <summary>Number of messages delivered, including duplicates.</summary>
    public long DeliveredCount { get; private set; }

    /// <summary>Number of messages lost.</summary>
    public long DroppedCount { get; private set; }

    /// <inheritdoc/>
    public void Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
        SentCount++;
        CheckTime(now);

        // The client has the index after the last replica.
        var isFromReplica = message.From < replicas;
        var isFromDecidingInstance = message.Instance == 0;
        if (isFromReplica && isFromDecidingInstance && !RepeatsLastMessage(message))
        {
            _lastSent = message;
            CheckSent(message);
        }
    }

    /// <inheritdoc/>
    public void Delivered(SimTime now, int receiver, in ConsensusMessage message)
    {
        DeliveredCount++;
        CheckTime(now);
    }

    /// <inheritdoc/>
    public void Dropped(SimTime now, int receiver, in ConsensusMessage message)
    {
        DroppedCount++;
        CheckTime(now);
    }

    /// <inheritdoc/>
    public void TimerExpired(SimTime now, int replica) => CheckTime(now);

    /// <inheritdoc/>
    public void Committed(SimTime now, int replica, Decision decision)
    {
        CheckTime(now);
        if (!_isCorrect[replica])
        {
            return;
        }

        var height = decision.Height;
        var value = decision.Proposal.Value;
        if (height == _nextHeights[replica])
        {
            _nextHeights[replica]++;
            CheckAgreement(replica, height, value);
        }
        else
        {
            Report(
                "integrity", height < _nextHeights[replica] ? "a height is decided twice" : "a height is skipped",
                $"replica {replica} decides height {height} after {_nextHeights[replica]} heights");
        }

        Check(
            replicas == 1 || _proposed.Contains(value), "validity", "nobody proposed the value",
            $"replica {replica} decides {value} at height {height}");
        Check(
            IsAcceptable(decision.Proposal), "validity", "the value is unacceptable",
            $"replica {replica} decides {value} at height {height}");
        CheckCertificate(replica, decision);
    }

    /// <summary>
    /// Checks that every message was delivered or lost. Call it when no message is in flight any more.
    /// </summary>
    /// <param name="sent">Number of messages sent, including duplicates made by the network.</param>
    public void CheckConservation(long sent) => Check(
        sent == DeliveredCount + DroppedCount, "conservation", "messages vanish or appear",
        $"{sent} sent, {DeliveredCount} delivered, {DroppedCount} lost, none under way");

    private void CheckSent(in ConsensusMessage message)
    {
        if (message.Body is IProposalBody body)
        {
            _proposed.Add(body.Proposal.Value);
            _prepares.RecordProposal(message);
        }

        if (message.Body is AppendEntries append)
        {
            _proposed.UnionWith(append.Values);
        }

        // A signature of 0 marks an unsigned message.
        if (message.Signature != 0)
        {
            _votes.Add(VoteKey(message.From, message.Height, message.View, message.Value, message.Signature));
        }

        if (message.Body?.Certificate is { } certificate && certificate.Signers.Contains(message.From))
        {
            // A leader that collects all votes never sends its own vote; it appears only in the leader's certificate.
            var signature = certificate.Signatures[certificate.Signers.IndexOf(message.From)];
            _votes.Add(VoteKey(message.From, certificate.Height, certificate.View, certificate.Value, signature));
            _prepares.RecordVote(
                message.From, certificate.Phase, certificate.Height, certificate.View, certificate.Value);
        }

        if (message.Kind.Vote() is VotePhase phase)
        {
            _prepares.RecordVote(message.From, phase, message.Height, message.View, message.Value);
        }

        if (_isCorrect[message.From])
        {
            CheckNoContradiction(message);
            CheckPrepared(message);
            CheckProgress(message);
        }
    }

    /// <summary>
    /// Returns true if the message equals the previous one. A broadcast is reported once per receiver.
    /// </summary>
    private bool RepeatsLastMessage(in ConsensusMessage message) =>
        message.From == _lastSent.From && message.Kind == _lastSent.Kind && message.Height == _lastSent.Height
        && message.View == _lastSent.View && message.Signature == _lastSent.Signature
        && message.Value == _lastSent.Value
        && ReferenceEquals(message.Body, _lastSent.Body);

    /// <summary>Returns a hash that identifies a signed vote.</summary>
    private static ulong VoteKey(int voter, int height, int view, in Digest value, ulong signature) =>
        StableHash.Combine(
            StableHash.Combine(signature ^ (ulong)voter, value.Prefix),
            unchecked(((ulong)(uint)height << 32) | (uint)view));

    private void CheckAgreement(int replica, int height, in Digest value)
    {
        if (height == _decided.Count)
        {
            _decided.Add(value);
        }
        else if (_decided[height] != value)
        {
            Report(
                "agreement", "two values are decided at one height",
                $"replica {replica} decides {value} at height {height}, another one {_decided[height]}");
        }
    }

    /// <summary>Checks that a decision has a quorum of distinct signers who actually cast their votes.</summary>
    private void CheckCertificate(int replica, Decision decision)
    {
        var certificate = decision.Certificate;
        var distinct = 0;
        var cast = 0;
        for (var i = 0; i < certificate.Signers.Length; i++)
        {
            var signer = certificate.Signers[i];
            var isDuplicate = certificate.Signers.IndexOf(signer) < i;
            if (isDuplicate)
            {
                continue;
            }

            distinct++;

            // The deciding replica counts its own vote without sending it.
            if (signer == replica || WasCast(certificate, i))
            {
                cast++;
            }
        }

        Check(
            distinct >= quorum, "certificate", "too few signers",
            $"replica {replica}, height {decision.Height}: {distinct} of {quorum}");
        Check(
            cast >= quorum, "quorum", "too few votes were cast",
            $"replica {replica}, height {decision.Height}, view {decision.View}: {cast} of {quorum}");
        Check(
            Verifier is null || certificate.IsValid(quorum, Verifier), "certificate", "it does not verify",
            $"replica {replica}, height {decision.Height}");
        Check(
            certificate.Height == decision.Height, "certificate", "it is about another height",
            $"replica {replica}, height {decision.Height}");
    }

    /// <summary>Returns true if the signer at a position of the certificate actually cast the vote.</summary>
    private bool WasCast(VoteCertificate certificate, int position)
    {
        var signer = certificate.Signers[position];
        var signature = certificate.Signatures[position];
        if (Verifier is null || _isCorrect[signer])
        {
            return _votes.Contains(VoteKey(signer, certificate.Height, certificate.View, certificate.Value, signature));
        }

        // A faulty replica may vote without sending the vote, so only its signature proves that it voted.
        var statement =
            VoteSigner.Statement(certificate.Phase, certificate.Height, certificate.View, certificate.Value);
        return Verifier.Verifies(signer, statement, signature);
    }

    /// <summary>
    /// Checks that a correct replica does not contradict earlier messages of correct replicas: by voting for a second
    /// value, by leading a Raft term that has a leader, or by announcing another checkpoint digest.
    /// </summary>
    private void CheckNoContradiction(in ConsensusMessage message)
    {
        if (_promises.RecordAndCheck(message) is { } problem)
        {
            Report(
                problem.Checker, problem.Clause,
                $"replica {message.From}, {message.Kind}, height {message.Height}, view {message.View}");
        }
    }

    /// <summary>
    /// Checks that a prepare vote is for the leader's proposal, and a commit vote for a value that a quorum has
    /// prepared.
    /// </summary>
    private void CheckPrepared(in ConsensusMessage message)
    {
        if (_prepares.FindViolation(message) is { } clause)
        {
            Report(
                "prepared", clause,
                $"replica {message.From}, {message.Kind}, height {message.Height}, view {message.View}");
        }
    }

    /// <summary>
    /// Checks that the messages of a correct replica never return to an earlier view of one height, or to an earlier
    /// height.
    /// </summary>
    /// <remarks>
    /// An earlier height is allowed in a later view, which may rebuild on an earlier block. Replies, checkpoints and
    /// messages that recover blocks are exempt because they refer to the past.
    /// </remarks>
    private void CheckProgress(in ConsensusMessage message)
    {
        if (message.Kind is MessageKind.Decision or MessageKind.Reply or MessageKind.Checkpoint
            or MessageKind.Echo or MessageKind.Sync or MessageKind.Relay)
        {
            return;
        }

        ref var last = ref _lastPositions[message.From];
        var returnsToEarlierHeight = message.Height < last.Height && message.View <= last.View;
        var returnsToEarlierView = message.Height == last.Height && message.View < last.View;
        if (returnsToEarlierHeight || returnsToEarlierView)
        {
            Report(
                "progress", "a correct replica goes back",
                $"replica {message.From} from height {last.Height}, view {last.View} to height {message.Height}, "
                + $"view {message.View}");
        }

        last = (message.Height, message.View);
    }

    private void CheckTime(SimTime now)
    {
        Check(now >= _now, "time", "the clock goes back", $"from {_now} to {now}");
        _now = now;
    }

    /// <summary>Records a violation unless the condition holds.</summary>
    /// <param name="checker">The name of the checked property, e.g. "validity".</param>
    /// <param name="clause">The description of the violation, without run-specific numbers.</param>
    /// <param name="details">An interpolated string, which is formatted only if the condition is false.</param>
    private void Check(
        bool holds, string checker, string clause,
        [InterpolatedStringHandlerArgument(nameof(holds))] ref InvariantMessage details)
    {
        if (!holds)
        {
            Report(checker, clause, details.ToText());
        }
    }

    private void Report(string checker, string clause, string details) =>
        _violations.Add(new Violation(checker, clause, details));
}
