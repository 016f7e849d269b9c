"""Runs the simulator and reads its results: tables as pandas DataFrames, figures that show themselves in a notebook."""

from __future__ import annotations

import html
import json
import os
import shlex
import shutil
import subprocess
import sys
import threading
from pathlib import Path
from typing import TYPE_CHECKING, Any, Dict, Iterable, List, Mapping, Optional, Sequence, Union

if TYPE_CHECKING:
    import pandas

PathLike = Union[str, "os.PathLike[str]"]
Settings = Mapping[str, Any]

_FAILED, _BAD_INPUT, _INTERRUPTED = 1, 2, (130, 143)


class SimulatorError(RuntimeError):
    """The simulator refused its input or a run failed; the message is its own."""

    def __init__(self, message: str, result: "Optional[Result]" = None) -> None:
        super().__init__(message)
        self.result = result
        """What the finished runs gave; None when nothing ran."""


class Figure:
    """A figure of a result; the last expression of a notebook cell shows it."""

    def __init__(self, path: Path) -> None:
        self.path, self.name = path, path.stem

    @property
    def svg(self) -> str:
        """The figure as the text of an SVG file."""
        return self.path.read_text(encoding="utf-8")

    @property
    def data(self) -> "pandas.DataFrame":
        """The numbers behind the figure."""
        return _read(self.path.with_suffix(".csv"))

    def _repr_svg_(self) -> str:
        return self.svg

    def __repr__(self) -> str:
        return f"Figure({str(self.path)!r})"


class Result:
    """What a study found. In a notebook it shows its findings and figures."""

    def __init__(self, folder: PathLike, findings: Iterable[str] = (), as_expected: bool = True) -> None:
        self.folder = Path(folder)
        """The result folder: figures, tables, and the configuration with which everything can be run again."""
        self.findings: List[str] = list(findings)
        """The answer, a sentence each."""
        self.as_expected = as_expected
        """False when a ledger has another verdict than the scenario expects, or when nothing meets the targets of a plan."""

    @property
    def figures(self) -> Dict[str, Figure]:
        """All figures by name."""
        return {path.stem: Figure(path) for path in sorted((self.folder / "figures").glob("*.svg"))}

    @property
    def tables(self) -> "Dict[str, pandas.DataFrame]":
        """All tables by name; `metrics` has every number of every run."""
        return {path.stem: _read(path) for path in sorted(self.folder.glob("*.csv"))}

    @property
    def metrics(self) -> "pandas.DataFrame":
        """Every number of every run, a row each."""
        return _read(self.folder / "metrics.csv")

    @property
    def summary(self) -> "pandas.DataFrame":
        """Means over the replications with their 95 % intervals."""
        return _read(self.folder / "summary.csv")

    def __repr__(self) -> str:
        return "\n".join([*self.findings, str(self.folder)])

    def _repr_html_(self) -> str:
        findings = "".join(f"<p>{html.escape(finding)}</p>" for finding in self.findings)
        figures = "".join(f'<figure style="margin:0 0 1em">{figure.svg}</figure>' for figure in self.figures.values())
        return f"{findings}{figures}<p><code>{html.escape(str(self.folder))}</code></p>"


def run(scenario: Optional[PathLike] = None, settings: Optional[Settings] = None, **options: Any) -> Result:
    """Runs one scheme, episode by episode; without a scenario a small built-in one. For `options` see `compare`."""
    return _call("run", scenario, settings, [], options)


def compare(scenario: PathLike, settings: Optional[Settings] = None, **options: Any) -> Result:
    """Compares the schemes: accuracy by episode, delay by devices.

    scenario: the scenario file.
    settings: keys of the scenario with other values, such as {"network.devices-per-mec": 20}.
    options: those of the command: quick=True, threads=2, output="folder", seed=7, force=True, ...; progress="off" shows none.
    """
    return _call("compare", scenario, settings, [], options)


def sweep(
    scenario: PathLike, axes: Optional[Mapping[str, Sequence[Any]]] = None, settings: Optional[Settings] = None, **options: Any
) -> Result:
    """Runs a scheme at all combinations of values, such as {"gmuc.shards": [1, 2, 3]}; without axes those of the scenario."""
    varied = [word for key, values in (axes or {}).items() for word in ("--axis", f"{key}={','.join(map(_text, values))}")]
    return _call("sweep", scenario, settings, varied, options)


def plan(scenario: PathLike, settings: Optional[Settings] = None, **options: Any) -> Result:
    """Finds the cheapest configuration that meets the targets of the scenario."""
    return _call("plan", scenario, settings, [], options)


def _command() -> List[str]:
    """The simulator: what TWOLAYERCHAIN says, or the installed command."""
    if "TWOLAYERCHAIN" in os.environ:
        return shlex.split(os.environ["TWOLAYERCHAIN"])
    found = shutil.which("twolayerchain") or shutil.which("twolayerchain", path=Path.home() / ".dotnet" / "tools")
    if found is None:
        raise SimulatorError(
            "The command twolayerchain is not installed. The README of TwoLayerChainSim says how; or set the environment variable "
            "TWOLAYERCHAIN to 'dotnet run -c Release --project PATH/src/TwoLayerChainSim.Cli --'."
        )
    return [found]


def _call(verb: str, scenario: Optional[PathLike], settings: Optional[Settings], more: List[str], options: Dict[str, Any]) -> Result:
    words = [*_command(), verb, *([] if scenario is None else [os.fspath(scenario)]), "--format", "json", *more]
    for key, value in (settings or {}).items():
        words += ["--set", f"{key}={_text(value)}"]
    for name, value in {"progress": "live", **options}.items():
        if value is not None and value is not False:
            words += [f"--{name.replace('_', '-')}", *([] if value is True else [os.fspath(value) if isinstance(value, os.PathLike) else _text(value)])]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, encoding="utf-8") as process:
        messages: List[str] = []
        listener = threading.Thread(target=_listen, args=(process.stderr, messages))
        listener.start()
        try:
            output = process.stdout.read()  # type: ignore[union-attr]
        except KeyboardInterrupt:
            process.wait()  # Ctrl-C has reached it too: it keeps the finished runs.
            raise
        listener.join()
    if process.returncode in _INTERRUPTED:
        raise KeyboardInterrupt
    found = json.loads(output) if output.lstrip().startswith("{") else None
    result = found and Result(found["folder"], found["findings"], found["as_expected"])
    if result is None or process.returncode == _FAILED:
        errors = [line.removeprefix("error: ") for line in messages if not result or line.startswith("error: ")]
        raise SimulatorError("\n".join(errors) or f"{shlex.join(words)} ended with exit code {process.returncode}", result)
    return result


def _listen(stream: Any, messages: List[str]) -> None:
    """Shows progress, which ends with a carriage return, and warnings; keeps all messages."""
    stream.reconfigure(newline="")  # Or each carriage return would arrive as the end of a message.
    for line in stream:
        if line.endswith("\r"):
            print(f"\r{line[:-1]}", end="", file=sys.stderr, flush=True)
        elif line.strip():
            messages.append(line.strip())
            if "warning: " in line or line.startswith("note: starts "):
                print(f"\r{line.strip()}", file=sys.stderr, flush=True)


def _text(value: Any) -> str:
    """A value as a scenario has it."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(map(_text, value))}]"
    return str(value)


def _read(path: Path) -> "pandas.DataFrame":
    import pandas

    # An episode is a whole number also in a column in which numbers of whole runs have none.
    return pandas.read_csv(path, keep_default_na=False, na_values=[""], dtype={"episode": "Int64"})
