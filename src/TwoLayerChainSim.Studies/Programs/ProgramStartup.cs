using System.Text.Json;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>What one process of a learning program has built when it is ready for requests.</summary>
/// <remarks>The properties other than the parameters come from the optional request <c>P</c>.</remarks>
/// <param name="FrozenChecksum">Checksum of the frozen parameters; null if the program reports none.</param>
internal sealed record ProgramStartup(ProgramHello Hello, uint? FrozenChecksum)
{
    /// <summary>The files and folders that the process has created or overwritten.</summary>
    public ImmutableArray<string> Files { get; private init; } = [];

    /// <summary>True if killing the process would leave files behind, or leave them unreadable.</summary>
    public bool NeedsExit { get; private init; }

    /// <summary>The reason why further processes must not be forked; empty if there is none.</summary>
    public string Obstacle { get; private init; } = "";

    /// <summary>The imports that the template is to repeat; only the program reads them.</summary>
    public JsonElement? Libraries { get; private init; }

    private uint SamplesChecksum { get; init; }

    /// <summary>Completes a process's hello with the optional requests that it answers.</summary>
    /// <exception cref="ProgramException">An answer is missing or malformed.</exception>
    public static ProgramStartup Request(ProgramProcess process, ProgramHello hello)
    {
        var startup =
            new ProgramStartup(hello, hello.SupportsInspection ? ProgramHello.RequestFrozenChecksum(process) : null);
        if (!hello.ReportsStartup)
        {
            return startup;
        }

        process.Send('P', ProgramHello.Activity, []);
        return process.ReceiveJson('P', ProgramHello.Activity, root => startup with
        {
            SamplesChecksum = root.GetProperty("samples").GetUInt32(),
            Files = [.. root.GetProperty("files").EnumerateArray().Select(file => file.ToString())],
            NeedsExit = root.GetProperty("needsExit").GetBoolean(),
            Obstacle = root.GetProperty("obstacle").ToString(),
            Libraries = root.GetProperty("libraries").Clone(),
        });
    }

    public bool HasSameModel(ProgramStartup other) =>
        Hello.InitialModel.AsSpan().SequenceEqual(other.Hello.InitialModel);

    public bool HasSameLabels(ProgramStartup other) => (Hello.Facts.Data, other.Hello.Facts.Data) switch
    {
        ({ } first, { } second) =>
            first.Train.Labels.SequenceEqual(second.Train.Labels)
                && first.Test.Labels.SequenceEqual(second.Test.Labels),
        var (first, second) => first is null && second is null,
    };

    public bool HasSameData(ProgramStartup other) => SamplesChecksum == other.SamplesChecksum && HasSameLabels(other);

    public bool Matches(ProgramStartup other) =>
        HasSameModel(other) && HasSameData(other) && FrozenChecksum == other.FrozenChecksum;
}
