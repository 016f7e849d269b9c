using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>
/// The outcome of a round of the payment game: the leader's move, then the requestor's; c is cooperate, d is defect.
/// </summary>
/// <remarks>The leader is the node that finalises a model. The requestor owns the task and pays for it.</remarks>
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

/// <summary>
/// One number per outcome of a round. The numbers are a player's payoffs, the leader's probabilities of cooperating
/// after each outcome, or the long-run probabilities of the outcomes.
/// </summary>
/// <remarks>Only payoffs are settings, so the setting texts describe payoffs.</remarks>
public sealed record PerOutcome(
    [property: Setting("Payoff when the model is published and paid for", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Cc,
    [property: Setting(
        "Payoff when the model is published but not paid for", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Cd,
    [property: Setting(
        "Payoff when the model is paid for but not published", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Dc,
    [property: Setting(
        "Payoff when the model is neither published nor paid for", "Hu 2021, Sec. IV-D", -1e6, 1e6)] double Dd)
{
    /// <summary>The entry for an outcome.</summary>
    public double this[PaymentOutcome outcome] => outcome switch
    {
        PaymentOutcome.Cc => Cc,
        PaymentOutcome.Cd => Cd,
        PaymentOutcome.Dc => Dc,
        _ => Dd,
    };

    /// <summary>
    /// Returns the dot product. If this record holds the probabilities of the outcomes and <paramref name="other"/>
    /// holds payoffs, the result is the expected payoff.
    /// </summary>
    public double Dot(PerOutcome other) => (Cc * other.Cc) + (Cd * other.Cd) + (Dc * other.Dc) + (Dd * other.Dd);
}

/// <summary>
/// Payoffs of the game between the leader that finalises a model and the requestor that pays (Hu et al. 2021, Sec.
/// IV-D).
/// </summary>
public sealed record PaymentGameOptions
{
    /// <summary>Payoffs of the leader, with dc &gt; cc &gt; dd &gt; cd.</summary>
    [Section("leader-payoffs")]
    public PerOutcome Leader { get; init; } = new(Cc: 6, Cd: 3, Dc: 8, Dd: 5);

    /// <summary>Payoffs of the requestor, with cd &gt; cc &gt; dd &gt; dc.</summary>
    [Section("requestor-payoffs")]
    public PerOutcome Requestor { get; init; } = new(Cc: 6, Cd: 8, Dc: 3, Dd: 5);

    /// <summary>
    /// The settings sections whose payoffs are not in the order of a prisoner's dilemma, each with the required order.
    /// </summary>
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
