using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The files that the hash of a learning program covers.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ProgramFilesTests : IDisposable
{
    private readonly CliRunner _cli = new();

    [Theory]
    [InlineData("import os, helper as h", "helper.py")]
    [InlineData("\uFEFFimport helper\r\n", "helper.py")]
    [InlineData("import os, \\\n    helper", "helper.py")]
    [InlineData("def train():\n    from helper import step", "helper.py")]
    [InlineData("try: import helper\nexcept ImportError: pass", "helper.py")]
    [InlineData("import nets.cnn", "nets/__init__.py nets/cnn.py nets/layers.py helper.py")]
    [InlineData(
        "from nets import (\n    size,  # (pixels)\n    layers as parts,\n)",
        "nets/__init__.py nets/layers.py helper.py")]
    [InlineData("sys.path.insert(0, os.path.join(here, 'lib'))\nimport tools", "lib/tools.py")]
    [InlineData("sys.path.append(str(Path(__file__).parent.parent))\nimport common", "../common.py")]
    [InlineData("import numpy\n# import helper", "")]
    [InlineData(
        "importlib.import_module(f'nets.{name}')",
        "helper.py unused.py lib/tools.py nets/__init__.py nets/cnn.py nets/layers.py")]
    public void Imported_modules_of_the_user_are_found(string source, string expected)
    {
        var folder = WriteProject("project", source);
        var files = ProgramFiles.Find(new ProgramCommand(["python", "main.py"], folder));

        Assert.Equal(expected, ListNames(folder, files.Imported));
    }

    [Theory]
    [InlineData("python -m nets.cnn", "nets/__init__.py nets/cnn.py nets/layers.py helper.py")]
    [InlineData("sh start.sh", "main.py helper.py")]
    public void Modules_behind_an_option_or_a_shell_script_are_found(string command, string expected)
    {
        var folder = WriteProject("project", "import helper");
        var files = ProgramFiles.Find(new ProgramCommand([.. command.Split(' ')], folder));

        Assert.Equal(expected, ListNames(folder, files.Imported));
    }

    [Fact]
    public void The_hash_follows_imported_content_and_ignores_the_location_and_other_files()
    {
        var original = WriteProject("original", "import helper");
        var copy = WriteProject("a copy", "import helper");
        File.WriteAllText(Path.Combine(copy, "unused.py"), "CHANGED = True");
        Assert.Equal(ComputeHash(original), ComputeHash(copy));

        File.WriteAllText(Path.Combine(copy, "helper.py"), "CHANGED = True");
        Assert.NotEqual(ComputeHash(original), ComputeHash(copy));

        static string ComputeHash(string folder) =>
            ProgramFiles.Find(new ProgramCommand(["python", "main.py"], folder)).ComputeHash();
    }

    public void Dispose() => _cli.Dispose();

    private static string ListNames(string folder, IEnumerable<string> files) =>
        string.Join(' ', files.Select(file => Path.GetRelativePath(folder, file).Replace('\\', '/')));

    private string WriteProject(string name, string mainSource)
    {
        (string Path, string Text)[] files =
        [
            ("main.py", mainSource), ("helper.py", "STEP = 1"), ("unused.py", ""), ("../common.py", ""),
            ("lib/tools.py", ""), ("nets/__init__.py", ""), ("nets/cnn.py", "from . import layers"),
            ("nets/layers.py", "from helper import STEP"), ("venv/pyvenv.cfg", ""), ("venv/numpy.py", ""),
            ("start.sh", "exec python \"$(dirname \"$0\")/main.py\""),
        ];
        var folder = Path.Combine(_cli.Folder, name);
        foreach (var (relativePath, text) in files)
        {
            var path = Path.GetFullPath(relativePath, folder);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, text);
        }

        return folder;
    }
}
