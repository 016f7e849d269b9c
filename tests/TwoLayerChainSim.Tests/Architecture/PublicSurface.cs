using System.Reflection;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>The types that users need: those that the manual shows, and all that their signatures reach.</summary>
internal static class PublicSurface
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <summary>Returns the names in the code of the manual and the examples, and in the C# reference.</summary>
    public static HashSet<string> ReadShownNames()
    {
        // The architecture is for contributors, and names internal types.
        var pages = Directory.GetFiles(Path.Combine(SourceTree.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path) != "architecture.md")
            .Append(Path.Combine(SourceTree.Root, "README.md"));
        const string CodeOrTypeHeading = @"```csharp[^`]+```|`[^`\n]+`|^### \w+$";
        var snippets = pages
            .SelectMany(path => Regex.Matches(File.ReadAllText(path), CodeOrTypeHeading, RegexOptions.Multiline))
            .Select(match => match.Value);
        var programs = SourceTree.CSharpFiles("examples", "docs/code").Select(file => file.Text);
        return [.. snippets.Concat(programs).SelectMany(code => Regex.Matches(code, @"\w+"), (_, word) => word.Value)];
    }

    /// <summary>Returns the public types that are neither shown, nor reached from one that is.</summary>
    public static IEnumerable<Type> FindUnneeded(Type[] publicTypes, HashSet<string> shownNames)
    {
        var unneeded = publicTypes.ToHashSet();
        var pending = new Stack<Type>(publicTypes.Where(type => shownNames.Contains(type.Name.Split('`')[0])));
        while (pending.TryPop(out var type))
        {
            if (!unneeded.Remove(type))
            {
                continue;
            }

            foreach (var reached in ListSignatureTypes(type).SelectMany(ListParts))
            {
                pending.Push(reached);
            }
        }

        return unneeded;
    }

    private static IEnumerable<Type> ListSignatureTypes(Type type)
    {
        var methods = type.GetMembers(Declared).OfType<MethodBase>()
            .Where(method => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly).ToArray();
        var fields = type.GetFields(Declared).Where(field => field.IsPublic || field.IsFamily);
        var typeParameters = methods.OfType<MethodInfo>().SelectMany(method => method.GetGenericArguments())
            .Concat(type.GetGenericArguments());
        return
        [
            .. new[] { type.BaseType, type.DeclaringType }.OfType<Type>(),
            .. type.GetInterfaces(),
            .. fields.Select(field => field.FieldType),
            .. methods.OfType<MethodInfo>().Select(method => method.ReturnType),
            .. methods.SelectMany(method => method.GetParameters(), (_, parameter) => parameter.ParameterType),
            .. typeParameters.SelectMany(parameter => parameter.GetGenericParameterConstraints()),
        ];
    }

    /// <summary>Splits a type such as <c>List&lt;Device[]&gt;</c> into its declared types.</summary>
    private static IEnumerable<Type> ListParts(Type type)
    {
        if (type.HasElementType)
        {
            return ListParts(type.GetElementType()!);
        }

        return type.IsConstructedGenericType
            ? type.GenericTypeArguments.SelectMany(ListParts).Append(type.GetGenericTypeDefinition())
            : [type];
    }
}
