using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

/// <summary>Pseudo-noise watermarks against independently computed values, and the test of copies at work.</summary>
public class WatermarkTests
{
    private readonly RandomStream _stream = new(7);

    [Fact]
    public void The_sequence_is_that_of_the_reference()
    {
        var (reference, bits) = (ReferenceData.Load("bladefl.json").At("prbs15"), Watermark.Sequence().ToArray());
        Assert.Equal(reference.At("first_64").GetString(), string.Concat(bits.Take(64).Select(bit => bit ? '1' : '0')));
        Assert.Equal(reference.Number("ones"), bits.Count(bit => bit));
        Assert.Equal(reference.Number("ones_first_25400"), bits.Take(25_400).Count(bit => bit));
        Assert.All([1, 100, 20_000], shift => Assert.Equal(
            -1, bits.Select((bit, i) => bit == bits[(i + shift) % Watermark.Period] ? 1 : -1).Sum()));
    }

    [Fact]
    public void The_theory_has_the_reference_values() => Assert.All(
        ReferenceData.Load("bladefl.json").At("pn_ideal").EnumerateArray(), row =>
        {
            var (detection, falseAlarm) = Watermark.Theory((int)row.Number("L"), row.Number("snr_dB"));
            Assert.Equal(row.Number("PD_half"), detection, 1e-12);
            Assert.InRange(
                falseAlarm, row.Number("PFA_half") * (1 - 1e-9), (row.Number("PFA_half") * (1 + 1e-9)) + 1e-300);
        });

    [Theory]
    [InlineData(100, 9)]
    [InlineData(100, 3)]
    [InlineData(300, 9)]
    public void Detection_and_false_alarm_rates_match_the_theory(int length, double snrDb)
    {
        const int trials = 5_000;
        var (found, mistaken) = (0, 0);
        for (var episode = 0; episode < trials; episode++)
        {
            var (first, second) = (Sent(length, 0, episode, snrDb), Sent(length, 1, episode, snrDb));
            mistaken +=
                Watermark.AreCopies([new(0, 1, first), new(1, 1, second)], episode, snrDb).Count(isCopy => isCopy);
            found += Watermark.AreCopies([new(0, 1, first), new(1, 1, first)], episode, snrDb)[1] ? 1 : 0;
        }

        var (detection, falseAlarm) = Watermark.Theory(length, snrDb);
        AssertNear(detection, found, trials, bias: 0.002);

        // The theory assumes independent sequences. Short pieces of two shifts are correlated, which raises the
        // false-alarm rate from 0.002 to 0.006 at 100 parameters and 3 dB.
        AssertNear(falseAlarm, mistaken, 2 * trials, bias: 0.005);
    }

    [Fact]
    public void With_a_usual_model_size_only_copies_are_flagged_even_noisy_and_repeated_ones()
    {
        ModelUpdate[] updates =
            [.. Enumerable.Range(0, 12).Select(device => new ModelUpdate(device, 1, Sent(40_000, device, 3, 9)))];
        float[] Noisy(int copied) =>
            [.. updates[copied].Delta.ToArray().Select(value => value + (float)(0.3 * _stream.NextNormal()))];
        updates[4] = updates[4] with { Delta = Noisy(2) };
        updates[9] = updates[9] with { Delta = Noisy(4) };
        Assert.Equal(
            [4, 9],
            Watermark.AreCopies(updates, 3, 9).Index().Where(update => update.Item).Select(update => update.Index));
    }

    private float[] Sent(int length, int device, int episode, double snrDb) => Watermark.Mark(
        [.. Enumerable.Range(0, length).Select(_ => (float)_stream.NextNormal())], device, episode, snrDb);

    private static void AssertNear(double expected, int count, int trials, double bias) => Assert.InRange(
        (double)count / trials,
        expected - bias - (4 * Math.Sqrt(expected * (1 - expected) / trials)),
        expected + bias + (4 * Math.Sqrt(expected * (1 - expected) / trials)));
}
