using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A test that needs another program; reported as skipped where a trial of it fails.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ProgramFactAttribute : FactAttribute
{
    /// <param name="trial">A command that must end with 0. Spaces separate its words.</param>
    public ProgramFactAttribute(string trial, [CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        var words = trial.Split(' ');
        if (!Works(words[0], words[1..]))
        {
            Skip = $"needs '{trial}', which does not work here";
        }
    }

    private static bool Works(string program, string[] trial)
    {
        try
        {
            var start =
                new ProcessStartInfo(program, trial) { RedirectStandardOutput = true, RedirectStandardError = true };
            using var process = Process.Start(start)!;
            process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return false;
        }
    }
}
