using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>A call of one of the contract's functions, with the quantities that determine its gas.</summary>
/// <param name="Tokens">The calldata tokens of EIP-7623: 1 per zero byte and 4 per other byte.</param>
/// <param name="NewWords">The 32-byte words that the call adds to the contract's storage.</param>
internal readonly record struct ContractCall(string Function, TransactionKind Kind, long Tokens, long NewWords)
{
    /// <summary>The function by which a server submits its model.</summary>
    public const string AggregateFunction = "aggregate";

    // Ethereum's prices since the Prague upgrade.
    private const long GasPerTransaction = 21_000;
    private const long GasPerToken = 4;
    private const long MinGasPerToken = 10;
    private const long GasPerNewWord = 22_100;

    /// <summary>The approximate gas for one changed word, two reads and the instructions.</summary>
    private const long ExecutionGas = 10_000;

    private const long TokensPerByte = 4;
    private const long BytesPerWord = 32;

    /// <summary>The signature, address, nonce and fees of an Ethereum transaction [P].</summary>
    private const long EnvelopeBytes = 110;

    public static ContractCall Start { get; } = new("start", TransactionKind.TaskPublished, Tokens: 160, NewWords: 1);

    public static ContractCall End { get; } = new("end", TransactionKind.Aggregate, Tokens: 16, NewWords: 1);

    public long Gas => GasPerTransaction + Math.Max(
        (GasPerToken * Tokens) + (GasPerNewWord * NewWords) + ExecutionGas + ExtraGas, MinGasPerToken * Tokens);

    /// <summary>The size of the transaction. Four zero bytes of calldata count as one byte.</summary>
    public long SizeBits => 8 * (EnvelopeBytes + DivideUp(Tokens, TokensPerByte));

    /// <summary>The gas by which the user's contract exceeds the minimal one; negative if it is cheaper.</summary>
    private long ExtraGas { get; init; }

    public static ContractCall CreateSubmit(ContractPayload payload, long updateBits) =>
        new ContractCall("submit", TransactionKind.LocalUpdate, Tokens: 250, NewWords: 2).Add(payload, updateBits);

    public static ContractCall CreateScore(int updates) =>
        new("score", TransactionKind.Reputation, Tokens: 80 + (38L * updates), NewWords: updates);

    public static ContractCall CreateAggregate(ContractPayload payload, long modelBits) =>
        new ContractCall(AggregateFunction, TransactionKind.Aggregate, Tokens: 250, NewWords: 1)
            .Add(payload, modelBits);

    /// <summary>Returns this call with the gas that it takes in the user's contract.</summary>
    public ContractCall ApplyGas(SmartContractOptions options)
    {
        var minimalUpdateGas = CreateSubmit(ContractPayload.Hash, updateBits: 0).Gas;
        var minimalRoundGas = Start.Gas + CreateAggregate(ContractPayload.Hash, modelBits: 0).Gas + End.Gas;

        // Three calls share the gas of a round. The start takes the remainder, so that their sum is exact.
        var (third, remainder) = Math.DivRem((long)options.RoundGas - minimalRoundGas, 3);
        return this with
        {
            ExtraGas = Kind switch
            {
                TransactionKind.LocalUpdate => (long)options.UpdateGas - minimalUpdateGas,
                TransactionKind.TaskPublished => third + remainder,
                TransactionKind.Aggregate => third,
                _ => 0,
            },
        };
    }

    private static long DivideUp(long dividend, long divisor) => (dividend + divisor - 1) / divisor;

    private ContractCall Add(ContractPayload payload, long sizeBits)
    {
        var bytes = payload == ContractPayload.Hash ? 0 : DivideUp(sizeBits, 8);
        var words = payload == ContractPayload.Storage ? DivideUp(bytes, BytesPerWord) : 0;
        return this with { Tokens = Tokens + (TokensPerByte * bytes), NewWords = NewWords + words };
    }
}
