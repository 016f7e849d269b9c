using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of reputation and probation against episodes computed by an independent program.</summary>
public class ProbationTests
{
    [Fact]
    public void A_device_on_probation_trains_again_and_returns_when_it_passes()
    {
        foreach (var row in ReferenceData.Load("quality.json").EnumerateArray()
            .Where(row => row.GetProperty("function").GetString() == "reputation"))
        {
            var book = new ReputationBook(1, [row.Number("success_probability")], new()
            {
                Freshness = row.Number("freshness"),
                UncertaintyWeight = row.Number("uncertainty_weight"),
            });
            var probation = new Probation(row.GetProperty("probation").GetInt32());
            var expected = row.GetProperty("expected");
            for (var episode = 0; episode < row.GetProperty("verdicts").GetArrayLength(); episode++)
            {
                var isTrusted = book.Reputation(0, 0) >= row.Number("threshold");
                var trains = probation.Trains(0, isTrusted, episode);
                var verdict = row.GetProperty("verdicts")[episode].GetBoolean();
                if (trains)
                {
                    book.Record(0, 0, verdict);
                }

                Assert.Equal(expected.GetProperty("trains")[episode].GetBoolean(), trains);
                Assert.Equal(
                    expected.GetProperty("in_aggregate")[episode].GetBoolean(), trains && isTrusted && verdict);
                Assert.Equal(expected.GetProperty("reputation")[episode].GetDouble(), book.Reputation(0, 0), 1e-9);
            }
        }
    }
}
