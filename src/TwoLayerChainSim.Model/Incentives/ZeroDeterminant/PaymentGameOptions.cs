namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>The outcome of a round: what the leader did, then what the requestor did; c cooperates, d defects.</summary>
public enum PaymentOutcome
{
    /// <summary>The leader publishes the model, the requestor pays in full.</summary>
    Cc,

    /// <summary>The leader publishes the model, the requestor does not pay in full.</summary>
    Cd,

    /// <summary>The leader withholds the model, the requestor pays in full.</summary>
    Dc,

    /// <summary>The leader withholds the model, the requestor does not pay in full.</summary>
    Dd,
}

/// <summary>One number per outcome of a round: payoffs, probabilities of the leader, or a stationary distribution.</summary>
public sealed record PerOutcome(
    [property: Setting("Payoff when the model is published and paid for", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Cc,
    [property: Setting("Payoff when the model is published but not paid for", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Cd,
    [property: Setting("Payoff when the model is paid for but not published", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Dc,
    [property: Setting("Payoff when the model is neither published nor paid for", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Dd)
{
    /// <summary>The number of an outcome.</summary>
    public double this[PaymentOutcome outcome] => outcome switch
    {
        PaymentOutcome.Cc => Cc,
        PaymentOutcome.Cd => Cd,
        PaymentOutcome.Dc => Dc,
        _ => Dd,
    };

    /// <summary>The scalar product: the mean of <paramref name="other"/> when this is a distribution.</summary>
    public double Dot(PerOutcome other) => (Cc * other.Cc) + (Cd * other.Cd) + (Dc * other.Dc) + (Dd * other.Dd);
}

/// <summary>
/// Payoffs of the game between the leader that finalises a model and the requestor that pays (Hu et al. 2021, Sec. IV-D).
/// </summary>
public sealed record PaymentGameOptions
{
    /// <summary>Payoffs x of the leader, with x3 &gt; x1 &gt; x4 &gt; x2. Default (6, 3, 8, 5).</summary>
    [Section("leader-payoffs")]
    public PerOutcome Leader { get; init; } = new(6, 3, 8, 5);

    /// <summary>Payoffs y of the requestor, with y2 &gt; y1 &gt; y4 &gt; y3. Default (6, 8, 3, 5).</summary>
    [Section("requestor-payoffs")]
    public PerOutcome Requestor { get; init; } = new(6, 8, 3, 5);

    /// <summary>The sections whose payoffs make another game, with the order that is allowed.</summary>
    public IEnumerable<(string Section, string Allowed)> Objections
    {
        get
        {
            if (!(Leader.Dc > Leader.Cc && Leader.Cc > Leader.Dd && Leader.Dd > Leader.Cd))
            {
                yield return ("leader-payoffs", "dc > cc > dd > cd");
            }

            if (!(Requestor.Cd > Requestor.Cc && Requestor.Cc > Requestor.Dd && Requestor.Dd > Requestor.Dc))
            {
                yield return ("requestor-payoffs", "cd > cc > dd > dc");
            }
        }
    }
}
