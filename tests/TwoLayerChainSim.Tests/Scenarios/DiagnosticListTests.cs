using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>The limit of 100 diagnostics applies to errors and to warnings separately.</summary>
public class DiagnosticListTests
{
    [Fact]
    public void An_error_after_many_warnings_is_reported()
    {
        var diagnostics = CreateList(Severity.Warning, count: 150);
        Assert.False(diagnostics.IsFull); // Readers stop at a full list, and would miss the error.

        diagnostics.Error(ValueOrigin.Default, "episodes", "out of range");

        Assert.True(diagnostics.HasErrors);
        Assert.Equal("out of range", Assert.Single(diagnostics.Sorted()).Problem);
    }

    [Theory]
    [InlineData(Severity.Warning)]
    [InlineData(Severity.Error)]
    internal void Diagnostics_beyond_the_limit_are_counted_with_their_own_severity(Severity severity)
    {
        var sorted = CreateList(severity, count: 150).Sorted();

        Assert.Equal((101, "and 50 more"), (sorted.Count, sorted[^1].Problem));
        Assert.All(sorted, diagnostic => Assert.Equal(severity, diagnostic.Severity));
    }

    private static DiagnosticList CreateList(Severity severity, int count)
    {
        var diagnostics = new DiagnosticList();
        for (var line = 1; line <= count; line++)
        {
            diagnostics.Add(new ScenarioDiagnostic(severity, new ValueOrigin("s.yaml", line), "faults", "problem"));
        }

        return diagnostics;
    }
}
