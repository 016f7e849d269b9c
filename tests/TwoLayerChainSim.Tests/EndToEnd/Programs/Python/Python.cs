using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A Python that has the packages which tests need.</summary>
internal static class Python
{
    private static readonly string?[] Candidates =
        [Environment.GetEnvironmentVariable("TLC_PYTHON"), "python3", "/usr/bin/python3", "python"];

    /// <summary>The modules that .ci/run installs.</summary>
    private static readonly string[] ModulesInCi = ["numpy", "pandas", "torch"];

    /// <summary>It imports none of the modules, because importing PyTorch takes seconds.</summary>
    private const string Probe = """
        import importlib.util, sys
        assert all(importlib.util.find_spec(name.strip()) for name in sys.argv[1].split(","))
        print(sys.executable)
        """;

    private static readonly ConcurrentDictionary<string, string?> Interpreters = new();

    /// <summary>The interpreter that has numpy; null for none.</summary>
    public static string? WithNumpy => Find("numpy");

    /// <summary>Returns the interpreter that has the given comma-separated modules, or null.</summary>
    /// <exception cref="InvalidOperationException">The modules are missing although CI must have them.</exception>
    public static string? Find(string modules) => Search(modules)
        ?? (IsRequired(modules) ? throw new InvalidOperationException($"This test {DescribeNeed(modules)}.") : null);

    /// <summary>Returns the reason for skipping a test that needs the given modules, or null if it runs.</summary>
    public static string? GetSkipReason(string modules) =>
        IsRequired(modules) || Search(modules) is not null ? null : DescribeNeed(modules);

    private static string DescribeNeed(string modules) => $"needs a Python with {modules}, e.g. in TLC_PYTHON";

    private static bool IsRequired(string modules) =>
        OptionalTool.IsRequired && modules.Split(',', StringSplitOptions.TrimEntries).All(ModulesInCi.Contains);

    private static string? Search(string modules) => Interpreters.GetOrAdd(
        modules,
        _ => Candidates.OfType<string>().Select(name => PathOf(name, modules))
            .FirstOrDefault(path => path is not null));

    private static string? PathOf(string name, string modules)
    {
        try
        {
            using var process =
                Process.Start(new ProcessStartInfo(name, ["-c", Probe, modules])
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

/// <summary>A test that needs a Python with some modules; skipped without one, except in CI.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PythonFactAttribute : FactAttribute
{
    public PythonFactAttribute(
        string modules = "numpy", [CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Python.GetSkipReason(modules);
}

/// <inheritdoc cref="PythonFactAttribute"/>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PythonTheoryAttribute : TheoryAttribute
{
    public PythonTheoryAttribute(
        string modules = "numpy", [CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Python.GetSkipReason(modules);
}
