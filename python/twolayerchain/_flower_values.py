"""Converts the arrays and metrics of a Flower app to the simulator's vector and score. Does not import Flower."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Union

import numpy as np
from numpy.typing import NDArray

from ._state import is_running_statistic

Arrays = dict[str, NDArray[Any]]
Vector = NDArray[np.float32]
Metrics = Mapping[str, Any]

_EVALUATION_WORDS = {"test", "eval", "evaluation", "val", "valid", "validation", "centralized", "global", "server"}


class AppError(SystemExit):
    """An app that the simulator cannot run. Ends the program with the message and without a traceback."""


@dataclass(frozen=True)
class _Slot:
    """The position of one floating-point array in the vector."""

    start: int
    shape: tuple[int, ...]
    dtype: np.dtype[Any]


Skeleton = dict[str, Union[_Slot, NDArray[Any]]]
"""The names and types of a model's arrays, and the values of those that are not in the vector."""


class Layout:
    """Maps the floating-point arrays of a model to one vector.

    Other arrays, such as the batch counters of batch normalisation, stay in the skeleton. They reach the strategy
    unchanged and do not distort the norms and angles that the quality checks compute.
    """

    def __init__(self, initial: Arrays) -> None:
        self._names = list(initial)
        self._slots: dict[str, _Slot] = {}
        self.size = 0
        for name, values in initial.items():
            if values.dtype.kind == "f":
                self._slots[name] = _Slot(self.size, values.shape, values.dtype)
                self.size += values.size
        if self.size == 0:
            raise AppError(
                "the initial model has no floating-point array; the simulator needs a model of a fixed size, "
                "so trees and models that start empty are not supported"
            )
        statistics = _find_statistics(initial)
        slots = [slot for name, slot in self._slots.items() if name in statistics]
        self.statistics = [slice(slot.start, slot.start + math.prod(slot.shape)) for slot in slots]
        """The places of the running means and variances in the vector."""

    def split(self, arrays: Arrays, source: str) -> tuple[Vector, Skeleton]:
        """Splits arrays into vector and skeleton. Matches them to the initial model by name, or else by position."""
        if len(arrays) != len(self._names):
            raise AppError(
                f"{source} has {len(arrays)} arrays and the initial model has {len(self._names)}; "
                "clients and strategy must exchange the same arrays in every round"
            )
        initial_names = list(arrays) if set(arrays) == set(self._names) else self._names
        vector = np.empty(self.size, np.float32)
        skeleton: Skeleton = {}
        for (name, values), initial_name in zip(arrays.items(), initial_names):
            slot = self._slots.get(initial_name)
            if slot is None:
                skeleton[name] = values
                continue
            if values.shape != slot.shape:
                raise AppError(
                    f"array '{name}' of {source} has shape {values.shape} and that of the initial model {slot.shape}; "
                    "a model that changes its size is not supported"
                )
            vector[slot.start : slot.start + values.size] = values.ravel()
            skeleton[name] = _Slot(slot.start, slot.shape, values.dtype if values.dtype.kind == "f" else slot.dtype)
        return vector, skeleton


def _find_statistics(arrays: Arrays) -> set[str]:
    """Finds the means and variances of normalisation layers by name, or by their position in a list of arrays."""
    found = {name for name in arrays if is_running_statistic(name)}
    names, values = list(arrays), list(arrays.values())
    for end in range(4, len(names)):
        # PyTorch's batch normalisation has four vectors of one length (weight, bias, mean, variance) and a counter.
        is_counter = names[end].isdigit() and values[end].dtype.kind == "i" and values[end].size == 1
        if is_counter and all(vector.shape == (values[end - 1].size,) for vector in values[end - 4 : end]):
            found.update(names[end - 2 : end])
    return found


def join(vector: NDArray[Any], skeleton: Skeleton) -> Arrays:
    """Rebuilds the arrays that `Layout.split` took apart, with the values of another vector."""
    arrays: Arrays = {}
    for name, part in skeleton.items():
        if isinstance(part, _Slot):
            values = vector[part.start : part.start + math.prod(part.shape)]
            arrays[name] = values.reshape(part.shape).astype(part.dtype)
        else:
            arrays[name] = part
    return arrays


def find_accuracy(metrics: Metrics) -> float | None:
    """Returns the accuracy among the metrics of an evaluation, or None if there is none."""
    return _find_metric(metrics, "accuracy", "acc")


def find_loss(metrics: Metrics) -> float | None:
    """Returns the loss among the metrics of an evaluation, or None if there is none."""
    return _find_metric(metrics, "loss", "loss")


def find_other_scores(metrics: Metrics) -> dict[str, float]:
    """Returns the numbers of an evaluation besides accuracy, loss and size, under names that result files allow."""
    shown = {_find_key(metrics, "accuracy", "acc"), _find_key(metrics, "loss", "loss"), "num-examples", "num_examples"}
    return {
        re.sub("[^a-z0-9]+", "_", key.lower())[:40]: float(value)
        for key, value in metrics.items()
        if key and key not in shown and isinstance(value, (int, float, np.number))
    }


def _find_metric(metrics: Metrics, name: str, short_name: str) -> float | None:
    key = _find_key(metrics, name, short_name)
    return None if key is None else float(metrics[key])


def _find_key(metrics: Metrics, name: str, short_name: str) -> str | None:
    """Prefers `accuracy` to `test_accuracy`, that to `top5_accuracy`, and that to `train_accuracy`."""
    ranks: dict[str, int] = {}
    for key, value in metrics.items():
        words = {word.lower() for word in re.findall(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+", key)}
        qualifiers = words - {name, short_name}
        if qualifiers == words or not isinstance(value, (int, float, np.number)):
            continue
        if not qualifiers:
            ranks[key] = 0
        elif qualifiers <= _EVALUATION_WORDS:
            ranks[key] = 1
        else:
            ranks[key] = 3 if qualifiers & {"train", "training"} else 2
    best = [key for key, rank in ranks.items() if rank == min(ranks.values())]
    if len(best) > 1:
        raise AppError(f"the evaluation reports {' and '.join(best)}; name the one that the results show '{name}'")
    return best[0] if best else None


def weighted_mean(results: list[tuple[float, Metrics]]) -> dict[str, float]:
    """Averages the numeric metrics that all clients report, weighted by their numbers of examples."""
    total = sum(weight for weight, _ in results)
    if total <= 0:
        return {}
    return {
        key: sum(weight * metrics[key] for weight, metrics in results) / total
        for key in results[0][1]
        if all(isinstance(metrics.get(key), (int, float)) for _, metrics in results)
    }
