using System.Buffers.Binary;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>A learning program's answer to the first request, in which it describes itself.</summary>
/// <param name="Facts">The size of its model, its arithmetic operations per sample, and its data's labels.</param>
/// <param name="InitialModel">The parameters that it drew from the seed of its process.</param>
/// <param name="DeclaresOperations">Whether it stated its operations per sample; otherwise they are assumed.</param>
/// <param name="SupportsInspection">Whether it answers the optional requests <c>I</c> and <c>F</c>.</param>
internal sealed record ProgramHello(
    ProgramFacts Facts, float[] InitialModel, bool DeclaresOperations, bool SupportsInspection)
{
    /// <summary>The name of this request in error messages.</summary>
    public const string Activity = "introducing itself";

    /// <summary>
    /// Version of the protocol. It must match the version in the Python package <c>twolayerchain</c>.
    /// </summary>
    private const int Version = 1;

    // Byte offsets in the header of the answer. Offset 0 holds the version. After the header come:
    // - the parameters, as floats;
    // - the training labels, then the test labels, one byte each;
    // - with HasOwnersFlag, one integer per training sample: the number of its owner;
    // - with HasStatisticsFlag, two integers per range of parameters that are statistics: its start and its length.
    private const int ParameterCountOffset = 4;
    private const int OperationsOffset = 8;
    private const int FlagsOffset = 16;
    private const int TrainCountOffset = 20;
    private const int TestCountOffset = 24;
    private const int HeaderBytes = 28;

    // The bits of the header's flags. The simulator does not read the bits 32, 64 and 128.
    private const int AggregatesFlag = 1;
    private const int HasDataFlag = 2;
    private const int SupportsInspectionFlag = 4;
    private const int ReadsMaliciousFlag = 8;
    private const int HasOwnersFlag = 16;
    private const int KeepsStateFlag = 256;
    private const int MakesCopiesFlag = 512;
    private const int HasStatisticsFlag = 1024;
    private const int ReportsStartupFlag = 2048;
    private const int AttacksFlag = 1 << 16;
    private const int AggregatesAtSitesFlag = 1 << 17;
    private const int ReadsHonestIdsFlag = 1 << 18;
    private const int ScoresTestSamplesFlag = 1 << 20;

    /// <summary>The position of the four bits of <see cref="RuleKinds"/> among the flags.</summary>
    private const int RulesShift = 12;
    private const int RuleFlags = 15 << RulesShift;

    /// <summary>The flags of the functions that need no model of the program's own.</summary>
    private const int FunctionFlags = AggregatesFlag | RuleFlags | AttacksFlag;

    /// <summary>The further flags that a program without a model may have.</summary>
    private const int OptionFlags = MakesCopiesFlag | ReportsStartupFlag | AggregatesAtSitesFlag | ReadsHonestIdsFlag;

    /// <summary>Whether the process has no model and answers only the request <c>C</c>.</summary>
    public bool IsTemplate { get; private init; }

    /// <summary>Whether the program answers the optional request <c>P</c>.</summary>
    public bool ReportsStartup { get; private init; }

    /// <summary>True if a request to score may name samples of the test set.</summary>
    public bool ScoresTestSamples { get; private init; }

    /// <summary>Sends the request and parses the answer.</summary>
    /// <exception cref="ProgramException">The answer is missing or malformed.</exception>
    public static ProgramHello Request(ProgramProcess process, ProgramCommand command)
    {
        process.Send('H', Activity, ProgramRequests.Encode(Version));
        var answer = process.ReceiveAnswer('H', Activity);
        int ReadInt(int offset) => BinaryPrimitives.ReadInt32LittleEndian(answer.AsSpan(offset));
        if (answer.Length < HeaderBytes)
        {
            throw process.CreateFailure(Activity, $"it answered {answer.Length} bytes");
        }

        if (ReadInt(0) != Version)
        {
            throw process.CreateFailure(
                Activity, $"it speaks version {ReadInt(0)} of the protocol, the simulator {Version}");
        }

        var parameterCount = ReadInt(ParameterCountOffset);
        var trainCount = ReadInt(TrainCountOffset);
        var testCount = ReadInt(TestCountOffset);
        var flags = ReadInt(FlagsOffset);
        var ownerBytes = (flags & HasOwnersFlag) != 0 ? (long)trainCount * sizeof(int) : 0;
        var expectedBytes = HeaderBytes + ((long)parameterCount * sizeof(float)) + trainCount + testCount + ownerBytes;
        var hasOnlyRules = parameterCount == 0 && (flags & FunctionFlags) != 0
            && (flags & ~(OptionFlags | FunctionFlags)) == 0;
        var isTemplate = parameterCount == 0 && flags == MakesCopiesFlag;
        var hasValidCounts = (parameterCount > 0 || hasOnlyRules || isTemplate) && trainCount >= 0 && testCount >= 0;
        var extraBytes = answer.Length - expectedBytes;
        var hasValidLength =
            (flags & HasStatisticsFlag) != 0 ? extraBytes >= 0 && extraBytes % (2 * sizeof(int)) == 0 : extraBytes == 0;
        if (!hasValidCounts || !hasValidLength)
        {
            throw process.CreateFailure(Activity, $"it answered {answer.Length} bytes for {parameterCount} parameters");
        }

        var model =
            MemoryMarshal.Cast<byte, float>(answer.AsSpan(HeaderBytes, parameterCount * sizeof(float))).ToArray();
        var index = Array.FindIndex(model, value => !float.IsFinite(value));
        if (index >= 0)
        {
            throw process.CreateFailure(
                Activity, $"parameter {index} of its model is {model[index]}; send only finite ones");
        }

        var declared = BinaryPrimitives.ReadDoubleLittleEndian(answer.AsSpan(OperationsOffset));
        var isDeclared = double.IsFinite(declared) && declared > 0;
        var operations = isDeclared ? declared : ProgramFacts.OperationsPerMultiplyAdd * parameterCount;
        var ownersOffset = (int)(expectedBytes - ownerBytes);
        var labels = answer[(ownersOffset - trainCount - testCount)..ownersOffset];
        ImmutableArray<int> owners = [.. MemoryMarshal.Cast<byte, int>(answer.AsSpan(ownersOffset, (int)ownerBytes))];
        var facts = new ProgramFacts(command, parameterCount, operations, Aggregates: (flags & AggregatesFlag) != 0)
        {
            Data = (flags & HasDataFlag) != 0
                ? SplitLabels(process, labels, trainCount) with { Owners = owners }
                : null,
            ReadsMaliciousFlag = (flags & ReadsMaliciousFlag) != 0,
            Rules = (RuleKinds)((flags & RuleFlags) >> RulesShift),
            Attacks = (flags & (AttacksFlag | KeepsStateFlag)) == AttacksFlag,
            ReadsHonestIds = (flags & ReadsHonestIdsFlag) != 0,
            AggregatesAtSites = (flags & (AggregatesAtSitesFlag | KeepsStateFlag)) == AggregatesAtSitesFlag,
            KeepsState = (flags & KeepsStateFlag) != 0,
            Trainable = ReadStatistics(process, answer.AsSpan((int)expectedBytes), parameterCount),
        };
        var supportsInspection = (flags & SupportsInspectionFlag) != 0;
        return new ProgramHello(facts, model, isDeclared, supportsInspection)
        {
            IsTemplate = isTemplate,
            ScoresTestSamples = (flags & ScoresTestSamplesFlag) != 0,
            ReportsStartup = (flags & ReportsStartupFlag) != 0,
        };
    }

    /// <summary>Returns the checksum of a process's frozen parameters.</summary>
    /// <exception cref="ProgramException">The answer is missing or malformed.</exception>
    public static uint RequestFrozenChecksum(ProgramProcess process)
    {
        var answer = new byte[sizeof(uint)];
        process.Send('F', Activity, []);
        process.ReceiveAnswer('F', Activity, answer, vector: default);
        return BinaryPrimitives.ReadUInt32LittleEndian(answer);
    }

    private static TrainableParameters ReadStatistics(ProgramProcess process, Span<byte> bytes, int parameterCount)
    {
        var ranges = new List<Range>();
        foreach (var pair in MemoryMarshal.Cast<byte, int>(bytes).ToArray().Chunk(2))
        {
            var (start, length) = (pair[0], pair[1]);
            if (start < ranges.LastOrDefault().End.Value || length < 0 || length > parameterCount - start)
            {
                throw process.CreateFailure(
                    Activity, $"its statistics at parameter {start} overlap others or lie outside the model");
            }

            ranges.Add(start..(start + length));
        }

        return new TrainableParameters(parameterCount, [.. ranges]);
    }

    /// <summary>
    /// Creates a training set and a test set that hold only labels. The features stay in the program.
    /// </summary>
    private static DigitData SplitLabels(ProgramProcess process, byte[] labels, int trainCount)
    {
        var testCount = labels.Length - trainCount;
        if (trainCount == 0 || testCount == 0)
        {
            throw process.CreateFailure(
                Activity, $"it has {trainCount} training and {testCount} test samples; both need one at least");
        }

        var classCount = Math.Max(2, labels.Max() + 1);
        return new DigitData(
            LabelledImages.OfLabels([.. labels[..trainCount]], classCount),
            LabelledImages.OfLabels([.. labels[trainCount..]], classCount));
    }
}
