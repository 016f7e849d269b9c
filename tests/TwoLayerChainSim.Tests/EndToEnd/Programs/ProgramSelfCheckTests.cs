namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The check of a learning program before a study.</summary>
[Trait("Category", "EndToEnd")]
public class ProgramSelfCheckTests
{
    [PythonTheory]
    [InlineData("other[:] += 0.1", "other[0], 1", "training changes the score but no parameter of net")]
    [InlineData("net += 0.1", "50 + net[0], 1", "not a percentage")]
    public void A_program_with_wrong_results_is_rejected_before_anything_is_written(
        string train, string score, string message)
    {
        using var study = Create(train, score);

        var result = study.Run();

        Assert.Equal(2, result.ExitCode);
        Assert.Matches($"learning.program: .*self-check: .*{message}", result.Error);
        Assert.False(Directory.Exists(study.PathOf("out")));
    }

    [PythonTheory]
    [InlineData("net = net + 0.1", "net[0], 1", "training changed no parameter.*in place")]
    [InlineData("net += np.random.default_rng().random(3) / 9", "net[0], 1", "two different updates.*unseeded")]
    [InlineData("net += 0.1; other[:] += 0.01", "other[0], 1", "score reads state that is not transmitted")]
    [Trait("Category", "LongPrograms")]
    public void Behaviour_that_may_be_intended_gives_a_warning(string train, string score, string message)
    {
        using var study = Create(train, score);

        var result = study.Run();

        Assert.Equal(0, result.ExitCode);
        Assert.Matches($"warning: '.*m.py': .*{message}", result.Error);
        Assert.Matches(message, File.ReadAllText(study.PathOf("out/report.html")));
    }

    [PythonFact]
    public void The_check_leaves_no_state_in_a_program_that_remembers_its_devices()
    {
        using var study = Create("other[task.device] += 0.1; net += other[task.device]", "net[0], 1");

        Assert.Equal(0.1 + 0.2, study.RunToAccuracy(), 1e-6);
    }

    [PythonFact]
    public void A_program_that_knows_only_the_first_six_frames_gets_no_others()
    {
        using var study = new ToyStudy("");
        File.WriteAllText(study.PathOf("m.py"), """
            import struct, sys
            def answer(kind, body):
                sys.stdout.buffer.write(struct.pack("<cI", kind, len(body)) + body)
                sys.stdout.buffer.flush()
            while head := sys.stdin.buffer.read(5):
                kind, length = struct.unpack("<cI", head)
                body = sys.stdin.buffer.read(length)
                if kind == b"H": answer(kind, struct.pack("<iidiiif", 1, 1, 0, 2, 200, 2, 0) + bytes([0, 1] * 101))
                elif kind == b"M": (weight,) = struct.unpack("<f", body)
                elif kind == b"T": answer(kind, struct.pack("<if", 20, 0.1))
                elif kind == b"S": answer(kind, struct.pack("<dd", weight, 1))
                else: sys.exit(1)
            """);

        var result = study.Run();

        Assert.Equal(0.2, study.Values("accuracy")[^1], 1e-6);
        Assert.Contains(
            "(4 B) and trains with 6 operations per sample (assumed", result.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("warning: '", result.Error, StringComparison.Ordinal);
    }

    private static ToyStudy Create(string train, string score) => new($"""
        other = np.zeros(4)
        def train(net, x, y): {train}
        serve(np.zeros(3), train, lambda net, x, y: ({score}), data=data)
        """);
}
