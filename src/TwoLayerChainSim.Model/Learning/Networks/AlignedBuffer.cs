using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>Numbers that begin at a cache line, so that no vector load spans two lines.</summary>
internal sealed class AlignedBuffer
{
    private const int LineBytes = 64;

    private readonly float[] _pinned;
    private readonly int _start;
    private readonly int _length;

    public AlignedBuffer(int length)
    {
        _pinned = GC.AllocateArray<float>(length + (LineBytes / sizeof(float)), pinned: true);
        _start = (int)(-Marshal.UnsafeAddrOfPinnedArrayElement(_pinned, 0) & (LineBytes - 1)) / sizeof(float);
        _length = length;
    }

    public Span<float> Span => _pinned.AsSpan(_start, _length);
}
