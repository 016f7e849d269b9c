using System.Security.Cryptography;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Studies.Programs.Sources;

/// <summary>The files that make up a user's learning program, found without starting it.</summary>
/// <remarks>Results record the hash of these files, so that a later change to the program is noticed.</remarks>
/// <param name="Named">The files that the command names.</param>
/// <param name="Imported">The user's Python modules that the program imports, directly or indirectly.</param>
internal sealed record ProgramFiles(ImmutableArray<string> Named, ImmutableArray<string> Imported)
{
    /// <summary>The number of files that were found.</summary>
    public int Count => Named.Length + Imported.Length;

    /// <summary>Finds the files of a command, relative to the folder in which it runs.</summary>
    public static ProgramFiles Find(ProgramCommand command)
    {
        ImmutableArray<string> named = [.. command.Words.SelectMany(word => FindNamedFiles(word, command.Folder))];
        return new ProgramFiles(named, [.. PythonImports.Find(command, named).Except(named)]);
    }

    /// <summary>Computes the SHA-256 of the content of all files. Their location does not affect it.</summary>
    public string ComputeHash() => ComputeHash(Named.Concat(Imported));

    /// <summary>Returns whether a stored hash is that of these files. It may cover only the named ones.</summary>
    public bool HasHash(string hash) => hash == ComputeHash() || hash == ComputeHash(Named);

    private static string ComputeHash(IEnumerable<string> files)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var file in files)
        {
            hash.AppendData(File.ReadAllBytes(file));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>
    /// Returns the files that one word of a command line (the executable or an argument) refers to. The word may name a
    /// file, a Python module (<c>app</c>, <c>app:main</c>) or the folder of a Python project.
    /// </summary>
    private static IEnumerable<string> FindNamedFiles(string word, string folder)
    {
        var moduleFile = $"{word.Split(':')[0]}.py";
        foreach (var name in (string[])[word, moduleFile])
        {
            var path = Path.GetFullPath(name, folder);
            if (File.Exists(path))
            {
                yield return path;
            }
            else if (File.Exists(Path.Combine(path, "pyproject.toml")))
            {
                foreach (var source in ListProjectSources(path))
                {
                    yield return source;
                }
            }
        }
    }

    private static IEnumerable<string> ListProjectSources(string project) => Directory
        .EnumerateFiles(project, "*", SearchOption.AllDirectories)
        .Where(file => Path.GetExtension(file) is ".py" or ".toml")
        .Order(StringComparer.Ordinal);
}
