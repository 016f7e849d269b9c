using TwoLayerChainSim.Scenarios.Files.Latencies;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

/// <summary>
/// Latency tables as people measure and publish them. Each readable one has three places, with round trips of 80 ms
/// between the first and second, 120 ms between the first and third, and 60 ms between the second and third.
/// </summary>
public class LatencyLayoutTests
{
    [Theory]
    [InlineData("ms,a,b,c\na,0,80,120\nb,0,0,60\nc,0,0,0")]
    [InlineData("ms,a,b,c\na,0.0,0.0,0.0\nb,80,0.0,0.0\nc,120,60,0.0")]
    [InlineData("ms,a,b,c\na,0,80,0\nb,80,0,60\nc,120,60,0")]
    [InlineData("from,to,ms\na,b,80\nb,a,0\na,c,120\na,c,0\nb,c,60\nc,c,0")]
    public void A_zero_between_two_places_is_not_averaged(string text) => AssertRead(text, "a b c");

    [Fact]
    public void A_table_of_zeros_is_a_network_without_delay() =>
        Assert.Equal([0], ReadRoundTripsMs(LatencyMatrix.Parse("ms,a,b\na,0,0\nb,0,0")));

    [Theory]
    [InlineData("0\t80\t120\n80\t0\t60\n120\t60\t0", "1 2 3")]
    [InlineData("# rtt, in ms\n0.0e+00 8.0e+01 1.2e+02\n8.0e+01 0.0e+00 6.0e+01\n1.2e+02 6.0e+01 0.0e+00", "1 2 3")]
    [InlineData("  0   80  120\n 80    0   60\n120   60    0", "1 2 3")]
    [InlineData("0.4,80,120\n80,0.3,60\n120,60,0.5", "1 2 3")]
    [InlineData("NaN,80,120\n80,NaN,60\n120,60,NaN", "1 2 3")]
    [InlineData("0,80,120\n0,0,60\n0,0,0", "1 2 3")]
    [InlineData("0\n80,0\n120,60,0", "1 2 3")]
    [InlineData("One-way delays\n0,40,60\n40,0,30\n60,30,0", "1 2 3")]
    [InlineData("0,1,2\n0,80,120\n80,0,60\n120,60,0", "0 1 2")] // pandas, index=False
    [InlineData("a,b,c\n0,80,120\n80,0,60\n120,60,0", "a b c")]
    [InlineData("a,0,80,120\nb,80,0,60\nc,120,60,0", "a b c")]
    public void A_square_without_names_keeps_all_its_places(string text, string places) => AssertRead(text, places);

    [Theory]
    [InlineData(",0,1,2\n0,0,80,120\n1,80,0,60\n2,120,60,0", "0 1 2")]
    [InlineData(",1,2,3\n1,,80,120\n2,80,,60\n3,120,60,", "1 2 3")]
    [InlineData(",17,5,230\n17,0,80,120\n5,80,0,60\n230,120,60,0", "17 5 230")]
    [InlineData("ms,17,5,230\n17,,80,120\n5,,,60\n230,,,", "17 5 230")]
    [InlineData("\"1\" \"2\" \"3\"\n\"1\" 0 80 120\n\"2\" 80 0 60\n\"3\" 120 60 0", "1 2 3")]
    [InlineData("ms,source,target,c\nsource,0,80,120\ntarget,80,0,60\nc,120,60,0", "source target c")]
    public void Numbers_and_keywords_may_name_the_places_of_a_square(string text, string places) =>
        AssertRead(text, places);

    [Theory]
    [InlineData("from,to,one-way delay (ms)\na,b,40\na,c,60\nb,c,30")]
    [InlineData("src,dst,owd_us\na,b,40000\na,c,60000\nb,c,30000")]
    [InlineData("from,to,oneWayLatency\na,b,40\na,c,60\nb,c,30")]
    [InlineData("from,to,RTT/2\na,b,40\na,c,60\nb,c,30")]
    [InlineData("one way,a,b,c\na,,40,60\nb,,,30")]
    [InlineData("One-way latency in s\n,a,b,c\na,,0.04,0.06\nb,,,0.03")]
    [InlineData("Long-distance latencies\n,a,b,c\na,,80,120\nb,,,60")]
    [InlineData("from,to,value,unit\na,b,0.08,s\na,c,120,ms\nb,c,60000,us")]
    public void Headings_set_the_direction_and_the_unit(string text) => AssertRead(text, "a b c");

    [Theory]
    [InlineData("source,destination,timestamp,min,avg,max,mdev\n1,2,2021-03-04 00:00:00,1,70,99,2\n"
        + "1,3,2021-03-04 00:00:00,1,120,199,2\n2,3,2021-03-04 00:00:00,1,60,99,2\n1,2,2021-03-04 01:00:00,1,90,99,2",
            "1 2 3")]
    [InlineData(",from,to,distance (km),rtt,loss\n0,a,b,900,80,0\n1,a,c,950,120,0\n2,b,c,990,60,0", "a b c")]
    [InlineData(
        "epoch,node1,node2,p90,p50\n1700000000,a,b,99,80\n1700000001,a,c,199,120\n1700000002,b,c,99,60", "a b c")]
    [InlineData("src_land,src_city,dst_land,dst_city,rtt\nx,a,x,b,80\nx,a,y,c,120\nx,b,y,c,60", "a b c")]
    [InlineData("i,j,rtt_min,rtt_avg\n1,2,7,80\n1,3,7,120\n2,3,7,60", "1 2 3")]
    [InlineData("from,to,time (s),avg\n-,-,s,ms\na,b,1,80\na,c,2,120\nb,c,3,60", "a b c")]
    [InlineData("from,to,min,avg\n1.0,2.0,7.5,80.0\n1.0,3.0,7.5,120.0\n2.0,3.0,7.5,60.0", "1.0 2.0 3.0")]
    [InlineData("i,j,ms\n1,2,80\n1,3,120\n2,3,60", "1 2 3")]
    [InlineData("1,2,80\n1,3,120\n2,3,60", "1 2 3")]
    [InlineData("0 1 80\n0 2 120\n1 2 60\n1 0 80", "0 1 2")]
    [InlineData("a,b,80\na,c,120\nb,c,60", "a b c")]
    [InlineData("2024-01-31,a,b,80\n2024-01-31,a,c,120\n2024-02-01,b,c,60", "a b c")]
    [InlineData("0,1,2\na,b,80\na,c,120\nb,c,60", "a b c")]
    [InlineData("from,to,ms\na,b,80\na,c,120\nfrom,to,ms\na,b,80\nb,c,60", "a b c")]
    [InlineData("ms,a,b,c\na,0,80,120\nb,80,0,60\nb,80,0,60\nc,120,60,0", "a b c")]
    public void Extra_columns_repetitions_and_missing_headings_are_read(string text, string places) =>
        AssertRead(text, places);

    [Theory]
    [InlineData("ms,a,b,c\na,0,80,0\nb,80,0,60\nc,0,60,0", "4: ", "found 0 ms")]
    [InlineData("from,to,distance (km)\na,b,900", "1: ", "'distance (km)' names another quantity")]
    [InlineData("from,to,bandwidth\na,b,900", "1: ", "'bandwidth' names another quantity")]
    [InlineData("from,to,Mbit/s\na,b,900", "1: ", "names another quantity")]
    [InlineData("from,to,jitter (ms)\na,b,9", "1: ", "names another quantity")]
    [InlineData("km,a,b\na,,900\nb,,", "1: ", "'km' names another quantity")]
    [InlineData("Throughput\n,a,b\na,,900\nb,,", "1: ", "'Throughput' names another quantity")]
    [InlineData("One-way delays\nfrom,to,rtt\na,b,80", "2: ", "the headings name both")]
    [InlineData("from,to,min,max\na,b,70,90", "1: ", "numbers in the columns 'min', 'max'")]
    [InlineData("from,to,time (s),value\na,b,1,80", "1: ", "numbers in the columns 'time (s)', 'value'")]
    [InlineData("b,a,ms\n80,0,a\n0,80,b", "1: ", "names of places in the first row")]
    [InlineData("a,b,70,90\na,c,70,90", "1: ", "numbers in the columns 3, 4")]
    [InlineData("from,to,metric,value\na,b,rtt,80\na,b,loss,3", "3: ", "one metric in all rows")]
    [InlineData("from,to,ms\na,b,80\na,c,120,5\nb,c,60", "3: ", "3 columns as in the headings, found 4")]
    [InlineData(",80,120\n80,,60\n120,60,", "1: ", "square without names")]
    [InlineData("0,1,2\n1,0,60\n2,60,0", "1: ", "square without names")]
    [InlineData(",80,120,200\n,,60,140\n,,,100\n,,,", "1: ", "without names")]
    public void An_ambiguous_table_is_rejected_with_line_and_cause(string text, string line, string cause)
    {
        var message = Reject(text);

        Assert.StartsWith(line, message, StringComparison.Ordinal);
        Assert.Contains(cause, message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_place_with_a_row_but_no_column_is_read_with_a_warning()
    {
        const string Text = "ms,a,b\na,,80\nc,120,60\nb,80,";

        AssertRead(Text, "a b c");
        Assert.StartsWith(
            "3: 'c' has a row but no column", Assert.Single(LatencyMatrix.Parse(Text).Report.Warnings),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ms,a,b\na,,80\nb,80,\nAverage,80,80", "'Average'")]
    [InlineData("ms,Oslo,Rome\nOslo,2,80\nRoma,80,2", "'Roma'")]
    public void A_summary_or_a_misspelt_row_is_no_further_place(string text, string name) =>
        Assert.Contains($"the name of a place above the columns, found {name}", Reject(text), StringComparison.Ordinal);

    [Fact]
    public void Only_the_places_in_use_need_round_trips()
    {
        const string Text = "from,to,ms\na,b,80\na,c,120";

        Assert.Equal(
            0.04, LatencyMatrix.Parse(Text, ["a", "b"]).Between(["a", "b"], 2, 1e9).Links[0].Delay.MeanSeconds, 9);
        Assert.Contains("backbone.regions", Reject(Text), StringComparison.Ordinal);
    }

    [Fact]
    public void The_number_of_places_is_limited()
    {
        string[] places = [.. Enumerable.Range(0, LatencyTable.MaximumPlaces + 1).Select(place => $"p{place}")];
        var limit = $"expected at most {LatencyTable.MaximumPlaces} places";

        Assert.Contains(limit, Reject($"ms,{string.Join(',', places)}\np0,0,1"), StringComparison.Ordinal);
        Assert.Contains(
            limit, Reject(string.Join('\n', places.Select(place => $"hub,{place},1"))), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ms,a,b\na,,CELL\nb,,")]
    [InlineData("ms,a,b\nCELL,,1\nb,,")]
    [InlineData("from,to,ms\na,b,1\na,CELL,1")]
    public void A_message_shortens_a_long_cell_and_hides_control_characters(string text)
    {
        var message = Reject(text.Replace("CELL", "\e[2J" + new string('x', 5_000), StringComparison.Ordinal));

        Assert.Contains("?[2Jxxx", message, StringComparison.Ordinal);
        Assert.InRange(message.Length, 60, 250);
    }

    private static string Reject(string text) =>
        Assert.Throws<FormatException>(() => LatencyMatrix.Parse(text)).Message;

    private static void AssertRead(string text, string places)
    {
        var matrix = LatencyMatrix.Parse(text);

        Assert.Equal(places, string.Join(' ', matrix.Places));
        Assert.Equal([80, 120, 60], ReadRoundTripsMs(matrix));
    }

    private static double[] ReadRoundTripsMs(LatencyMatrix matrix) =>
        [.. matrix.Between(matrix.Places, 1, 1e9).Links.Select(link => Math.Round(link.Delay.MeanSeconds * 2e3, 6))];
}
