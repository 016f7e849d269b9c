namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The prices that the model owner offers a client in the Stackelberg game of Wang et al. 2022 (arXiv:2202.10938), in
/// money per minute of CPU time. Clients are paid for time, not for work, so a higher price rewards working slowly.
/// </summary>
/// <param name="TrainingPerMinute">Price pt of training, at least 0.</param>
/// <param name="MiningPerMinute">Price pm of mining, at least 0.</param>
internal readonly record struct Prices(double TrainingPerMinute, double MiningPerMinute);

/// <summary>Upper bounds on the model owner's payments to one client in a round, in money.</summary>
/// <param name="Training">Bound R_t on the payment for training, Eq. (6), at least 0.</param>
/// <param name="Mining">Bound R_m on the payment for mining, Eq. (3), at least 0.</param>
internal readonly record struct PaymentBounds(double Training, double Mining);
