using System.Text;
using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Tests.Scenarios.Files.GraphMl;

public class GraphMlReaderTests
{
    [Fact]
    public void Keys_are_found_by_domain_and_name_whatever_their_id()
    {
        var document = GraphMlFiles.File("traps.graphml");

        Assert.Equal("d1", document.FindKey("node", "label")!.Id);
        Assert.Equal("d5", document.FindKey("graph", "label")!.Id);
        Assert.Null(document.FindKey("edge", "label"));
    }

    [Fact]
    public void The_non_standard_type_integer_and_a_missing_type_are_read()
    {
        var document = GraphMlFiles.File("traps.graphml");

        Assert.Equal("integer", document.FindKey("node", "id")!.Type);
        Assert.Equal("string", document.FindKey("node", "remark")!.Type);
    }

    [Fact]
    public void A_default_value_holds_where_a_node_has_none()
    {
        var document = GraphMlFiles.File("traps.graphml");

        Assert.Equal("1", GraphMlDocument.Value(document.FindKey("node", "Internal"), document.Nodes[0].Data));
    }

    [Fact]
    public void Values_keep_their_blanks_and_special_characters()
    {
        var document = GraphMlFiles.File("traps.graphml");

        var remark = GraphMlDocument.Value(document.FindKey("node", "remark"), document.Nodes[0].Data);

        Assert.Equal("  two  blanks, \"quotes\", <tag> and Zürich  ", remark);
    }

    [Fact]
    public void All_errors_are_listed_together_with_file_and_line()
    {
        var error = Assert.Throws<GraphMlException>(() => GraphMlFiles.File("wrong.graphml"));

        Assert.Equal(
            [
                "wrong.graphml:7: Latitude (lat) is given twice",
                "wrong.graphml:9: node a is already in line 7",
                "wrong.graphml:10: <node> has no id",
                "wrong.graphml:15: <hyperedge> is not supported here",
                "wrong.graphml:11: the edge a-z ends at node z, which does not exist",
            ],
            error.Errors.ToArray());
    }

    [Theory]
    [InlineData("", "test.graphml:1: not XML: Root element is missing.")]
    [InlineData("<html/>", "test.graphml:1: the document is <html>")]
    [InlineData("<graphml xmlns='urn:x'/>", "the document is <graphml> and not <graphml> of http://graphml")]
    [InlineData("<graphml/>", "test.graphml:1: there is no <graph>")]
    [InlineData(
        "<graphml><graph/>\n<graph/></graphml>",
        "test.graphml:2: there is more than one graph; the first is in line 1")]
    [InlineData("<graphml>\n<graph>\n<node id='a'", "test.graphml:3:")]
    [InlineData("<graphml><graph>words</graph></graphml>", "text 'words'")]
    [InlineData(
        "\n<!DOCTYPE x [<!ENTITY a 'b'>]><graphml/>",
        "test.graphml:2: a document type definition (<!DOCTYPE ...>) is not read")]
    [InlineData("<!DOCTYPE x [<!ENTITY % a 'bb'> %a;]><graphml/>", "test.graphml:1: a document type definition")]
    [InlineData("<!DOCTYPE x SYSTEM 'file:///etc/passwd'><graphml/>", "test.graphml:1: a document type definition")]
    [InlineData("<graphml>\u0001</graphml>", "test.graphml:1:")]
    public void A_file_that_is_no_graph_is_rejected(string xml, string message)
    {
        var error = Assert.Throws<GraphMlException>(() => GraphMlFiles.Text(xml));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("XmlReader", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("position", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_too_long_is_rejected_with_the_limit()
    {
        var error = Assert.Throws<GraphMlException>(
            () => GraphMlFiles.Text($"<graphml><graph id='{new string('a', 16_000_000)}'/></graphml>"));

        Assert.Equal("test.graphml:1: the file has more than 16000000 characters", error.Message);
    }

    [Fact]
    public void Deep_nesting_is_rejected_at_once()
    {
        var deep = "<graphml>" + string.Concat(Enumerable.Repeat("<desc>", 200_000));

        var error = Assert.Throws<GraphMlException>(() => GraphMlFiles.Text(deep));

        Assert.Contains("64 levels", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_byte_order_mark_UTF_16_and_carriage_returns_do_not_matter()
    {
        const string xml =
            "<?xml version=\"1.0\"?>\r\n<graphml>\r\n<graph>\r\n<node id='a'/>\r\n</graph></graphml>\r\n";
        foreach (var encoding in new Encoding[] { new UTF8Encoding(true), new UnicodeEncoding(false, true) })
        {
            var bytes = encoding.GetPreamble().Concat(encoding.GetBytes(xml)).ToArray();

            var document = GraphMlReader.Read(new MemoryStream(bytes), "test.graphml");

            Assert.Equal("a", document.Nodes.Single().Id);
        }
    }
}
