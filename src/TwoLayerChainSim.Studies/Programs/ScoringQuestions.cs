using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The questions with which a program's rules have models scored.</summary>
internal static class ScoringQuestions
{
    /// <summary>Sends the scores that a frame asks for; returns false if it is no such question.</summary>
    /// <exception cref="ArgumentException">The model or an id is invalid.</exception>
    public static bool TryAnswer(ProgramProcess process, byte[] question, IModelScorer scorer)
    {
        EvaluationResult[]? scores = question switch
        {
            [(byte)'S', .. var model] => [scorer.Score(MemoryMarshal.Cast<byte, float>(model).ToArray())],
            [(byte)'D', .. var body] => ScoreOnDevices(MemoryMarshal.Cast<byte, int>(body), scorer),
            _ => null,
        };
        if (scores is not null)
        {
            double[] numbers = [.. scores.SelectMany(score => new[] { score.Accuracy, score.MeanLoss })];
            process.Send('V', ProgramRequests.Scoring, MemoryMarshal.AsBytes<double>(numbers));
        }

        return scores is not null;
    }

    private static EvaluationResult[]? ScoreOnDevices(ReadOnlySpan<int> body, IModelScorer scorer) =>
        body is [>= 0 and var count, .. var rest] && count <= rest.Length
            ? scorer.Score(MemoryMarshal.Cast<int, float>(rest[count..]).ToArray(), rest[..count].ToArray())
            : null;
}
