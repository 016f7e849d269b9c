using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>The traffic beside new blocks: echoes that certify them, and requests for what went missing.</summary>
/// <param name="isForOneCommit">
/// Whether the graph ends with its first commit. Voting blocks then need certificates only if the first leader fails, so their echoes
/// wait for a sign of trouble.
/// </param>
internal sealed class BlockExchange(DagRules rules, IReplicaContext context, int height, bool isForOneCommit)
{
    private readonly BlockGraph _graph = rules.Graph;
    private readonly VoteSigner _signer = rules.Settings.Signer;
    private readonly Dictionary<(int Round, int Author), ConsensusMessage> _echoed = [];
    private bool _holdsEchoes = isForOneCommit;
    private int _requests;

    /// <summary>Vouches for a block, but for only one per author and round.</summary>
    public void Echo(DagBlock block)
    {
        if (rules.Echoes == 1 || block.Author == _signer.Replica || _echoed.ContainsKey((block.Round, block.Author)))
        {
            return;
        }

        if (!_holdsEchoes || block.Round == 0)
        {
            var signature = _signer.Sign(VoteSigner.Statement(VotePhase.Prepare, height, block.Round, block.Id));
            _graph.Echoes(block.Round, block.Id).Add(_signer.Replica, block.Id, signature);
            context.Broadcast(_echoed[(block.Round, block.Author)] = new(MessageKind.Echo, height, block.Round, block.Id, signature));
        }
        else if (block.Round > 1 || block.VotesFor == default)
        {
            ReleaseEchoes();
        }
    }

    public void ReleaseEchoes()
    {
        _holdsEchoes = false;
        foreach (var vertex in _graph.Held)
        {
            Echo(vertex.Block);
        }
    }

    /// <summary>Asks the author of one block whose parents are missing; a correct author has them.</summary>
    public void AskForParents(int view)
    {
        int[] authors = [.. _graph.Orphans.Select(vertex => vertex.Block.Author).Reverse().Except([_signer.Replica])];
        if (authors.Length > 0)
        {
            context.Send(authors[_requests++ % authors.Length], Request(view));
        }
    }

    public void AskAll(int view) => context.Broadcast(Request(view));

    /// <summary>Handles a request, an echo or a certificate; true when a block now has enough echoes.</summary>
    public bool Receive(in ConsensusMessage message)
    {
        switch (message.Body)
        {
            case Inventory inventory:
                Answer(message.From, inventory);
                return false;
            case VoteCertificate echoes:
                return echoes.Signers.Zip(echoes.Signatures).Aggregate(
                    false, (isNews, echo) => Count(echo.First, echoes.View, echoes.Value, echo.Second) || isNews);
            default:
                return Count(message.From, message.View, message.Value, message.Signature);
        }
    }

    private bool Count(int replica, int round, in Digest block, ulong signature) =>
        _signer.Verifies(replica, VoteSigner.Statement(VotePhase.Prepare, height, round, block), signature)
        && _graph.Echoes(round, block) is var echoes && echoes.Add(replica, block, signature) && echoes.Count(block) == rules.Echoes;

    private ConsensusMessage Request(int view) => new(MessageKind.Sync, height, view, default, Body: new Inventory(
        _graph.Held.ToDictionary(vertex => vertex.Block.Id, vertex => _graph.IsCertified(vertex))));

    private void Answer(int asker, Inventory inventory)
    {
        foreach (var vertex in _graph.Held)
        {
            var block = vertex.Block;
            var relay = new ConsensusMessage(MessageKind.Relay, height, block.Round, default);
            if (!inventory.Blocks.TryGetValue(block.Id, out var isCertified))
            {
                context.Send(asker, block.Author == _signer.Replica
                    ? vertex.Message with { Kind = MessageKind.Relay }
                    : relay with { Body = new RelayedBlock(vertex.Message) });
            }

            if (isCertified || rules.Echoes == 1)
            {
                continue;
            }

            if (_graph.IsCertified(vertex))
            {
                context.Send(asker, relay with { Body = _graph.EchoCertificate(block) });
            }
            else if (_echoed.TryGetValue((block.Round, block.Author), out var echo) && echo.Value == block.Id)
            {
                context.Send(asker, echo with { Kind = MessageKind.Relay });
            }
        }
    }
}
