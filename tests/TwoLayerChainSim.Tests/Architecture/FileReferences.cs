using System.Text.RegularExpressions;
using Mono.Cecil;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Which source files of a project use what others declare, as the compiler saw it.</summary>
internal static partial class FileReferences
{
    /// <param name="assembly">The compiled project.</param>
    /// <param name="files">Its sources; what others declare is left out.</param>
    /// <returns>The files that each file uses, without itself.</returns>
    public static Dictionary<string, HashSet<string>> Of(string assembly, IEnumerable<(string Path, string Text)> files)
    {
        var sources = files.ToArray();
        var declaredIn = sources
            .SelectMany(file => Declarations(file.Text).Select(name => (Name: name, file.Path)))
            .DistinctBy(type => type.Name)
            .ToDictionary(type => type.Name, type => type.Path);
        var references = sources.ToDictionary(file => file.Path, _ => new HashSet<string>());
        using var module = ModuleDefinition.ReadModule(assembly);
        foreach (var type in module.Types.Where(type => declaredIn.ContainsKey(NameOf(type))))
        {
            var file = declaredIn[NameOf(type)];
            references[file].UnionWith(
                Used(type).SelectMany(Parts).Select(NameOf).Where(declaredIn.ContainsKey)
                    .Select(name => declaredIn[name]));
            references[file].Remove(file);
        }

        return references;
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
        .. type.Methods.Where(method => !IsKeptForCompiledPrograms(method)).SelectMany(Used),
        .. type.NestedTypes.SelectMany(Used),
    ];

    /// <summary>Returns true for a hidden method that only forwards the calls of an earlier release.</summary>
    private static bool IsKeptForCompiledPrograms(MethodDefinition method) =>
        method.CustomAttributes.Any(attribute => attribute.AttributeType.Name == "EditorBrowsableAttribute");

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
