using System.Buffers.Binary;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The conversion of token transfers to block entries.</summary>
internal static class PaymentEntry
{
    /// <summary>Creates the block entry of a payment.</summary>
    /// <param name="payment">A transfer with a payer. Only newly minted tokens have none; they get no entry.</param>
    /// <param name="number">A serial number that distinguishes equal payments made at different times.</param>
    public static Transaction CreatePaymentEntry(this SimulatedWorld world, LedgerEntry payment, long number)
    {
        var content = new PaymentContent(number, payment.From!.Value, payment.To, payment.Amount);
        var digest = Hash(content);
        world.LedgerLog?.AddPayment(digest, content);
        var payerNode = GetNodeNumber(world, content.Payer);
        return new Transaction(TransactionKind.Payment, payerNode, Transaction.RecordBits, digest);
    }

    /// <summary>
    /// Computes the digest of four fields of 8 bytes each, which fill one entry of
    /// <see cref="Transaction.RecordBits"/>: serial number, payer, payee, and amount in millionths of a token.
    /// </summary>
    public static Digest Hash(PaymentContent payment)
    {
        Span<byte> content = stackalloc byte[Transaction.RecordBits / 8];
        BinaryPrimitives.WriteInt64BigEndian(content, payment.Number);
        WriteAccount(content[8..], payment.Payer);
        WriteAccount(content[16..], payment.Payee);
        BinaryPrimitives.WriteInt64BigEndian(content[24..], payment.Amount.Micro);
        return Digest.Of(content);
    }

    private static void WriteAccount(Span<byte> content, Account account)
    {
        BinaryPrimitives.WriteInt32BigEndian(content, (int)account.Owner);
        BinaryPrimitives.WriteInt32BigEndian(content[4..], account.Number);
    }

    /// <summary>
    /// Returns a payer's node number on ledgers. The MEC nodes (edge servers) come first, then the devices. Other
    /// payers, such as a requestor or a smart contract, are numbered as if they were further devices.
    /// </summary>
    private static int GetNodeNumber(SimulatedWorld world, Account account) => account.Owner switch
    {
        AccountOwner.EdgeServer => SimulatedWorld.NodeOfMec(account.Number),
        AccountOwner.Device => world.NodeOfDevice(account.Number),
        _ => world.NodeOfDevice(world.Topology.Devices.Length + account.Number),
    };
}
