"""Runs a Flower app on the simulator: `learning.program: [python, -m, twolayerchain.flower, FOLDER]`.

FOLDER holds the app's pyproject.toml. The ServerApp runs until it starts its strategy. From there the simulator plays
the rounds: the ClientApp trains and evaluates, and the strategy aggregates the updates that the chain recorded.
"""

from __future__ import annotations

import argparse
import functools
import importlib
import logging
import sys
from pathlib import Path
from typing import Any, NoReturn

from . import _pipe
from ._flower_session import Federation, Session, clear_task_data, count_devices
from ._flower_values import AppError

try:
    from flwr.app import Context, RecordDict
    from flwr.common.config import flatten_dict
    from flwr.server.compat import app as legacy_app
    from flwr.serverapp.strategy import Strategy

    from ._flower_nodes import RUN_ID, Nodes
    from ._flower_strategies import LegacyFederation, MessageFederation
except ImportError as error:
    raise SystemExit(f"twolayerchain.flower needs Flower 1.28 or later: {error}") from error


def main(folder: str, operations: float = 0) -> None:
    """Serves the app in a folder. `operations` is the cost of training on one sample; 0 means 6 per parameter."""
    pipe = _pipe.Pipe()
    logging.getLogger("flwr").setLevel(logging.ERROR)
    project = Path(folder) / "pyproject.toml"
    components, run_config = _read_project(project)
    sys.path.insert(0, str(project.parent.absolute()))
    clear_task_data()
    nodes = Nodes(_load_component(project, components, "clientapp"), count_devices(), run_config)
    server_app = _load_component(project, components, "serverapp")

    # The session runs inside the ServerApp's own call, so its lifespan and open files last for the whole run.
    def play(federation: Federation) -> NoReturn:
        Session(pipe, federation, operations).run()
        raise SystemExit(0)

    def start(
        strategy: Strategy,
        grid: Any,
        initial_arrays: Any,
        num_rounds: int = 3,
        timeout: float = 3600,
        train_config: Any = None,
        evaluate_config: Any = None,
        evaluate_fn: Any = None,
    ) -> NoReturn:
        play(MessageFederation(nodes, strategy, initial_arrays, num_rounds, train_config, evaluate_config, evaluate_fn))

    Strategy.start = start
    legacy_app.run_fl = lambda server, config: play(LegacyFederation(nodes, server, config.num_rounds))
    server_app(nodes, Context(RUN_ID, 0, {}, RecordDict(), dict(run_config)))
    raise AppError("the ServerApp ended without training; it must call Strategy.start or have a server_fn")


def _read_project(path: Path) -> tuple[dict[str, str], dict[str, Any]]:
    """Returns the components and the flattened run config."""
    toml = importlib.import_module("tomllib" if sys.version_info >= (3, 11) else "tomli")
    try:
        project = toml.loads(path.read_text(encoding="utf-8-sig"))
        app = project.get("tool", {}).get("flwr", {}).get("app", {})
        return app.get("components", {}), flatten_dict(app.get("config", {}))
    except OSError as error:
        raise AppError(f"cannot read {path}: {error.strerror}; name the folder of a Flower app") from None
    except ValueError as error:
        raise AppError(f"{path}: {error}") from None


def _load_component(project: Path, components: dict[str, str], name: str) -> Any:
    module_name, _, attributes = str(components.get(name, "")).partition(":")
    if not module_name or not attributes:
        raise AppError(f'{project}: [tool.flwr.app.components] needs {name} = "module:attribute"')
    try:
        module = importlib.import_module(module_name)
    except ModuleNotFoundError as error:
        raise AppError(f"{project}: cannot import {name} '{module_name}' with {sys.executable}: {error}") from None
    try:
        return functools.reduce(getattr, attributes.split("."), module)
    except AttributeError:
        raise AppError(f"{project}: {name}: module '{module_name}' has no '{attributes}'") from None


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m twolayerchain.flower", description="Runs a Flower app.")
    parser.add_argument("folder", help="the folder with the app's pyproject.toml")
    parser.add_argument("--operations", type=float, default=0, help="operations of training on one sample in a round")
    arguments = parser.parse_args()
    main(arguments.folder, arguments.operations)
