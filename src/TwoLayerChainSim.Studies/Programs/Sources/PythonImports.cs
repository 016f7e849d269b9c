using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Studies.Programs.Sources;

/// <summary>A scanner that reads import statements to find the user's Python files that a command loads.</summary>
/// <remarks>
/// The files are hashed, so that a change to the user's program is noticed. Nothing is executed, so imports inside
/// functions are found too. A module is looked up in the search roots: the script's folder, the command's folder and
/// its <c>src</c>, <c>PYTHONPATH</c>, and folders that a source file adds to <c>sys.path</c>. Installed packages are
/// not followed. Where a name is computed at run time, the scanner prefers too many files to too few.
/// </remarks>
internal sealed partial class PythonImports
{
    /// <summary>The simulator's own package, which is not part of the user's program.</summary>
    private const string OwnPackage = "twolayerchain";

    private readonly string _workingFolder;
    private readonly List<string> _roots = [];
    private readonly List<string> _files = [];
    private readonly HashSet<string> _seen = [];

    private PythonImports(string workingFolder) => _workingFolder = workingFolder;

    /// <summary>Returns the Python files that a command uses, in the order in which they are found.</summary>
    /// <param name="namedFiles">The files whose paths appear on the command line.</param>
    public static IReadOnlyList<string> Find(ProgramCommand command, IEnumerable<string> namedFiles)
    {
        var scanner = new PythonImports(command.Folder);
        scanner.AddEntryPoints(command, namedFiles);

        // The list grows while it is scanned.
        for (var index = 0; index < scanner._files.Count; index++)
        {
            scanner.Scan(scanner._files[index]);
        }

        return scanner._files;
    }

    /// <summary>Adds the scripts and modules that the command starts, also through a shell script.</summary>
    private void AddEntryPoints(ProgramCommand command, IEnumerable<string> namedFiles)
    {
        var commandLines = new List<string> { command.ToString() };
        foreach (var file in namedFiles)
        {
            var shebang = ReadShebang(file);
            if (Path.GetExtension(file) == ".py" || shebang.Contains("python", StringComparison.Ordinal))
            {
                AddScript(file);
            }
            else if (shebang.Length > 0 || Path.GetExtension(file) is ".sh" or ".bat" or ".cmd" or ".ps1")
            {
                commandLines.Add(File.ReadAllText(file));
            }
        }

        var text = string.Join('\n', commandLines);
        foreach (Match script in ScriptName().Matches(text))
        {
            AddScript(Path.GetFullPath(script.Value, _workingFolder));
        }

        var pythonPath = Environment.GetEnvironmentVariable("PYTHONPATH") ?? "";
        foreach (var folder in (string[])[".", "src", .. pythonPath.Split(Path.PathSeparator)])
        {
            AddRoot(Path.GetFullPath(folder, _workingFolder));
        }

        foreach (Match module in ModuleOption().Matches(text))
        {
            // "python -m name" runs name.py or name/__main__.py. AddModule looks up each prefix of a dotted name, so
            // "name.__main__" finds both.
            AddModule(_roots, $"{module.Groups["name"].Value}.__main__");
        }
    }

    private void Scan(string file)
    {
        var folder = Path.GetDirectoryName(file)!;
        var source = LineContinuation().Replace(File.ReadAllText(file), " ");
        if (SearchPathChange().IsMatch(source))
        {
            AddChangedSearchPath(folder, source);
        }

        foreach (Match statement in PlainImport().Matches(source))
        {
            foreach (var name in SplitNames(statement.Groups["names"].Value))
            {
                AddModule(_roots, name);
            }
        }

        foreach (Match statement in FromImport().Matches(source))
        {
            // An absolute import has no leading dots and is searched in all roots. A relative one has a single root:
            // the file's folder for one dot, and one folder higher for each further dot.
            var dots = statement.Groups["dots"].Length;
            var roots = dots == 0 ? _roots : [.. SourceFolders.ListAncestors(file).Skip(dots - 1).Take(1)];

            // In "from a import b", b may be a module too, so look for a.b.
            foreach (var name in SplitNames(statement.Groups["names"].Value))
            {
                AddModule(roots, $"{statement.Groups["module"].Value}.{name}");
            }
        }

        if (DynamicImport().IsMatch(source))
        {
            AddAllSources(folder);
        }
    }

    /// <summary>Adds the folders that a source may put on <c>sys.path</c>.</summary>
    /// <remarks>
    /// These are the source's folder, its parent and the working folder, and each folder that a string literal in the
    /// source names relative to one of these three.
    /// </remarks>
    private void AddChangedSearchPath(string folder, string source)
    {
        string[] bases = [folder, _workingFolder, .. SourceFolders.ListAncestors(folder).Take(1)];
        var literals = PathLiteral().Matches(source).Select(literal => literal.Groups["path"].Value);
        foreach (var path in literals.Prepend(".").Distinct())
        {
            foreach (var basePath in bases)
            {
                AddRoot(Path.GetFullPath(path, basePath));
            }
        }
    }

    /// <summary>Adds every source in and below a folder, because a computed import may load any of them.</summary>
    private void AddAllSources(string folder)
    {
        foreach (var subfolder in SourceFolders.ListTree(folder))
        {
            foreach (var file in Directory.GetFiles(subfolder, "*.py", new EnumerationOptions())
                .Order(StringComparer.Ordinal))
            {
                AddFile(file);
            }
        }
    }

    /// <summary>Adds the files that importing a dotted name executes: the module and each enclosing package.</summary>
    private void AddModule(IEnumerable<string> roots, string dottedName)
    {
        var parts = dottedName.Split('.', StringSplitOptions.RemoveEmptyEntries);
        if (parts is [OwnPackage, ..])
        {
            return;
        }

        foreach (var root in roots)
        {
            var path = root;
            foreach (var part in parts)
            {
                path = Path.Combine(path, part);
                AddFile($"{path}.py");
                AddFile(Path.Combine(path, "__init__.py"));
            }
        }
    }

    private void AddScript(string file)
    {
        if (File.Exists(file))
        {
            AddRoot(Path.GetDirectoryName(file)!);
            AddFile(file);
        }
    }

    private void AddRoot(string folder)
    {
        folder = Path.TrimEndingDirectorySeparator(folder);
        if (!_roots.Contains(folder) && Directory.Exists(folder) && !SourceFolders.HoldsInstalledPackages(folder))
        {
            _roots.Add(folder);
        }
    }

    private void AddFile(string file)
    {
        if (_seen.Add(file) && File.Exists(file))
        {
            _files.Add(file);
        }
    }

    /// <summary>Returns the imported names of a list such as <c>(a as b, c)</c>, without their aliases.</summary>
    private static IEnumerable<string> SplitNames(string names) =>
        Comment().Replace(names, "").Split(',').Select(item => DottedName().Match(item).Value);

    /// <summary>Returns the first line of a file if it starts with <c>#!</c>, otherwise an empty string.</summary>
    private static string ReadShebang(string file)
    {
        using var reader = new StreamReader(file);
        return reader.Read() == '#' && reader.Peek() == '!' ? reader.ReadLine()! : "";
    }

    /// <summary>Matches <c>import a, b</c> at the start of a line or after a semicolon or colon.</summary>
    [GeneratedRegex(@"(?:^|[;:])[ \t]*import[ \t]+(?<names>[^\r\n;#]+)", RegexOptions.Multiline)]
    private static partial Regex PlainImport();

    /// <summary>
    /// Matches <c>from ..a import b, c</c>. Names in parentheses may span several lines and contain comments.
    /// </summary>
    [GeneratedRegex(
        @"(?:^|[;:])[ \t]*from[ \t]+(?<dots>\.*)(?<module>[\w.]*)[ \t]+import\b[ \t]*"
            + @"(?<names>\((?:#.*|[^)#])*|[^\r\n;#]+)",
        RegexOptions.Multiline)]
    private static partial Regex FromImport();

    /// <summary>Matches a call that loads a module or script whose name may be computed at run time.</summary>
    [GeneratedRegex(@"\b(?:import_module|__import__|spec_from_file_location|run_path|run_module)\s*\(")]
    private static partial Regex DynamicImport();

    /// <summary>Matches code that may add a folder to Python's module search path.</summary>
    [GeneratedRegex(@"\bsys\.path\b|\baddsitedir\b")]
    private static partial Regex SearchPathChange();

    /// <summary>Matches a quoted string that could be a path.</summary>
    [GeneratedRegex("""["'](?<path>[\w./ :-]+)["']""")]
    private static partial Regex PathLiteral();

    /// <summary>Matches the path of a <c>.py</c> file in a command line or a shell script.</summary>
    [GeneratedRegex(@"(?<=^|[\s""'=/])[\w./-]+\.py\b")]
    private static partial Regex ScriptName();

    /// <summary>Matches Python's option <c>-m name</c>, which runs a module.</summary>
    [GeneratedRegex(@"\s-m\s+(?<name>[\w.]+)")]
    private static partial Regex ModuleOption();

    [GeneratedRegex(@"[\w.]+")]
    private static partial Regex DottedName();

    [GeneratedRegex(@"\\\r?\n")]
    private static partial Regex LineContinuation();

    [GeneratedRegex("#.*")]
    private static partial Regex Comment();
}
