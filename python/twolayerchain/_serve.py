"""Trains and scores for the simulator."""

from __future__ import annotations

import struct
from typing import Any, Callable, Dict, Optional, Tuple

import numpy as np

from . import _pipe
from ._models import Model, model_of

VERSION = 1
_AGGREGATES, _HAS_DATA = 1, 2

Train = Callable[[Any, Any, Any], Optional[int]]
Score = Callable[[Any, Any, Any], Tuple[float, float]]
Data = Tuple[Any, Any, Any, Any]
Aggregate = Callable[[np.ndarray, np.ndarray, np.ndarray], np.ndarray]


def serve(
    net: Any, train: Train, score: Score, *, data: Optional[Data] = None, aggregate: Any = None, operations: float = 0
) -> None:
    """Lets the simulator train and score a model. Returns never: the program ends with the simulator.

    net: a PyTorch module, or numpy arrays of floats (one, a list or a dictionary of them).
    train(net, samples, labels): changes `net` by what one device learns in one episode. It remembers nothing: the model is set and
        all random numbers are seeded before each call. `twolayerchain.task` has the episode and the device. It may return how many of the samples it used.
    score(net, samples, labels): the accuracy, from 0 to 1, and the mean loss.
    data: (training samples, training labels, test samples, test labels) of your own, with `learning.data: program`. The simulator
        gets the labels only (whole numbers from 0 to 255): it shares out the samples by them, and attackers change them.
    aggregate(model, updates, samples): the next global model, as a vector, from the old one, a row for each update that the chain
        recorded, and the number of samples behind each. A class of which `aggregate()` makes such a function may remember: each
        run has an object of its own.
    operations: arithmetic operations of training on one sample in an episode, from which the time of training follows; by
        default 6 for each parameter, which is right for dense layers and one pass over the samples.
    """
    _Server(_pipe.Pipe(), model_of(net), train, score, data, aggregate, operations).run()


class Task:
    """What is being trained, for steps that become smaller with the episodes."""

    episode: int = 0
    """Number of the episode, from 1."""
    device: int = 0
    """Number of the device; below 0 for a MEC node that trains, too."""
    samples: Any = None
    """What `train` or `score` got."""
    labels: Any = None
    """And its labels."""
    is_test: bool = False
    """Whether `score` is asked about the test set."""


task = Task()


class _Server:
    def __init__(
        self, pipe: _pipe.Pipe, model: Model, train: Train, score: Score, data: Optional[Data], aggregate: Any, operations: float
    ) -> None:
        self._pipe, self._model, self._train, self._score = pipe, model, train, score
        self._aggregate, self._operations = aggregate, operations
        self._own = None if data is None else _own(data)
        self._held = self._first = np.concatenate(model.parts()).astype(np.float32)
        self._update = np.empty_like(self._first)
        self._images: Tuple[np.ndarray, ...] = ()
        self._run, self._rules = -1, {}  # type: int, Dict[int, Aggregate]

    def run(self) -> None:
        answers = {"H": self._hello, "D": self._data, "M": self._hold, "T": self._teach, "S": self._measure, "A": self._combine}
        while True:
            kind, body = self._pipe.request()
            answers[kind](body)

    def _hello(self, body: bytearray) -> None:
        flags = (_AGGREGATES if self._aggregate is not None else 0) | (_HAS_DATA if self._own else 0)
        labels = [] if self._own is None else [self._own[1], self._own[3]]
        head = struct.pack("<iidiii", VERSION, self._first.size, self._operations, flags, *([len(one) for one in labels] or [0, 0]))
        self._pipe.answer("H", head, self._first, *labels)

    def _data(self, body: bytearray) -> None:
        train, test, width, _ = struct.unpack_from("<4i", body)
        parts, at = [], 16
        for count in (train, test):
            parts.append(np.frombuffer(body, np.uint8, count * width, at).reshape(count, width))
            parts.append(np.frombuffer(body, np.uint8, count, at + count * width))
            at += count * (width + 1)
        self._images = tuple(parts)

    def _hold(self, body: bytearray) -> None:
        self._held = np.frombuffer(body, np.float32)

    def _teach(self, body: bytearray) -> None:
        seed, task.episode, task.device, count = struct.unpack_from("<Q3i", body)
        indices = np.frombuffer(body, np.int32, count, 20).astype(np.int64)
        labels = self._model.labels(np.frombuffer(body, np.uint8, count, 20 + 4 * count))
        self._model.write(self._held)
        _pipe.seed(seed, self._model.on_cpu)
        task.samples, task.labels, task.is_test = self._samples(indices, test=False), labels, False
        used = self._train(self._model.net, task.samples, task.labels)
        at = 0
        for part in self._model.parts():
            np.subtract(part, self._held[at : at + part.size], out=self._update[at : at + part.size], dtype=np.float32)
            at += part.size
        self._pipe.answer("T", struct.pack("<i", count if used is None else int(used)), self._update)

    def _measure(self, body: bytearray) -> None:
        indices = np.frombuffer(body, np.int32, offset=4).astype(np.int64)
        test = indices.size == 0
        labels = (self._own or self._images)[3 if test else 1]
        indices = np.arange(len(labels)) if test else indices
        self._model.write(self._held)
        _pipe.seed(0, self._model.on_cpu)
        task.samples, task.labels, task.is_test = self._samples(indices, test), self._model.labels(labels[indices]), test
        with self._model.scoring():
            accuracy, loss = self._score(self._model.net, task.samples, task.labels)
        self._pipe.answer("S", struct.pack("<dd", float(accuracy), float(loss)))

    def _samples(self, indices: np.ndarray, test: bool) -> Any:
        if self._own is not None:
            return self._model.select(self._own[2 if test else 0], indices)
        return self._model.features(self._images[2 if test else 0][indices])

    def _combine(self, body: bytearray) -> None:
        run, task, _, count = struct.unpack_from("<4i", body)
        counts = np.frombuffer(body, np.int32, 2 * count, 16).reshape(count, 2)
        updates = np.frombuffer(body, np.float32, offset=16 + 8 * count).reshape(count, -1)
        if run != self._run:
            self._run, self._rules = run, {}
        if task not in self._rules:
            self._rules[task] = self._aggregate() if isinstance(self._aggregate, type) else self._aggregate
        model = np.asarray(self._rules[task](self._held, updates, counts[:, 1]), np.float32).ravel()
        if model.size != self._held.size:
            raise ValueError(f"aggregate returned {model.size} parameters; the model has {self._held.size}")
        self._pipe.answer("A", np.ascontiguousarray(model))


def _own(data: Data) -> Tuple[Any, np.ndarray, Any, np.ndarray]:
    """The program's own data with labels as bytes."""
    train, train_labels, test, test_labels = data
    return train, _labels(train, train_labels), test, _labels(test, test_labels)


def _labels(samples: Any, labels: Any) -> np.ndarray:
    numbers = np.asarray(labels).ravel()
    if len(samples) != numbers.size:
        raise ValueError(f"data: {len(samples)} samples have {numbers.size} labels")
    if numbers.size == 0 or numbers.min() < 0 or numbers.max() > 255 or (numbers != np.floor(numbers)).any():
        raise ValueError("data: labels must be whole numbers from 0 to 255, such as those of classes; they say how samples are shared out")
    return numbers.astype(np.uint8)
