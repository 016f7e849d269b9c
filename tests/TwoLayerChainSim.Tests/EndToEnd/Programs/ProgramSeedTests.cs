namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>A program's data and its initial model come from the same split, and the seed determines both.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Soak")]
public class ProgramSeedTests
{
    /// <remarks>The model marks the rows that it has seen, and the score is their share of the test rows.</remarks>
    [PythonTheory]
    [InlineData("np.random.permutation(230)")]
    [InlineData("[str(row) for row in np.random.default_rng().permutation(230)]")]
    public void A_warm_start_has_not_seen_the_test_rows_although_all_splits_have_the_same_labels(string rows)
    {
        using var study = new ToyStudy($"""
            rows = {rows}
            seen = np.zeros(230)
            seen[list(map(int, rows[:200]))] = 1
            def score(net, x, y): return net[list(map(int, x))].mean(), 1.0
            serve(seen, lambda *_: None, score, data=(rows[:200], data[1], rows[200:], data[3]))
            """);

        var result = study.Run();

        Assert.Equal([0.0, 0.0], study.Values("accuracy"));
        Assert.Matches("note: .*its data depend on the seed", result.Error);
    }

    [PythonFact]
    [Trait("Category", "Linux")]
    public void A_file_that_every_start_rewrites_fits_the_labels_while_processes_train_in_parallel()
    {
        using var study = new ToyStudy("""
            import time
            labels = np.random.permutation(230) % 3
            with open("rows.npy", "wb") as file:
                time.sleep(0.1)
                np.save(file, labels)
            rows = np.load("rows.npy", mmap_mode="r")
            def train(net, x, y):
                time.sleep(0.01)
                assert (x == y).all()
            def score(net, x, y): return (x == y).mean(), 1.0
            serve(np.random.random(1), train, score, data=(rows[:200], labels[:200], rows[200:], labels[200:]))
            """);
        study.Threads = 3;

        Assert.Equal(1, study.RunToAccuracy("replications=3"));
    }

    [PythonTheory]
    [InlineData("net += unseeded.random()", 0, "warning: .*the seed does not determine its initial model")]
    [InlineData("data[0][:] = unseeded.random()", 0, "warning: .*the seed does not determine its samples")]
    [InlineData("unseeded.shuffle(data[1])", 2, "its data differ from process to process.*give other generators")]
    [InlineData("net[:] = data[0][:] = unseeded.random()", 2, "its data differ from process to process")]
    [Trait("Category", "LongPrograms")]
    public void What_the_seed_does_not_determine_is_named(string change, int exitCode, string message)
    {
        using var study = new ToyStudy($"""
            import random
            net, unseeded = np.zeros(1), random.SystemRandom()
            {change}
            serve(net, lambda net, x, y: net + 0.1, lambda *_: (0.5, 1.0), data=data)
            """);

        var result = study.Run();

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Matches(message, result.Error);
    }

    [PythonTheory]
    [InlineData("net = np.random.default_rng().random(1)")]
    [InlineData("os.path.exists('cache.npy') or np.save('cache.npy', np.random.random()); net = np.random.random(1)")]
    [Trait("Category", "LongPrograms")]
    public void The_seed_determines_the_model_with_a_default_generator_or_a_cache(string model)
    {
        using var study = new ToyStudy($"""
            {model}
            serve(net, lambda net, x, y: net / 2, lambda net, x, y: (net[0], 1.0), data=data)
            """);

        var result = study.Run("replications=2");

        Assert.DoesNotMatch("warning|share processes", result.Error);
        Assert.Equal(4, study.Values("accuracy").Distinct().Count());
    }
}
