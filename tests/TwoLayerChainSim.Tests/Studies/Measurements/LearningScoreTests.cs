using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class LearningScoreTests
{
    [Fact]
    public void A_rare_class_makes_balanced_accuracy_less_certain_than_accuracy()
    {
        var data = DataProfile.Digits with { TestCount = 300, TestCountsByClass = [279, 21] };

        Assert.Equal(0.025, LearningScore.Plain.EstimateTestError(0.75, data), tolerance: 0.0001);
        Assert.Equal(0.049, LearningScore.Balanced.EstimateTestError(0.75, data), tolerance: 0.0001);
    }
}
