"""Runs the simulator and reads its results: tables as pandas DataFrames, and figures that a notebook displays."""

from __future__ import annotations

import html
import json
import os
import shlex
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Union

from . import _arguments, _frames, _launcher, _simulator

if TYPE_CHECKING:
    import pandas

PathLike = Union[str, "os.PathLike[str]"]
Settings = Mapping[str, Any]

# Exit codes of the simulator: a run failed, or the input is invalid; SIGINT or SIGTERM ended the study.
_EXIT_FAILED = (1, 2)
_EXIT_INTERRUPTED = (130, 143)

# Columns of the ledger that pandas could misread: texts of only digits, and whole numbers with gaps.
_LEDGER_TEXTS = ("previous", "merkle_root", "digest", "payload_digest", "signers", "passed", "failed")
_LEDGER_INTEGERS = ("signatures", "quorum", "site", "device", "task", "opinions", "serial")

_LAUNCHER_HINT = (
    f"set the environment variable {_launcher.VARIABLE} to its path, "
    "or to 'dotnet run -c Release --project PATH/src/TwoLayerChainSim.Cli --'."
)


class SimulatorError(RuntimeError):
    """The simulator rejected its input or a run failed. The message is the simulator's."""

    def __init__(self, message: str, result: Result | None = None) -> None:
        super().__init__(message)
        self.result = result
        """The result of the finished runs; None if nothing ran."""


class Figure:
    """A figure of a result. A notebook displays it when it is the last expression of a cell."""

    def __init__(self, path: Path, design_names: Mapping[str, str] | None = None) -> None:
        self._design_names = design_names or {}
        self.path = path
        self.name = path.stem

    @property
    def svg(self) -> str:
        """The figure as the text of an SVG file."""
        return self.path.read_text(encoding="utf-8")

    @property
    def data(self) -> pandas.DataFrame:
        """The numbers behind the figure."""
        return _read_table(self.path.with_suffix(".csv"), self._design_names)

    def _repr_svg_(self) -> str:
        return self.svg

    def __repr__(self) -> str:
        return f"Figure({str(self.path)!r})"


class _Answer:
    """The short answer with which every command's output opens."""

    def __init__(self, verdict: str, caveats: Iterable[str], setup: str) -> None:
        self.verdict = verdict
        """The short answer to the command's question; empty if the simulator gives none."""
        self.caveats: list[str] = list(caveats)
        """The limits of the verdict."""
        self.setup = setup
        """What was simulated; empty if the simulator does not say."""

    def _format_text(self, details: Iterable[str]) -> str:
        lines = [self.verdict, *(f"Caveat: {caveat}" for caveat in self.caveats), self.setup, *details]
        return "\n".join(line for line in lines if line)

    def _format_html(self, details: Iterable[str]) -> str:
        verdict = f"<p><strong>{html.escape(self.verdict)}</strong></p>" if self.verdict else ""
        caveats = "".join(f"<p><em>Caveat:</em> {html.escape(caveat)}</p>" for caveat in self.caveats)
        paragraphs = "".join(f"<p>{html.escape(text)}</p>" for text in [self.setup, *details] if text)
        return verdict + caveats + paragraphs


class Result(_Answer):
    """The result of a study. A notebook displays its verdict, caveats, findings and figures."""

    def __init__(
        self,
        folder: PathLike,
        findings: Iterable[str] = (),
        as_expected: bool = True,
        *,
        verdict: str = "",
        caveats: Iterable[str] = (),
        setup: str = "",
        design_names: Mapping[str, str] | None = None,
    ) -> None:
        super().__init__(verdict, caveats, setup)
        self._design_names = design_names or {}
        self.folder = Path(folder)
        """The result folder: figures, tables, and the configuration that repeats the study."""
        self.findings: list[str] = list(findings)
        """The study's full answer, one sentence per item."""
        self.as_expected = as_expected
        """False if a ledger's verdict differs from the scenario's expectation, or a plan misses its targets."""

    @property
    def figures(self) -> dict[str, Figure]:
        """All figures by name."""
        paths = sorted((self.folder / "figures").glob("*.svg"))
        return {path.stem: Figure(path, self._design_names) for path in paths}

    @property
    def tables(self) -> dict[str, pandas.DataFrame]:
        """All tables by name."""
        return {path.stem: _read_table(path, self._design_names) for path in sorted(self.folder.glob("*.csv"))}

    @property
    def metrics(self) -> pandas.DataFrame:
        """Every measurement of every run, one per row."""
        return _read_table(self.folder / "metrics.csv", self._design_names)

    @property
    def devices(self) -> pandas.DataFrame:
        """Each device's reputation, payment and utility, with one row per run, episode and device."""
        path = self.folder / "devices.csv"
        if not path.exists():
            raise FileNotFoundError(f"{path} was not written; set device-table to always, for up to a million rows")
        return _read_table(path, self._design_names)

    @property
    def blocks(self) -> pandas.DataFrame:
        """The decided blocks of the first replication of `run`, in the order of their decisions."""
        return self._read_ledger("blocks.csv")

    @property
    def entries(self) -> pandas.DataFrame:
        """The entries of `blocks`: updates, anchors, opinions and payments."""
        return self._read_ledger("entries.csv")

    def _read_ledger(self, name: str) -> pandas.DataFrame:
        path = self.folder / name
        if not path.exists():
            raise FileNotFoundError(f"{path} was not written; only run writes it, for a design with a chain")
        return _read_table(path, self._design_names)

    @property
    def summary(self) -> pandas.DataFrame:
        """Means over the replications with their 95 % confidence intervals."""
        return _read_table(self.folder / "summary.csv", self._design_names)

    def __repr__(self) -> str:
        return self._format_text([*self._list_other_findings(), str(self.folder)])

    def _repr_html_(self) -> str:
        text = self._format_html(self._list_other_findings())
        figures = "".join(f'<figure style="margin:0 0 1em">{figure.svg}</figure>' for figure in self.figures.values())
        return f"{text}{figures}<p><code>{html.escape(str(self.folder))}</code></p>"

    def _list_other_findings(self) -> list[str]:
        shown = "\n".join([self.verdict, self.setup, *self.caveats])
        return [finding for finding in self.findings if finding not in shown]


class _DryRun(Result):
    """The planned runs of a study. It has no folder, and none of the results that are read from one."""

    def __init__(self, rows: list[dict[str, Any]]) -> None:
        seconds = [row["core_seconds"] for row in rows]
        time = (
            "whose time depends on learning.program" if None in seconds else f"about {sum(seconds):.0f} s on one core"
        )
        _Answer.__init__(self, f"Dry run: {sum(row['runs'] for row in rows)} runs, {time}.", caveats=(), setup="")
        self.findings = [self.verdict]
        self.as_expected = True
        self._rows = rows

    @property
    def tables(self) -> dict[str, pandas.DataFrame]:
        """The runs and the estimated seconds of each point (`runs`)."""
        import pandas

        return {"runs": pandas.DataFrame(self._rows)}

    def __getattr__(self, name: str) -> Any:
        raise AttributeError(f"A dry run has no {name}; use tables['runs'], or run the study without dry_run.")

    def __repr__(self) -> str:
        return self.verdict

    def _repr_html_(self) -> str:
        return self._format_html(())


class Explanation(_Answer):
    """The answer of `why` for one scheme or variant. A notebook displays its verdict, caveats and savings."""

    def __init__(self, document: Mapping[str, Any]) -> None:
        super().__init__(**_read_answer(document))
        self.scheme: str = document["scheme"]
        """The scheme or variant."""
        self.episode: int = document["episode"]
        """The number of the explained episode, from 1."""
        self.delay: float = document["delay_s"]
        """The duration of the episode in seconds."""
        self.beside: list[Explanation] = [Explanation(other) for other in document.get("beside", [])]
        """The same episode of the further variants, and of the schemes in `beside`."""
        self._rows: dict[str, list[dict[str, Any]]] = document["tables"]

    @property
    def tables(self) -> dict[str, pandas.DataFrame]:
        """The steps of the critical path (`path`), and the time that each tried change saves (`savings`)."""
        import pandas

        return {name: pandas.DataFrame(rows) for name, rows in self._rows.items()}

    def __repr__(self) -> str:
        return self._format_text(self._describe_delays())

    def _repr_html_(self) -> str:
        return self._format_html(self._describe_delays())

    def _describe_delays(self) -> list[str]:
        lines = [f"{self.scheme}: episode {self.episode} took {self.delay:.3f} s"]
        for saving in self._rows.get("savings", []):
            seconds = saving["saved_s"]
            lines.append(f"  {abs(seconds):.3f} s {'more' if seconds < 0 else 'less'} {saving['condition']}")
        return lines + [line for other in self.beside for line in other._describe_delays()]


def run(scenario: PathLike | None = None, settings: Settings | None = None, **options: Any) -> Result:
    """Runs one scheme, episode by episode. The default scenario is a small built-in one. See `compare`."""
    return _run_study("run", scenario, settings, options)


def compare(scenario: PathLike | None = None, settings: Settings | None = None, **options: Any) -> Result:
    """Compares the schemes: accuracy by episode, and delay by number of devices.

    scenario: the scenario file. A question needs none: compare(sites=8, devices=160, attackers="20%").
    settings: overrides of scenario keys, such as {"network.devices-per-mec": 20} or {"gmuc": {"shards": 2}}.
    options: command-line options, such as quick=True, threads=2, output="folder", seed=7 or progress="off".
        Hyphens become underscores: attack="sign-flip", consensus=["pbft", "raft"], target_accuracy=0.85.
        A repeatable option takes a list, such as variant=["With D2D:", "Without: d2d.enabled=false"].
        data may be a pandas DataFrame, as in compare(data=frame, label="fault").
        With dry_run=True, the result has only a verdict and the table "runs".
    """
    return _run_study("compare", scenario, settings, options)


def sweep(
    scenario: PathLike | None = None,
    axes: Mapping[str, Iterable[Any]] | None = None,
    settings: Settings | None = None,
    **options: Any,
) -> Result:
    """Runs a scheme at every combination of values, such as {"gmuc.shards": [1, 2, 3]}; by default the scenario's."""
    if _arguments.is_list(options.get("metric")):
        # --metric takes one name, and the key behind it takes several.
        settings = {**(settings or {}), "sweep.metrics": options.pop("metric")}
    return _run_study("sweep", scenario, settings, options, _arguments.format_axes(axes or {}))


def stress(scenario: PathLike | None = None, settings: Settings | None = None, **options: Any) -> Result:
    """Finds the share of attackers that breaks each design, and how often consensus fails. See `compare`."""
    return _run_study("stress", scenario, settings, options)


def plan(scenario: PathLike | None = None, settings: Settings | None = None, **options: Any) -> Result:
    """Finds the cheapest configuration that meets the targets of the scenario.

    A question needs no scenario: plan(devices=300, sites=6, deadline="55s").
    """
    return _run_study("plan", scenario, settings, options)


def why(scenario: PathLike | None = None, settings: Settings | None = None, **options: Any) -> Explanation:
    """Explains the delay of an episode: what it waited for, and what would have made it shorter.

    options: command-line options, such as episode=3, beside=["flchain"] or play="episode.html".
    """
    options.pop("progress", None)  # The command shows no progress and rejects the option.
    document, failure = _run_command("why", scenario, settings or {}, options)
    if failure is not None:
        raise SimulatorError(failure)
    return Explanation(document)


def _run_study(
    command: str,
    scenario: PathLike | None,
    settings: Settings | None,
    options: Mapping[str, Any],
    extra_arguments: Sequence[str] = (),
) -> Result:
    options = {"progress": "live", **options}
    document, failure = _run_command(command, scenario, settings or {}, options, extra_arguments)
    if isinstance(document, list):
        return _DryRun(document)
    result = Result(
        document["folder"],
        document["findings"],
        document["as_expected"],
        design_names=document.get("design_names"),
        **_read_answer(document),
    )
    if failure is not None:
        raise SimulatorError(failure, result)
    return result


def _read_answer(document: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the verdict, the caveats and the setup. Older simulators do not write them."""
    return {
        "verdict": document.get("verdict") or "",
        "caveats": document.get("caveats") or [],
        "setup": document.get("setup") or "",
    }


def _run_command(
    command: str,
    scenario: PathLike | None,
    settings: Settings,
    options: Mapping[str, Any],
    extra_arguments: Sequence[str] = (),
) -> tuple[Any, str | None]:
    """Returns a command's JSON document and, if it failed after writing that, its error message."""
    data = options.get("data")
    if not _frames.is_frame(data):
        if not (data is None or isinstance(data, (str, os.PathLike))):
            raise SimulatorError(f"data: found a {type(data).__name__}; give a pandas DataFrame, a path or a name")
        return _execute(command, scenario, [*extra_arguments, *_arguments.format_options(settings, options)])

    file = _frames.FrameFile(data)
    document = None
    try:
        file.write()
        document, failure = _run_command(command, scenario, settings, file.rewrite_options(options), extra_arguments)
        return document, failure
    except (SimulatorError, _frames.UnknownColumnError) as error:
        raise SimulatorError(file.rewrite_message(str(error))) from None
    finally:
        file.remove_unless_named_in(document.get("folder") if isinstance(document, dict) else None)


def _execute(command: str, scenario: PathLike | None, arguments: Sequence[str]) -> tuple[Any, str | None]:
    launcher = _launcher.find_command()
    if launcher is None:
        raise SimulatorError(
            "The command twolayerchain is not installed. "
            f"Install it as the README of TwoLayerChainSim says, or {_LAUNCHER_HINT}"
        )
    scenario_argument = [] if scenario is None else [os.fspath(scenario)]
    words = [*launcher, command, *scenario_argument, "--format", "json", *arguments]

    try:
        exit_code, output, messages = _simulator.execute(words)
    except OSError as error:
        raise SimulatorError(
            f"The simulator '{words[0]}' does not start ({error.strerror}): {_LAUNCHER_HINT}"
        ) from None
    if exit_code in _EXIT_INTERRUPTED:
        raise KeyboardInterrupt

    def explain(lines: Iterable[str]) -> str:
        explanation = "\n".join(line.removeprefix("error: ") for line in lines)
        return explanation or f"{shlex.join(words)} ended with exit code {exit_code}"

    if not output.lstrip().startswith(("{", "[")):
        raise SimulatorError(explain(messages))
    errors = [line for line in messages if line.startswith("error: ")]
    return json.loads(output), explain(errors) if exit_code in _EXIT_FAILED else None


def _read_table(path: Path, design_names: Mapping[str, str]) -> pandas.DataFrame:
    import pandas

    # Int64 keeps episodes whole although rows that describe a whole run have no episode.
    types = {"episode": "Int64", "device_name": str, "site_name": str}
    if path.name in ("blocks.csv", "entries.csv"):
        types.update(dict.fromkeys(_LEDGER_TEXTS, str))
        types.update(dict.fromkeys(_LEDGER_INTEGERS, "Int64"))
    table = pandas.read_csv(path, keep_default_na=False, na_values=[""], dtype=types)
    for column in table.columns.intersection(["device_name", "site_name"]):
        # An apostrophe keeps a spreadsheet from running such a name as a formula.
        table[column] = table[column].str.replace(r"\A'(?='*\s*[=+@-])", "", regex=True)

    def name_design(scheme: str) -> str:
        # The search of stress marks its runs with this prefix.
        design = scheme if scheme in design_names else scheme.removeprefix("limit-")
        return design_names.get(design, design)

    if "scheme" in table.columns and "design" not in table.columns:
        table["design"] = table["scheme"].map(name_design, na_action="ignore")
    return table
