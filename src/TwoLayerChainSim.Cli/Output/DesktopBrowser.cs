using System.ComponentModel;
using System.Diagnostics;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The user's web browser.</summary>
internal static class DesktopBrowser
{
    /// <summary>Shows a page if the user has a desktop, and otherwise does nothing.</summary>
    /// <param name="page">An address or a full path.</param>
    public static void TryOpen(string page)
    {
        // Without a display, xdg-open would start a text browser in the terminal.
        string[] displays = ["DISPLAY", "WAYLAND_DISPLAY"];
        var hasDesktop = OperatingSystem.IsWindows() || OperatingSystem.IsMacOS()
            || displays.Any(name => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(name)));
        if (!hasDesktop)
        {
            return;
        }

        try
        {
            using var opener = Process.Start(CreateStart(page));
        }
        catch (Win32Exception)
        {
            Log.Note($"no browser was found; open {page} in one");
        }
    }

    /// <remarks>
    /// On Linux, the opener may become the browser. It gets a session of its own, which Ctrl-C does not reach, and its
    /// messages stay off the terminal.
    /// </remarks>
    private static ProcessStartInfo CreateStart(string page) =>
        OperatingSystem.IsLinux() && IsInstalled("setsid") && IsInstalled("xdg-open")
            ? new("/bin/sh", ["-c", "exec setsid xdg-open \"$1\" </dev/null >/dev/null 2>&1", "sh", page])
            : new(page) { UseShellExecute = true };

    private static bool IsInstalled(string program) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator).Any(folder => File.Exists(Path.Combine(folder, program)));
}
