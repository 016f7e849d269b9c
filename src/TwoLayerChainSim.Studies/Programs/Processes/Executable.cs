using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Studies.Programs.Processes;

/// <summary>The lookup of a command's executable file, as a shell would do it.</summary>
internal static class Executable
{
    /// <summary>The variable in which the Python package passes its own interpreter, such as a notebook's.</summary>
    private const string PythonVariable = "TWOLAYERCHAIN_PYTHON";

    /// <summary>The launcher, which is all that Python's installer for Windows puts on the PATH by default.</summary>
    private const string PythonLauncher = "py";

    /// <summary>Interchangeable names of the Python interpreter; many systems have only one of them.</summary>
    private static readonly string[] PythonNames = ["python", "python3"];

    /// <summary>Returns the path of a command's first word, or null if there is no such file.</summary>
    /// <remarks>
    /// A word with a directory separator is a path relative to the command's folder. Any other word is looked up on
    /// the PATH, unless it names Python and <see cref="PythonVariable"/> is set.
    /// </remarks>
    public static string? Find(ProgramCommand command)
    {
        var word = command.Words[0];
        if (word.AsSpan().ContainsAny('/', Path.DirectorySeparatorChar))
        {
            var path = Path.GetFullPath(word, command.Folder);
            return File.Exists(path) ? path : null;
        }

        if (PythonNames.Contains(word) && Environment.GetEnvironmentVariable(PythonVariable) is [_, ..] python)
        {
            return python;
        }

        return PythonNames.Contains(word) || word == PythonLauncher ? FindPython(word) : FindOnPath(word);
    }

    /// <summary>Tries the given name first, and then Python's other names.</summary>
    private static string? FindPython(string name)
    {
        string[] names = [name, .. PythonNames, PythonLauncher];
        var paths = names.Select(FindOnPath).OfType<string>();
        return paths.FirstOrDefault(path => !IsStoreAlias(path)) ?? paths.FirstOrDefault();
    }

    /// <summary>Returns whether a path is one of Windows's aliases, which exist even without their program.</summary>
    private static bool IsStoreAlias(string path) => Path.GetFileName(Path.GetDirectoryName(path)) == "WindowsApps";

    /// <summary>Returns the first file with the given name in the folders of the PATH, or null.</summary>
    public static string? FindOnPath(string name)
    {
        string[] extensions = OperatingSystem.IsWindows() ? [".exe", ".cmd", ".bat", ""] : [""];
        var searchPath = Environment.GetEnvironmentVariable("PATH") ?? "";
        return searchPath.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(folder => extensions.Select(extension => Path.Combine(folder, name + extension)))
            .FirstOrDefault(File.Exists);
    }
}
