using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.World.Radio;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The awaitable returned by <see cref="RadioChannel.Transfer"/>. Awaiting it queues the transfer and resumes at its
/// end.
/// </summary>
/// <param name="sender">The number that identifies the sender among those that share the channel.</param>
/// <param name="path">The radio links to the receivers.</param>
/// <param name="sizeBits">Size in bit, at least 0.</param>
public readonly struct TransferAwaitable(RadioChannel channel, int sender, RadioPath path, long sizeBits)
    : INotifyCompletion
{
    /// <summary>Always false: even an empty transfer goes through the channel.</summary>
    public bool IsCompleted => false;

    /// <summary>Called by the compiler.</summary>
    public TransferAwaitable GetAwaiter() => this;

    /// <summary>Called by the compiler after the transfer.</summary>
    public void GetResult()
    {
    }

    /// <summary>Called by the compiler: queues the transfer.</summary>
    public void OnCompleted(Action continuation) =>
        channel.Enqueue(new Transfer(sender, path, sizeBits, Done: continuation, Token: 0));
}
