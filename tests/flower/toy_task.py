"""A regression whose clients have data of unequal size, and whose result depends on each client's state."""

from __future__ import annotations

import numpy as np
from flwr.app import ArrayRecord, Context

ROWS = 400


def create_model(counter_type: type = np.int64) -> list[np.ndarray]:
    """Returns weights, a bias, and an integer counter like that of batch normalisation."""
    return [np.full(3, 0.1), np.zeros(1, np.float32), np.zeros(1, counter_type)]


def load_data(context: Context | None = None) -> tuple[np.ndarray, np.ndarray]:
    """Returns the partition of a client, or all rows. Later partitions are larger and have a larger offset."""
    features = np.random.default_rng(1).normal(size=(ROWS, 3))
    targets = features @ [1.0, -2.0, 0.5] + np.linspace(0, 2, ROWS)
    if context is None:
        return features, targets
    part, parts = context.node_config["partition-id"], context.node_config["num-partitions"]
    rows = slice(ROWS * part**2 // parts**2, ROWS * (part + 1) ** 2 // parts**2)
    return features[rows], targets[rows]


def score(model: list[np.ndarray], context: Context | None = None) -> tuple[float, float, int]:
    """Returns an accuracy that falls with the loss, the loss, and the number of rows."""
    features, targets = load_data(context)
    loss = float(np.mean((features @ model[0] + model[1] - targets) ** 2) + model[2][0] / 100)
    return 1 / (1 + loss), loss, len(targets)


def fit(model: list[np.ndarray], context: Context, rate: float) -> list[np.ndarray]:
    """Takes one step with momentum. The velocity stays in `context.state`."""
    features, targets = load_data(context)
    error = features @ model[0] + model[1] - targets
    velocity = np.append(features.T @ error / len(error), error.mean())
    if "velocity" in context.state:
        velocity += context.run_config["train.momentum"] * context.state["velocity"].to_numpy_ndarrays()[0]
    context.state["velocity"] = ArrayRecord([velocity])
    counter = model[2] + context.node_config["partition-id"]
    return [model[0] - rate * velocity[:3], model[1] - rate * velocity[3:], counter]
