using System.Diagnostics;

namespace TwoLayerChainSim.Tests.Experiments.Studies.Programs;

/// <summary>A Python that has the packages which tests need.</summary>
internal static class Python
{
    private static readonly string?[] Candidates =
        [Environment.GetEnvironmentVariable("TLC_PYTHON"), "python3", "/usr/bin/python3", "python"];

    /// <summary>The interpreter that has numpy; null for none.</summary>
    public static string? WithNumpy { get; } = Find("numpy");

    /// <summary>The interpreter that has these modules; null for none.</summary>
    public static string? Find(string modules) =>
        Candidates.OfType<string>().Select(name => PathOf(name, modules)).FirstOrDefault(path => path is not null);

    private static string? PathOf(string name, string modules)
    {
        try
        {
            using var process = Process.Start(new ProcessStartInfo(name, ["-c", $"import sys, {modules}; print(sys.executable)"])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            var path = process.StandardOutput.ReadToEnd().Trim();
            process.WaitForExit();
            return process.ExitCode == 0 ? path : null;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }
}

/// <summary>A test that needs a Python with some modules; reported as skipped where there is none.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PythonFactAttribute : FactAttribute
{
    public PythonFactAttribute(string modules = "numpy")
    {
        if ((modules == "numpy" ? Python.WithNumpy : Python.Find(modules)) is null)
        {
            Skip = $"needs a Python with {modules}, e.g. in TLC_PYTHON";
        }
    }
}

/// <inheritdoc cref="PythonFactAttribute"/>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PythonTheoryAttribute : TheoryAttribute
{
    public PythonTheoryAttribute() => Skip = new PythonFactAttribute().Skip;
}
