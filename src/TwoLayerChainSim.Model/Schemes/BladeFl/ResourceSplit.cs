using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>
/// Formulas for how BLADE-FL clients divide their time between training and mining (Ma et al. 2022, Sec. III-B).
/// </summary>
/// <remarks>
/// A task has K rounds, each of τ training epochs of duration t_T and one block of mining time t_B. They must fit into
/// the task's total time T_sum: K (τ t_T + t_B) ≤ T_sum.
/// </remarks>
internal static class ResourceSplit
{
    /// <summary>Returns the maximum number of rounds K that fit into the task's time.</summary>
    /// <param name="total">The task's total time T_sum.</param>
    /// <param name="block">The time t_B to mine a block, in the same unit.</param>
    /// <param name="ratio">The time of an epoch relative to that of a block: θ = t_T / t_B.</param>
    /// <param name="epochs">The number τ of epochs per round, at least 1.</param>
    public static int MostRounds(double total, double block, double ratio, int epochs) =>
        Rounding.Down(total / (block * ((epochs * ratio) + 1)));

    /// <summary>
    /// Returns the number of rounds that minimises the final loss if all time not spent on mining is spent on training:
    /// K = T_sum / sqrt(t_B² + t_T t_B x).
    /// </summary>
    /// <remarks>
    /// Ma et al. do not state their own formula in the paper. This one is derived from the convergence bound of
    /// Wang et al. 2019 (JSAC 37(6)).
    /// </remarks>
    /// <param name="total">The task's total time T_sum.</param>
    /// <param name="epoch">The time t_T of one epoch.</param>
    /// <param name="block">The time t_B to mine a block.</param>
    /// <param name="gain">
    /// The ratio x of two effects of one more epoch: the progress in training, divided by the loss that arises because
    /// the local models drift apart.
    /// </param>
    public static double BestRounds(double total, double epoch, double block, double gain) =>
        total / Math.Sqrt((block * block) + (epoch * block * gain));
}
