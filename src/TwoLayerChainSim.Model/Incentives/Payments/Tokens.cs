namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>An amount of money: a whole number of micro-tokens, so that sums are exact.</summary>
/// <remarks>An overflow throws, because the project is compiled with checked arithmetic.</remarks>
/// <param name="Micro">Amount in micro-tokens; may be negative.</param>
public readonly record struct Tokens(long Micro)
{
    /// <summary>Micro-tokens of one token.</summary>
    public const long MicroPerToken = 1_000_000;

    /// <summary>Amount in tokens, as a number for tables.</summary>
    public double InTokens => (double)Micro / MicroPerToken;

    /// <summary>No money.</summary>
    public static Tokens Zero => default;

    /// <summary>Rounds an amount in tokens to the nearest micro-token. All prices are converted here.</summary>
    /// <param name="tokens">Amount in tokens; finite.</param>
    public static Tokens FromTokens(double tokens)
    {
        var micro = Math.Round(tokens * MicroPerToken);
        // The limit is just below long.MaxValue; the comparison also rejects NaN.
        Require.That(Math.Abs(micro) < 9.2e18, $"{tokens} tokens do not fit an amount");
        return new Tokens((long)micro);
    }

    /// <summary>Adds two amounts.</summary>
    public static Tokens operator +(Tokens a, Tokens b) => new(a.Micro + b.Micro);

    /// <summary>Subtracts two amounts; the result may be negative.</summary>
    public static Tokens operator -(Tokens a, Tokens b) => new(a.Micro - b.Micro);

    /// <summary>Returns whether the first amount is smaller.</summary>
    public static bool operator <(Tokens a, Tokens b) => a.Micro < b.Micro;

    /// <summary>Returns whether the first amount is larger.</summary>
    public static bool operator >(Tokens a, Tokens b) => a.Micro > b.Micro;

    /// <inheritdoc/>
    public override string ToString() =>
        ((decimal)Micro / MicroPerToken).ToString("0.######", CultureInfo.InvariantCulture);
}
