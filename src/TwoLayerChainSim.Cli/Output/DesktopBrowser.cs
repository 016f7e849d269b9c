using System.ComponentModel;
using System.Diagnostics;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The user's web browser.</summary>
internal static class DesktopBrowser
{
    /// <summary>Shows a page if the user has a desktop, and otherwise does nothing.</summary>
    public static void TryOpen(string path)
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
            using var opener = Process.Start(new ProcessStartInfo(Path.GetFullPath(path)) { UseShellExecute = true });
        }
        catch (Win32Exception)
        {
            Log.Note($"no browser was found; open {path} in one");
        }
    }
}
