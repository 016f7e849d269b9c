using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.EndToEnd;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>The commands that a user's script might have, made of a <see cref="RandomQuestion"/>.</summary>
internal static class ReleaseQuestion
{
    private const string SmallStress =
        "--set stress.trials=2 --set stress.malicious-devices=[0,50] --set stress.byzantine-mec-nodes=[0,1]";

    private const string SmallTraining = "--set learning.model=softmax --set learning.test-samples=100";

    private static readonly string[] BuiltInScenarios =
    [
        $"compare feng2022 --quick {SmallTraining} --set compare.city-sites=[4,6] --set compare.city-devices=3 "
            + "--set compare.delay-devices=[2,3]",
        $"run faults-example {SmallTraining}",
        $"compare bad-sites {SmallTraining} --sites 4 --devices 8",
        $"compare leakage {SmallTraining}",
        $"compare overview {SmallTraining} --set learning.validation-samples=50", // Its own size was corrected.
        $"compare hospitals {SmallTraining}",
        $"sweep smart-contract {SmallTraining}",
        $"compare privacy {SmallTraining}",
        $"run classroom {SmallTraining}",
        $"compare second-task {SmallTraining}",
    ];

    /// <param name="kind">A number that selects the kind of input, so that a few seeds cover all kinds.</param>
    public static RecordedCommand Draw(RandomStream random, int kind)
    {
        var question = RandomQuestion.Draw(random).With("--replications 2");
        var trained = question.Trained.Without("--set learning.train-samples", "--set learning.test-samples");
        var command = (kind % 8) switch
        {
            0 or 4 => AddOptions(random, BuiltInScenarios[kind / 4 % BuiltInScenarios.Length]),
            1 or 5 => Ask(random, trained.With($"--data {RandomData.UnequalImages}")),
            2 => Ask(random, Pick(random, trained.With($"--data {RandomData.DarkImages}"), question.OnTable)),
            3 => Ask(random, trained.Without("--set learning.model", "--set learning.learning-rate").With(
                "--set learning.data=program", "--set learning.program=[PYTHON,samples/own_data.py]")),
            _ => Ask(random, question),
        };
        var output = command.StartsWith("why", StringComparison.Ordinal) ? "" : " --output OUT";
        var name = command.Replace(RandomData.Folder + Path.DirectorySeparatorChar, "", StringComparison.Ordinal);
        return new RecordedCommand(name, [CommandReply.Split($"{command} --threads 1{output}")]);
    }

    private static string AddOptions(RandomStream random, string command)
    {
        var runs = Pick(random, "--replications 2", "--replications 3", "--seed 3");
        var option = Pick(random, "--attackers 20%", "--non-iid", "--as-published", "--voters 3", "--model-size 40kB");
        return $"{command} --episodes 2 {runs} {option}";
    }

    private static string Ask(RandomStream random, RandomQuestion question)
    {
        var pair = question.With($"--designs {question.Find("--designs")},{Pick(random, "flchain", "central")}");
        var axis = question.FormatAssignment("--sites");
        var goal = question.Trains ? "accuracy" : "delay";
        return Pick(
            random,
            $"run {question}",
            $"compare {pair}",
            $"compare {pair}",
            $"compare {question.With("--incentive none,stackelberg")}",
            $"sweep {pair.Without("--sites")} --axis {axis}",
            $"map {pair.Without("--sites", "--episodes")} --x {axis} --y episodes=1,2 --set map.by={goal}",
            $"stress {question.With("--compromised 1", "--attackers 1")} {SmallStress}",
            $"plan --quick --deadline 1h {question.Without("--replications")}",
            $"why {question}");
    }
}
