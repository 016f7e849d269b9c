"""Answers the simulator's requests to aggregate updates with the user's rule."""

from __future__ import annotations

import struct
import zlib
from collections.abc import Sequence
from typing import Any, Callable

import numpy as np
from numpy.typing import NDArray

from . import _pipe, _startup
from ._rules import Rules
from ._task import task

FLAG = 1
"""The flag in the answer to the `H` frame that announces a rule."""

Aggregate = Callable[[NDArray[Any], NDArray[Any], NDArray[Any]], Any]


class Aggregator:
    """Applies the user's rule. A rule that is a class gets one instance for each task of a run."""

    def __init__(self, rule: Any, statistics: Sequence[slice] = ()) -> None:
        self._rule = rule
        self._statistics = statistics
        self._run = -1
        self._rule_of_task: dict[int, Aggregate] = {}

    def aggregate(self, parameters: NDArray[Any], body: bytearray) -> NDArray[Any]:
        """Returns the model that follows `parameters`, given the body of an aggregation request."""
        # The seed leaves out the number of the run, which depends on the order in which threads start.
        _pipe.seed(zlib.crc32(memoryview(body)[4:]), on_cpu=True)
        run, task_number, task.episode, count = struct.unpack_from("<4i", body)
        senders = np.frombuffer(body, np.int32, 2 * count, offset=16).reshape(count, 2)  # Device and samples.
        updates = np.frombuffer(body, np.float32, offset=16 + senders.nbytes).reshape(count, -1)
        task.devices = senders[:, 0]
        task.trainable = np.ones(parameters.size, bool)
        for place in self._statistics:
            task.trainable[place] = False
        if run != self._run:
            self._run = run
            self._rule_of_task = {}
        if task_number not in self._rule_of_task:
            self._rule_of_task[task_number] = self._rule() if isinstance(self._rule, type) else self._rule
        # The rule gets a copy: it may change its argument, and later requests may start from the same model.
        result = self._rule_of_task[task_number](parameters.copy(), updates, senders[:, 1])
        if result is None:
            raise TypeError("aggregate returned None; return the next global model")
        model = np.asarray(result, np.float32).ravel()
        if model.size != parameters.size:
            raise ValueError(f"aggregate returned {model.size} parameters; the model has {parameters.size}")
        return np.ascontiguousarray(model)


def serve_rules(pipe: _pipe.Pipe, aggregate: Any, rules: Rules) -> None:
    """Answers for a program that has only rules, which it says by reporting a model of 0 parameters."""
    aggregator = Aggregator(aggregate)
    flags = (0 if aggregate is None else FLAG) | rules.flags | _startup.FLAG
    parameters = np.empty(0, np.float32)
    while True:
        kind, body = pipe.request()
        if kind == "H":
            pipe.answer("H", struct.pack("<iidiii", _pipe.VERSION, 0, 0, flags, 0, 0))
        elif kind == "P":
            _startup.answer(pipe)
        elif kind == "M":
            parameters = np.frombuffer(body, np.float32)
        elif kind == "R":
            rules.answer(pipe, body)
        elif kind == "A":
            pipe.answer("A", aggregator.aggregate(parameters, body))
