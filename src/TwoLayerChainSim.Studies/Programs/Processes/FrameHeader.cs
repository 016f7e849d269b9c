using System.Buffers.Binary;
using System.Text;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>The header of a program's answer, and the frames of text that a rule may send before it.</summary>
internal static class FrameHeader
{
    private const int MaxTextBytes = 1 << 20;

    /// <summary>Reads the header of the answer and returns the length of its body.</summary>
    /// <param name="log">Receives what the rule has printed; null to drop it.</param>
    /// <exception cref="RuleException">The rule has sent the cause of its failure in place of an answer.</exception>
    public static uint Read(AbortablePipes pipes, Span<byte> header, bool isFromRule, RuleLog? log)
    {
        while (true)
        {
            pipes.ReadExactly(header);
            var length = BinaryPrimitives.ReadUInt32LittleEndian(header[1..]);
            if (!isFromRule || (char)header[0] is not ('O' or 'X') || length > MaxTextBytes)
            {
                return length;
            }

            var body = new byte[length];
            pipes.ReadExactly(body);
            var text = Encoding.UTF8.GetString(body);
            if (header[0] == 'X')
            {
                throw new RuleException(text);
            }

            log?.Add(text);
        }
    }
}
