using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// The auxiliary messages of one replica in a DAG protocol: echoes, and the recovery of missing blocks.
/// </summary>
/// <remarks>
/// An echo is a signed acknowledgement of a block; enough echoes certify the block. To recover blocks, a replica sends
/// an <see cref="Inventory"/> of the blocks that it has, and the receiver relays the missing blocks and echoes.
/// </remarks>
/// <param name="height">The index of the decision that the graph is for.</param>
/// <param name="isForOneCommit">
/// True if the graph ends when its first leader block is committed. With a correct leader in round 0, that commit needs
/// certificates only for the blocks of round 0. The replica therefore holds back its echoes of later blocks until it
/// sees a sign that this leader has failed.
/// </param>
internal sealed class BlockExchange(DagRules rules, IReplicaContext context, int height, bool isForOneCommit)
{
    private readonly BlockGraph _graph = rules.Graph;
    private readonly VoteSigner _signer = rules.Settings.Signer;

    /// <summary>The echo that this replica has sent for each round and author.</summary>
    private readonly Dictionary<(int Round, int Author), ConsensusMessage> _echoed = [];

    private bool _isHoldingEchoesBack = isForOneCommit;

    /// <summary>Number of requests for missing parents so far, which rotates the author that is asked.</summary>
    private int _requestCount;

    /// <summary>False if the author's own signature suffices to certify a block.</summary>
    private bool UsesEchoes => rules.RequiredEchoes != 1;

    /// <summary>
    /// Broadcasts an echo of another replica's block, at most one per author and round, if the protocol uses echoes.
    /// </summary>
    public void Echo(DagBlock block)
    {
        if (!UsesEchoes || block.Author == _signer.Replica
            || _echoed.ContainsKey((block.Round, block.Author)))
        {
            return;
        }

        if (!_isHoldingEchoesBack || block.Round == 0)
        {
            // Signed statements use the phase Prepare for echoes, and the phase Commit for votes.
            var signature = _signer.Sign(VoteSigner.Statement(VotePhase.Prepare, height, block.Round, block.Id));
            _graph.GetEchoes(block.Round, block.Id).Add(_signer.Replica, block.Id, signature);
            var echo = new ConsensusMessage(MessageKind.Echo, height, block.Round, block.Id, signature);
            _echoed[(block.Round, block.Author)] = echo;
            context.Broadcast(echo);
        }
        else if (block.Round > 1 || block.VotesFor == default)
        {
            // A block beyond round 1, or one that votes for no leader, shows that the first leader may have failed.
            ReleaseEchoes();
        }
    }

    /// <summary>Stops holding echoes back, and echoes all blocks received so far.</summary>
    public void ReleaseEchoes()
    {
        _isHoldingEchoesBack = false;
        foreach (var vertex in _graph.Held)
        {
            Echo(vertex.Block);
        }
    }

    /// <summary>
    /// Requests missing blocks from the author of a block that references them, choosing another author each time.
    /// </summary>
    /// <param name="view">The number for the message's field <c>View</c>; the caller derives it from its round.</param>
    public void AskForParents(int view)
    {
        int[] authors = [.. _graph.Orphans.Select(vertex => vertex.Block.Author).Reverse().Except([_signer.Replica])];
        if (authors.Length > 0)
        {
            context.Send(authors[_requestCount++ % authors.Length], CreateSyncRequest(view));
        }
    }

    /// <summary>Asks all replicas for the blocks and echoes that this replica lacks.</summary>
    /// <param name="view">The number for the message's field <c>View</c>; the caller derives it from its round.</param>
    public void AskAll(int view) => context.Broadcast(CreateSyncRequest(view));

    /// <summary>
    /// Handles a request, an echo or a certificate of echoes. Returns true if a block has just become certified.
    /// </summary>
    public bool Receive(in ConsensusMessage message)
    {
        // In an echo or a certificate of echoes, View holds the block's round and Value holds the block's id.
        switch (message.Body)
        {
            case Inventory inventory:
                SendMissing(message.From, inventory);
                return false;
            case VoteCertificate echoes:
                var hasBecomeCertified = false;
                foreach (var (signer, signature) in echoes.Signers.Zip(echoes.Signatures))
                {
                    hasBecomeCertified |= AddEcho(signer, echoes.View, echoes.Value, signature);
                }

                return hasBecomeCertified;
            default:
                return AddEcho(message.From, message.View, message.Value, message.Signature);
        }
    }

    /// <summary>Records a valid echo. Returns true if it is the echo that certifies the block.</summary>
    private bool AddEcho(int replica, int round, in Digest block, ulong signature)
    {
        if (!_signer.Verifies(replica, VoteSigner.Statement(VotePhase.Prepare, height, round, block), signature))
        {
            return false;
        }

        var echoes = _graph.GetEchoes(round, block);
        return echoes.Add(replica, block, signature) && echoes.Count(block) == rules.RequiredEchoes;
    }

    private ConsensusMessage CreateSyncRequest(int view)
    {
        var blocks = _graph.Held.ToDictionary(vertex => vertex.Block.Id, vertex => _graph.IsCertified(vertex));
        return new ConsensusMessage(MessageKind.Sync, height, view, Value: default, Body: new Inventory(blocks));
    }

    /// <summary>Sends the blocks, certificates and own echoes that the requester lacks.</summary>
    private void SendMissing(int requester, Inventory inventory)
    {
        foreach (var vertex in _graph.Held)
        {
            var block = vertex.Block;
            var relay = new ConsensusMessage(MessageKind.Relay, height, block.Round, Value: default);

            var requesterHasBlock = inventory.Blocks.TryGetValue(block.Id, out var requesterHasCertificate);
            if (!requesterHasBlock)
            {
                // Another author's block is wrapped, so that it keeps that author's signature.
                context.Send(requester, block.Author == _signer.Replica
                    ? vertex.Message with { Kind = MessageKind.Relay }
                    : relay with { Body = new RelayedBlock(vertex.Message) });
            }

            if (requesterHasCertificate || !UsesEchoes)
            {
                continue;
            }

            if (_graph.IsCertified(vertex))
            {
                context.Send(requester, relay with { Body = _graph.CreateEchoCertificate(block) });
            }
            else if (_echoed.TryGetValue((block.Round, block.Author), out var echo) && echo.Value == block.Id)
            {
                context.Send(requester, echo with { Kind = MessageKind.Relay });
            }
        }
    }
}
