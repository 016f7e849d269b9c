using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The recall of each class, from a program that reports only the accuracy of given test samples.</summary>
internal sealed class ProgramRecalls(ProgramRequests requests, LabelledImages test)
{
    /// <summary>The error of an accuracy that is rounded, or averaged over unequal batches.</summary>
    private const double Tolerance = 0.02;

    /// <summary>The test samples of each class. The protocol numbers them -1, -2 and so on.</summary>
    private ILookup<int, int> SamplesByClass =>
        field ??= Enumerable.Range(0, test.Count).ToLookup(sample => (int)test.Labels[sample], sample => -1 - sample);

    public ClassShares Measure(ProgramProcess process, float[] model)
    {
        // Each request has a sample of every class, because scores such as the ROC AUC fail on a single class.
        double CountCorrect(int[] samples) => requests.Score(process, model, samples).Accuracy * samples.Length;
        int[] common = [.. SamplesByClass.Select(samples => samples.First())];
        var ofCommon = CountCorrect(common);
        var recalls =
            from label in Enumerable.Range(0, test.ClassCount)
            let samples = SamplesByClass[label]
            select samples.Any() ? (CountCorrect([.. common, .. samples]) - ofCommon) / samples.Count() : double.NaN;
        return new ClassShares([.. recalls.Select(recall => Math.Clamp(Math.Round(recall, digits: 9), 0, 1))]);
    }

    /// <summary>Returns false if the program ignores the given samples, or reports another score.</summary>
    public bool AreConsistent(ProgramProcess process, float[] model)
    {
        var (accuracy, recalls) = (requests.Score(process, model, indices: []).Accuracy, Measure(process, model).Of);
        var mean = SamplesByClass.Sum(samples => samples.Count() * recalls[samples.Key]) / test.Count;
        var dependsOnSamples = accuracy == 1 || recalls.Any(recall => Math.Abs(recall - accuracy) > 1e-6);
        return dependsOnSamples && Math.Abs(mean - accuracy) < Tolerance;
    }
}
