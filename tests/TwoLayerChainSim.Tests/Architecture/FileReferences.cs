using System.Text.RegularExpressions;
using Mono.Cecil;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Which source files of a project use what others declare, as the compiler saw it.</summary>
internal static partial class FileReferences
{
    /// <summary>Returns each pair of different files of which the first uses the second.</summary>
    /// <param name="folder">A project or a folder in it, such as <c>Model/Schemes</c>. Paths start there.</param>
    public static (string User, string Used)[] Within(string folder)
    {
        var root = $"src/TwoLayerChainSim.{folder}";
        var assembly = Path.Combine(AppContext.BaseDirectory, $"TwoLayerChainSim.{folder.Split('/')[0]}.dll");
        var sources = SourceTree.CSharpFiles(root).Select(file => (Path: file.Path[(root.Length + 1)..], file.Text));
        var declaredIn = sources
            .SelectMany(file => Declarations(file.Text).Select(name => (Name: name, file.Path)))
            .DistinctBy(type => type.Name)
            .ToDictionary(type => type.Name, type => type.Path);
        using var module = ModuleDefinition.ReadModule(assembly);
        var pairs =
            from type in module.Types
            where declaredIn.ContainsKey(NameOf(type))
            from name in Used(type).SelectMany(Parts).Select(NameOf)
            where declaredIn.ContainsKey(name)
            select (User: declaredIn[NameOf(type)], Used: declaredIn[name]);
        return [.. pairs.Where(pair => pair.User != pair.Used).Distinct()];
    }

    private static IEnumerable<string> Declarations(string text)
    {
        var space = Namespace().Match(text).Groups[1].Value;
        return Declaration().Matches(text).Select(match => $"{space}.{match.Groups[1].Value}");
    }

    /// <summary>Name of the outermost type, without its number of type parameters.</summary>
    private static string NameOf(TypeReference type)
    {
        while (type.DeclaringType is not null)
        {
            type = type.DeclaringType;
        }

        return $"{type.Namespace}.{type.Name.Split('`')[0]}";
    }

    private static IEnumerable<TypeReference> Used(TypeDefinition type) =>
    [
        .. type.BaseType is { } parent ? [parent] : Array.Empty<TypeReference>(),
        .. type.Interfaces.Select(used => used.InterfaceType),
        .. type.CustomAttributes.Select(attribute => attribute.AttributeType),
        .. type.Fields.Select(field => field.FieldType),
        .. type.Methods.SelectMany(Used),
        .. type.NestedTypes.SelectMany(Used),
    ];

    private static IEnumerable<TypeReference> Used(MethodDefinition method) =>
    [
        method.ReturnType,
        .. method.Parameters.Select(parameter => parameter.ParameterType),
        .. method.HasBody ? method.Body.Variables.Select(variable => variable.VariableType) : [],
        .. method.HasBody ? method.Body.Instructions.SelectMany(instruction => Used(instruction.Operand)) : [],
    ];

    private static IEnumerable<TypeReference> Used(object? operand) => operand switch
    {
        TypeReference type => [type],
        GenericInstanceMethod method => [method.DeclaringType, .. method.GenericArguments],
        MemberReference member => [member.DeclaringType],
        _ => [],
    };

    /// <summary>A type and what it is made of: elements of arrays, arguments of generic types.</summary>
    private static IEnumerable<TypeReference> Parts(TypeReference type) => type switch
    {
        GenericInstanceType generic => [generic.ElementType, .. generic.GenericArguments.SelectMany(Parts)],
        TypeSpecification specification => Parts(specification.ElementType),
        _ => [type],
    };

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"^(?:[a-z]+ )+(?:class|struct|interface|enum|record) (\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();
}
