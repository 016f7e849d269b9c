"""Answers the simulator's requests for the user's reputation, selection, allocation and reward."""

from __future__ import annotations

import json
from collections.abc import Mapping, Set
from contextlib import suppress
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from . import _calls, _pipe
from ._labels import read_labelled
from ._task import task

# The flag of each rule in the answer to the `H` frame.
_FLAGS = {"reputation": 4096, "select": 8192, "reward": 16384, "allocate": 32768}


class Devices:
    """What the MEC nodes know about some devices. Each array has one entry per device, by ascending id."""

    def __init__(self, pipe: _pipe.Pipe, request: dict[str, Any], state: dict[Any, Any]) -> None:
        def read(name: str, kind: type) -> NDArray[Any]:
            return np.array([device.get(name) for device in request["devices"]], kind)

        self._pipe = pipe
        self._parameters: int = request["parameters"]
        self.episode: int = request["episode"]
        """The episode that the rule decides about, from 1."""
        self.duration: float = np.nan if request.get("duration") is None else request["duration"]
        """The seconds from the start of the observed episode to this call; NaN in the first `select`."""
        self.state = state
        """A dictionary that all rules of a learning task share. Each run starts with an empty one."""
        self.has_updates = self._parameters > 0
        """False in a run without training, which has no `model`, `updates` or `score`."""
        self.ids = read("id", int)
        """The identities. A device that returns under a new identity has a new id."""
        self.cell = read("cell", int)
        self.samples = read("samples", int)
        self.speed = read("speed", float)
        """The frequency of the processor in Hz."""
        self.reputation = read("reputation", float)
        self.passed = read("passed", bool)
        self.rejected = read("rejected", bool)
        self.used = read("used", bool)
        """Whether the update is in the global model."""
        self.peer_score = read("peer_score", float)
        """The median score from the peers; NaN without one."""
        self.delay = read("delay", float)
        """The seconds until the update arrived; NaN if none did."""
        self.offer = read("offer", float)
        """The tokens that the built-in incentive offered for the update."""
        self.times_passed = read("times_passed", int)
        self.times_rejected = read("times_rejected", int)
        self.total_pay = read("total_pay", float)
        self.training_cycles = read("training_cycles", float)
        self.consensus_cycles = read("consensus_cycles", float)
        """The expected cycles of checking updates, voting and mining."""
        self.frequency = read("frequency", float)
        """The frequency in Hz at which the device trains without `allocate`."""
        self.upload_time = read("upload_time", float)
        """The seconds from the end of training until the update arrived; NaN if none did."""
        self.compute_energy = read("compute_energy", float)
        """The joules of training and of checking updates; NaN if the device did neither."""

    def __len__(self) -> int:
        return len(self.ids)

    @cached_property
    def last_loss(self) -> NDArray[Any]:
        """The loss that came with each device's last update: that of the model it had received, on its own samples.

        NaN before its first update, and in a run without training.
        """
        return np.frombuffer(self._ask(b"L"), "<f8") if self.has_updates else np.full(len(self), np.nan)

    @property
    def model(self) -> NDArray[Any]:
        """The global model from which the updates start, as a vector. `select` gets the model that is trained next."""
        return self._vectors[0, :]

    @property
    def updates(self) -> NDArray[Any]:
        """Each device's change of the model, one per row; zeros if none arrived."""
        return self._vectors[1:]

    def score(self, model: Any, on: Any = None) -> tuple[Any, Any]:
        """Returns the accuracy and the mean loss of any model, as `task.score` does."""
        self._require_training()
        return task.score(model, on)

    @cached_property
    def _vectors(self) -> NDArray[Any]:
        return np.frombuffer(self._ask(b"U"), np.float32).reshape(-1, self._parameters)

    def _ask(self, *parts: bytes) -> bytearray:
        self._require_training()
        return _calls.ask(self._pipe, *parts)

    def _require_training(self) -> None:
        if not self.has_updates:
            raise RuntimeError("this run does not train: test devices.has_updates, or set learning.mode=real")


class Rules:
    """Applies the user's rules. A rule that is a class gets one instance for each task of a run."""

    def __init__(self, **rules: Any) -> None:
        self._rules = {name: rule for name, rule in rules.items() if rule is not None}
        for name, rule in self._rules.items():
            if not callable(rule):
                raise SystemExit(f"serve: {name} is {rule!r:.80}; pass a function that takes the devices")
        self.flags = sum(_FLAGS[name] for name in self._rules)
        self._run = -1
        self._tasks: dict[int, tuple[dict[str, Any], dict[Any, Any]]] = {}

    def answer(self, pipe: _pipe.Pipe, body: bytearray) -> None:
        """Answers an `R` frame."""
        request = json.loads(body)
        title = f"{request['rule']}, task {request['task']}, episode {request['episode']}"
        _calls.answer(pipe, "R", title, lambda: (b"N", self._apply(pipe, request).astype("<f8").tobytes()))

    def _apply(self, pipe: _pipe.Pipe, request: dict[str, Any]) -> NDArray[Any]:
        _pipe.seed(request["seed"], on_cpu=True)
        if request["run"] != self._run:
            self._run, self._tasks = request["run"], {}
        if request["task"] not in self._tasks:
            instances = {name: rule() if isinstance(rule, type) else rule for name, rule in self._rules.items()}
            self._tasks[request["task"]] = (instances, {})
        rules, state = self._tasks[request["task"]]
        name = request["rule"]
        result = rules[name](Devices(pipe, request, state))
        given = request["devices"]  # The rule may have changed its arrays.
        if name == "allocate":
            return _encode_frequencies(result, given)
        return _encode_choice(result, given) if name == "select" else _to_numbers(result, given, name)


def _to_vector(result: Any, expected: str) -> NDArray[Any]:
    with suppress(ValueError):  # Rows of different lengths.
        vector = np.asarray(result)
        if vector.ndim == 1 and vector.dtype.kind in "biuf":
            return vector
    raise TypeError(f"it returned {_calls.describe(result)}; return a list or array of {expected}")


def _to_numbers(result: Any, devices: list[dict[str, Any]], rule: str) -> NDArray[Any]:
    ids = [device["id"] for device in devices]
    labelled = read_labelled(result, ids)
    if labelled is not None:
        defaults = [device["reputation"] if rule == "reputation" else 0 for device in devices]
        result = labelled.arrange(ids, defaults, attributes=next(iter(devices), ()))
    return _to_vector(result, "numbers, one for each device")


def _to_ids(result: Any, devices: list[dict[str, Any]]) -> NDArray[Any]:
    ids = np.array([device["id"] for device in devices], int)
    labelled = read_labelled(result, ids.tolist())
    if labelled is not None:
        if np.asarray(labelled.values).dtype.kind == "b":
            result = labelled.arrange(ids.tolist(), [False] * ids.size, attributes=next(iter(devices), ()))
        elif isinstance(result, Mapping) and result:
            raise TypeError(f"it returned {result!r:.80}; return its keys, or a dictionary of booleans")
        else:
            result = labelled.values  # A column of ids.
    vector = _to_vector(sorted(result) if isinstance(result, Set) else result, "ids, or a boolean for each device")
    if vector.dtype.kind == "b" and vector.size != ids.size:
        raise ValueError(f"it returned {vector.size} booleans for {ids.size} devices")
    chosen: NDArray[Any] = ids[vector] if vector.dtype.kind == "b" else vector
    return chosen


def _split_pair(result: Any) -> tuple[Any, Any]:
    """Returns the two parts of a pair, or else the result and None."""
    is_pair = isinstance(result, tuple) and len(result) == 2 and not all(map(np.isscalar, result))
    return (result[0], result[1]) if is_pair else (result, None)


def _to_frequencies(result: Any, devices: list[dict[str, Any]]) -> NDArray[Any]:
    """Returns a row for each device: whether it gets a frequency, and which. NaN must remain an error."""
    ids = [device["id"] for device in devices]
    is_set = [True] * len(ids)
    labelled = read_labelled(result, ids)
    if labelled is not None:
        values = labelled.arrange(ids, [None] * len(ids), attributes=devices[0])
        is_set = [value is not None for value in values]
        result = [0 if value is None else value for value in values]
    vector = _to_vector(result, "frequencies in Hz, one for each device, or a tuple of two such arrays")
    if vector.size != len(ids):
        raise ValueError(f"it returned {vector.size} frequencies for {len(ids)} devices; return one for each")
    return np.column_stack([is_set, vector])


def _encode_frequencies(result: Any, devices: list[dict[str, Any]]) -> NDArray[Any]:
    training, consensus = _split_pair(result)
    parts = training, {} if consensus is None else consensus
    return np.hstack([_to_frequencies(part, devices) for part in parts]).ravel()


def _encode_choice(result: Any, devices: list[dict[str, Any]]) -> NDArray[Any]:
    """Encodes the ids of the trainers and, after infinity as a separator, those of any voters."""
    trainers, voters = _split_pair(result)
    chosen = _to_ids(trainers, devices)
    return chosen if voters is None else np.concatenate([chosen, [np.inf], _to_ids(voters, devices)])
