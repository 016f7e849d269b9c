using System.Xml;
using System.Xml.Linq;

namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>
/// The XML loader for untrusted GraphML files. It rejects documents that are too large or too deeply nested, and
/// rejects document type definitions before any entity is expanded.
/// </summary>
internal static class GraphMlXml
{
    /// <summary>The namespace of GraphML; files without a namespace are read too.</summary>
    private const string Namespace = "http://graphml.graphdrawing.org/xmlns";

    private const int MaximumDepth = 64;
    public const int MaximumElements = 500_000;
    public const int MaximumCharacters = 16_000_000;
    private const long MaximumBytesPerCharacter = 4;
    private const string DoctypeError = "a document type definition (<!DOCTYPE ...>) is not read here; delete it";

    /// <summary>
    /// Returns the stream if it is seekable, or else a copy in memory. Copying stops once the content is certain to
    /// exceed the character limit; <see cref="Load"/> then reports the error.
    /// </summary>
    public static Stream MakeSeekable(Stream content)
    {
        if (content.CanSeek)
        {
            return content;
        }

        var copy = new MemoryStream();
        var buffer = new byte[1 << 16];
        int read;
        while (copy.Length <= MaximumCharacters * MaximumBytesPerCharacter && (read = content.Read(buffer)) > 0)
        {
            copy.Write(buffer, 0, read);
        }

        copy.Position = 0;
        return copy;
    }

    /// <summary>Validates the limits and returns the root element.</summary>
    /// <exception cref="GraphMlException">The content is not GraphML or exceeds a limit.</exception>
    public static XElement Load(Stream stream, GraphMlErrors errors)
    {
        try
        {
            ValidateLimits(stream, errors);
            stream.Position = 0;
            using var xml = Open(stream);
            var root = XElement.Load(xml, LoadOptions.SetLineInfo | LoadOptions.PreserveWhitespace);
            if (root.Name.LocalName == "graphml" && root.IsGraphMl())
            {
                return root;
            }

            errors.Add(root.Line(), $"the document is <{root.Name.LocalName}> and not <graphml> of {Namespace}");
        }
        catch (XmlException exception)
        {
            // An exception without a position has line 0.
            errors.Add(Math.Max(1, exception.LineNumber), $"{Explain(exception)}");
        }

        throw errors.ToException();
    }

    /// <summary>Returns the line on which an element begins.</summary>
    public static int Line(this XElement element) => ((IXmlLineInfo)element).LineNumber;

    public static bool IsGraphMl(this XElement element) => element.Name.NamespaceName is Namespace or "";

    private static XmlReader Open(Stream stream) => XmlReader.Create(stream, new()
    {
        // DtdProcessing.Prohibit would throw without a line number, so a definition is parsed and then rejected by
        // ValidateLimits. The next two settings prevent external reads and entity expansion meanwhile.
        DtdProcessing = DtdProcessing.Parse,
        XmlResolver = null,
        MaxCharactersFromEntities = 1, // This is the smallest limit, because 0 means unlimited.
        MaxCharactersInDocument = MaximumCharacters,
        IgnoreComments = true,
        IgnoreProcessingInstructions = true,
    });

    private static void ValidateLimits(Stream stream, GraphMlErrors errors)
    {
        using var xml = Open(stream);
        for (var elements = 0; xml.Read();)
        {
            elements += xml.NodeType == XmlNodeType.Element ? 1 : 0;
            if (xml.NodeType == XmlNodeType.DocumentType)
            {
                errors.Add(((IXmlLineInfo)xml).LineNumber, $"{DoctypeError}");
            }
            else if (elements > MaximumElements || xml.Depth > MaximumDepth)
            {
                errors.Add(
                    ((IXmlLineInfo)xml).LineNumber, $"more than {MaximumElements} elements or {MaximumDepth} levels");
            }

            errors.ThrowIfAny();
        }
    }

    /// <summary>
    /// Returns a message for the user about an XML error. .NET's messages about limits name a reader setting and are
    /// replaced. The others lose their ending "Line 3, position 7.", because the caller adds the line.
    /// </summary>
    private static string Explain(XmlException exception) => exception.Message switch
    {
        var text when text.Contains(nameof(XmlReaderSettings.MaxCharactersFromEntities), StringComparison.Ordinal) =>
            DoctypeError,
        var text when text.Contains(nameof(XmlReaderSettings.MaxCharactersInDocument), StringComparison.Ordinal) =>
            FormattableString.Invariant($"the file has more than {MaximumCharacters} characters"),
        var text => "not XML: " + text.Split(" Line ")[0],
    };
}
