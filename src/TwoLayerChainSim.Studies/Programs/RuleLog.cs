using System.Text;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>What a program's rules print in one run. Of a long text, it keeps the start and the end.</summary>
internal sealed class RuleLog
{
    private const int KeptAtEachEnd = 16_000;

    private readonly StringBuilder _text = new();
    private long _leftOut;

    public void Add(string text)
    {
        var excess = Math.Max(0, _text.Append(LocalPaths.Shorten(text)).Length - (2 * KeptAtEachEnd));
        _leftOut += excess;
        _text.Remove(excess > 0 ? KeptAtEachEnd : 0, excess);
    }

    /// <summary>Returns the text; null if nothing was printed.</summary>
    public string? Read() => _text.Length == 0 ? null
        : _leftOut == 0 ? _text.ToString()
        : _text.ToString().Insert(KeptAtEachEnd, $"\n[{_leftOut} characters left out]\n");
}
