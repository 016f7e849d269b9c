using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>The functions of the Python package that call the simulator.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public sealed class PythonStudyTests : IDisposable
{
    private const string OldStudy = """ "folder": "out", "findings": ["Slow.", "Detail."], "as_expected": true """;
    private const string Episode = """ "scheme": "a", "episode": 2, "delay_s": 1.5, "tables": {} """;
    private const string Answer = """ "verdict": "A < B.", "caveats": ["Slow."], "setup": "4 cells." """;

    private readonly CliRunner _cli = new();

    [PythonFact]
    public void Calls_become_command_lines_with_a_flag_for_each_item_of_a_repeatable_option()
    {
        UseFakeSimulator($"{OldStudy}, {Episode}");

        Execute("""
            t.stress("s", {"stress.schemes": []}, variant=["A:", "B: seed=2"], quick=True)
            t.why("s", beside=("x", "y"), trace_node=["MEC node 2"], variant="A:", progress="off")
            t.plan(devices=300, deadline="55s")
            t.sweep("s", metric=["delay", "loss"], variant=[])
            t.sweep("s", metric="delay", output=["a", "b"])
            """);

        Assert.Equal(
            [
                "stress|s|--format|json|--set|stress.schemes=[]|--progress|live|--variant|A:|--variant|B: seed=2"
                    + "|--quick",
                "why|s|--format|json|--beside|x|--beside|y|--trace-node|MEC node 2|--variant|A:",
                "plan|--format|json|--progress|live|--devices|300|--deadline|55s",
                "sweep|s|--format|json|--set|sweep.metrics=[delay, loss]|--progress|live",
                "sweep|s|--format|json|--progress|live|--metric|delay|--output|[a, b]",
            ],
            File.ReadAllLines(Path.Combine(_cli.Folder, "calls")));
    }

    [PythonFact]
    public void Results_and_explanations_open_with_the_verdict_and_the_caveats()
    {
        UseFakeSimulator($"{OldStudy}, {Episode}, {Answer}");

        var output = Execute("""
            for answer in t.run(), t.why("s"):
                assert (answer.verdict, answer.caveats, answer.setup) == ("A < B.", ["Slow."], "4 cells.")
                assert answer._repr_html_().startswith("<p><strong>A &lt; B.</strong></p><p><em>Caveat:</em> Slow.")
                print(answer)
            """);

        const string Opening = "A < B.\nCaveat: Slow.\n4 cells.\n";
        Assert.Equal($"{Opening}Detail.\nout\n{Opening}a: episode 2 took 1.500 s\n", output);
    }

    [PythonFact]
    public void An_older_simulator_gives_a_result_with_only_its_findings()
    {
        UseFakeSimulator(OldStudy);

        var output = Execute("""
            for result in t.run(), t.Result("out", ["Slow.", "Detail."], True):
                assert (result.verdict, result.caveats, result.setup) == ("", [], "")
                print(result)
            """);

        Assert.Equal("Slow.\nDetail.\nout\nSlow.\nDetail.\nout\n", output);
    }

    [PythonFact]
    public void An_error_after_the_answer_is_raised()
    {
        UseFakeSimulator(Episode, end: "echo 'error: --play: no such folder' >&2; exit 2");

        var output = Execute("""
            try:
                t.why("s", play="missing/episode.html")
            except t.SimulatorError as error:
                print(error)
            """);

        Assert.Equal("--play: no such folder\n", output);
    }

    [PythonFact("numpy, pandas")]
    [Trait("Category", "LongPrograms")]
    public void Why_gives_the_tables_of_the_real_simulator_as_data_frames()
    {
        _cli.Environment["TWOLAYERCHAIN"] = $"dotnet {_cli.Program}";
        _cli.Write("s.yaml", TinyStudy.Yaml);

        var output = Execute(
            """
            first = t.why("s.yaml", episode=1, beside=["flchain", "vanilla-plain"])
            for one in first, *first.beside:
                assert abs(one.tables["path"].time_s.sum() - one.delay) < 1e-6
                print(one.scheme, one.episode)
            assert first.tables["savings"].condition[0] in repr(first)
            """,
            modules: "numpy, pandas");

        Assert.Equal("two-layer 1\nflchain 1\nvanilla-plain 1\n", output);
    }

    [PythonFact]
    [Trait("Category", "Soak")]
    public void A_dry_run_takes_nested_settings_and_numpy_values()
    {
        _cli.Environment["TWOLAYERCHAIN"] = $"dotnet {_cli.Program}";

        var output = Execute("""
            import numpy as np
            variants = {"A, or: B": {"d2d": {"enabled": np.False_}}, "C": {}}
            settings = {"compare": {"variants": variants, "delay-devices": np.arange(2.0, 4)}, "replications": 5.0}
            axes = {"network": {"devices-per-mec": np.geomspace(2, 16, 4)}}
            print(t.sweep("feng2022", axes, settings, dry_run=np.True_))
            """);

        Assert.StartsWith("Dry run: 40 runs, about ", output, StringComparison.Ordinal);
    }

    [PythonFact]
    [Trait("Category", "Soak")]
    public void A_learning_program_runs_in_the_Python_of_the_caller()
    {
        _cli.Environment["TWOLAYERCHAIN"] = $"dotnet {_cli.Program}";
        _cli.Write("p.py", "import sys; open('interpreter', 'w').write(sys.executable)");

        Execute("""
            import contextlib, os, sys
            os.symlink("/bin/false", "python")
            os.environ["PATH"] = os.getcwd() + os.pathsep + os.environ["PATH"]
            with contextlib.suppress(t.SimulatorError):
                t.run(settings={"learning.program": ["python", "p.py"]})
            assert open("interpreter").read() == sys.executable
            """);
    }

    [PythonFact]
    [Trait("Category", "Soak")]
    public void An_interruption_of_only_the_caller_stops_the_simulator_and_waits_for_it()
    {
        // Its last output is more than a pipe holds.
        UseFakeSimulator(OldStudy, end: """
            trap 'head -c 100000 /dev/zero; touch saved; exit 130' INT
            sleep 0.3; kill -INT $PPID
            for second in 1 2 3 4 5; do sleep 1; done
            """);

        var output = Execute("""
            import os
            try:
                t.run()
            except KeyboardInterrupt:
                print(os.path.exists("saved"))
            """);

        Assert.Equal("True\n", output);
    }

    [PythonFact("numpy, pandas")]
    public void A_DataFrame_is_swept_and_the_results_have_the_given_names_of_the_designs()
    {
        _cli.Environment["TWOLAYERCHAIN"] = $"dotnet {_cli.Program}";

        var output = Execute(
            """
            import os, tempfile, pandas as pd
            tempfile.tempdir = os.path.abspath("temporary")
            os.mkdir("temporary")
            rows = range(200)
            frame = pd.DataFrame({7: [row % 31 for row in rows], 3: [row % 2 for row in rows], "-a, b": "x\ny"})
            frame.index = pd.Index([f"m{row // 25}" for row in rows], name="machine")
            options = dict(label=3, device_column="machine", episodes=1, replications=1, progress="off")
            result = t.sweep(
                data=frame, ignore=["-a, b"], axes={"attackers": [0, 0.4]},
                variant=["central", "My rule: aggregation.rule=median"], **options)
            print(result.summary.columns[-1], sorted(set(zip(result.metrics.scheme, result.metrics.design))))
            frame[7] = [*range(30), "hot", *range(169)]
            try:
                t.run(data=frame, **options)
            except t.SimulatorError as error:
                print(str(error).partition(", but")[0], os.listdir("temporary"))
            """,
            modules: "numpy, pandas");

        Assert.Equal(
            "design [('my-rule', 'My rule'), ('vanilla-plain', 'central')]\n"
                + "--data: data, row m1: column '7': found 'hot' []\n",
            output);
    }

    [PythonFact("numpy, pandas")]
    [Trait("Category", "LongPrograms")]
    public void A_DataFrame_keeps_its_categories_and_the_spelling_of_its_names()
    {
        _cli.Environment["TWOLAYERCHAIN"] = $"dotnet {_cli.Program}";

        var output = Execute(
            """
            import numpy as np, pandas as pd
            rows = range(200)
            codes = pd.Categorical([1010 + 70 * (row % 5) for row in rows])
            frame = pd.DataFrame({"user": ["@ann", "+49 1", "-5", "'=x"] * 50, "code": codes})
            frame["y"] = [row % 3 > 0 for row in rows]
            result = t.run(
                None, {"device-table": "always"}, data=frame, label="y", device_column="user", sites=2, episodes=1,
                replications=1, progress="off", save_model=True, output="out")
            print(set(result.devices.device_name) == set(frame.user), len(np.load("out/model.npz")["columns"]))
            """,
            modules: "numpy, pandas");

        Assert.Equal("True 5\n", output);
    }

    public void Dispose() => _cli.Dispose();

    /// <summary>Uses a script that appends its arguments to the file <c>calls</c> and prints a JSON object.</summary>
    private void UseFakeSimulator(string fields, string end = "") => _cli.Environment["TWOLAYERCHAIN"] =
        "sh " + _cli.Write("fake.sh", $"IFS='|'; echo \"$*\" >> calls; echo '{{{fields}}}'; {end}");

    private string Execute(string code, string modules = "numpy")
    {
        _cli.Environment["PYTHONPATH"] = Path.Combine(SourceTree.Root, "python");
        var result = _cli.Execute(Python.Find(modules)!, "-c", $"import twolayerchain as t\n{code}");
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Out;
    }
}
