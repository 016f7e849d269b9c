"""Runs an app with Flower's own round loop and without the simulator: `python reference.py FOLDER MODULE NODES`.

Prints the accuracy and the loss of each round.
"""

from __future__ import annotations

import importlib
import pickle
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import tomli
from flwr.app import Context, Message, RecordDict
from flwr.common.config import flatten_dict
from flwr.common.typing import Run
from flwr.server.compat import app as legacy_app


class LocalGrid:
    """Calls the ClientApp directly. Like Flower's simulation engine, it keeps one context for each node."""

    run = Run.create_empty(1)

    def __init__(self, client: Any, nodes: int, config: dict[str, Any]) -> None:
        self.client = client
        self.contexts = {
            100 + part: Context(1, 100 + part, {"partition-id": part, "num-partitions": nodes}, RecordDict(), config)
            for part in range(nodes)
        }

    def get_node_ids(self) -> list[int]:
        return list(self.contexts)

    def send_and_receive(self, messages: Iterable[Message], timeout: float | None = None) -> list[Message]:
        copies = [pickle.loads(pickle.dumps(message)) for message in messages]
        return [self.client(message, self.contexts[message.metadata.dst_node_id]) for message in copies]


def main(folder: str, module: str, nodes: str) -> None:
    sys.path.insert(0, folder)
    app = importlib.import_module(module)
    config = flatten_dict(tomli.loads(Path(folder, "pyproject.toml").read_text())["tool"]["flwr"]["app"]["config"])
    context = Context(1, 0, {}, RecordDict(), config)
    histories = []
    run_rounds = legacy_app.run_fl
    legacy_app.run_fl = lambda **arguments: histories.append(run_rounds(**arguments))
    app.server(LocalGrid(app.client, int(nodes), config), context)

    if histories:
        history = histories[0]
        accuracies = (history.metrics_centralized or history.metrics_distributed)["accuracy"]
        losses = history.losses_centralized or history.losses_distributed
        curves = [[value for number, value in curve if number > 0] for curve in (accuracies, losses)]
    else:
        curves = [context.state["result"][key] for key in ("accuracy", "loss")]
    for accuracy, loss in zip(*curves):
        print(accuracy, loss)


if __name__ == "__main__":
    main(*sys.argv[1:])
