using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>The C# code of a page of docs, compiled as it stands there.</summary>
internal static class PageCode
{
    public static string[] Blocks(string page) =>
    [
        .. Regex.Matches(
            File.ReadAllText(Path.Combine(SourceTree.Root, "docs", page)), "```csharp\n(.*?)```",
            RegexOptions.Singleline)
            .Select(match => match.Groups[1].Value),
    ];

    /// <exception cref="Xunit.Sdk.XunitException">It does not compile.</exception>
    public static Assembly Compile(IEnumerable<string> sources)
    {
        var references = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Select(path => MetadataReference.CreateFromFile(path));
        var compilation = CSharpCompilation.Create(
            "Page",
            sources.Select(source => CSharpSyntaxTree.ParseText(source)),
            references,
            new(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable));
        using var bytes = new MemoryStream();
        var result = compilation.Emit(bytes);
        var errors = result.Diagnostics.Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error);
        Assert.True(result.Success, string.Join('\n', errors));
        return Assembly.Load(bytes.ToArray());
    }
}
