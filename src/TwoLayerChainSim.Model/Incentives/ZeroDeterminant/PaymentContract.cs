namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>The state that the payment contract stores for one requestor between blocks.</summary>
/// <param name="Rounds">Number of rounds played.</param>
/// <param name="Last">Outcome of the last round; mutual cooperation before the first.</param>
/// <param name="Mix">The requestor's mixed strategy: its probabilities of paying in the next round.</param>
internal readonly record struct PaymentState(long Rounds, PaymentOutcome Last, RequestorMix Mix);

/// <summary>One round of the game.</summary>
internal readonly record struct PaymentRound(PaymentOutcome Outcome, double LeaderPayoff, double RequestorPayoff);

/// <summary>The smart contract that plays the leader's side of the repeated payment game of Hu et al. 2021.</summary>
/// <remarks>
/// In each round the blockchain leader publishes the model (cooperates) or withholds it, and the task's requestor then
/// pays in full (cooperates) or does not. The leader changes with every block. The contract holds the state, and random
/// draws are keyed by requestor and round, so the result does not depend on which node runs it. Play starts as if after
/// mutual cooperation, so zero-determinant, tit-for-tat and win-stay-lose-shift leaders open by cooperating.
/// </remarks>
/// <param name="leader">The leader's probability of cooperating after each outcome.</param>
/// <param name="firstMix">
/// A new requestor's two probabilities of paying: after the leader publishes, and after it withholds. If they start
/// equal, they stay equal.
/// </param>
/// <param name="streams">The run's random streams; "payment" is used, by requestor and round.</param>
/// <param name="rate">Step size with which requestors adapt their mix, positive.</param>
internal sealed class PaymentContract(
    PaymentGameOptions game, PerOutcome leader, RequestorPolicy requestorPolicy, RequestorMix firstMix,
    RandomStreams streams, double rate = 0.02)
{
    private readonly Dictionary<int, PaymentState> _states = [];

    /// <summary>Returns the stored state of a requestor, or the initial state for a new one.</summary>
    public PaymentState StateOf(int requestor) =>
        _states.TryGetValue(requestor, out var state)
            ? state
            : new PaymentState(Rounds: 0, Last: PaymentOutcome.Cc, Mix: firstMix);

    /// <summary>Restores the state of a requestor that a previous leader stored on the chain.</summary>
    public void Resume(int requestor, PaymentState state) => _states[requestor] = state;

    /// <summary>Plays the next round with a requestor.</summary>
    public PaymentRound Play(int requestor)
    {
        var state = StateOf(requestor);
        var draws = streams.Stream("payment", requestor, state.Rounds);
        var publishes = draws.NextDouble() < leader[state.Last];
        var pays = draws.NextDouble() < (publishes ? state.Mix.AfterCooperation : state.Mix.AfterDefection);
        var outcome = (publishes, pays) switch
        {
            (true, true) => PaymentOutcome.Cc,
            (true, false) => PaymentOutcome.Cd,
            (false, true) => PaymentOutcome.Dc,
            _ => PaymentOutcome.Dd,
        };
        var round = new PaymentRound(outcome, game.Leader[outcome], game.Requestor[outcome]);
        // A requestor that starts with two equal probabilities adapts them as one.
        var isShared = firstMix.AfterCooperation == firstMix.AfterDefection;
        _states[requestor] = new PaymentState(
            state.Rounds + 1, outcome, state.Mix.Adapt(requestorPolicy, round, game, leader, rate, isShared));
        return round;
    }
}
