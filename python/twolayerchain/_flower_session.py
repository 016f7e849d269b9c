"""Plays the rounds of one federation as the simulator requests them. Does not import Flower.

The simulator starts one process for each run, so client state, strategy state and module variables last exactly one
run. docs/reference/program-protocol.md describes the frames.
"""

from __future__ import annotations

import hashlib
import json
import math
import os
import struct
from dataclasses import dataclass
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from . import _aggregation, _pipe, _startup
from ._flower_values import (
    AppError,
    Arrays,
    Layout,
    Metrics,
    Skeleton,
    find_accuracy,
    find_loss,
    find_other_scores,
    join,
)
from ._serve import HAS_STATISTICS, READS_MALICIOUS_FLAG, encode_extra_metrics, encode_places, read_malicious_flag
from ._task import Task, task

_KEEPS_STATE = 256

# The simulator sums sample counts in 32 bits. The strategy still gets the number that the client reported.
_MAX_SAMPLES = 1_000_000

# Growth of the largest parameter at which a model has diverged. The simulator uses the same factor.
_DIVERGENCE_FACTOR = 1e6


@dataclass(frozen=True)
class Reply:
    """The answer of a client to a training message."""

    arrays: Arrays | None
    """The trained model; None if the client reported a failure."""
    examples: float | None
    """The weight that the client reported, if any."""
    message: Any
    """The rest of the answer, which the strategy gets back unchanged."""


class Federation(Protocol):
    """A strategy and its clients. Devices are numbered from 0."""

    devices: int
    rounds: int
    initial_arrays: Arrays
    warnings: list[str]

    def configure_train(self, server_round: int, arrays: Arrays) -> list[int]:
        """Prepares the training messages of a round and returns the devices that the strategy addressed."""

    def train(self, device: int, arrays: Arrays | None, keep_state: bool) -> Reply:
        """Trains a device, from `arrays` if they are given and else from the model in its message."""

    def aggregate_train(self, server_round: int, replies: list[Reply]) -> Arrays | None:
        """Returns the next global model, or None if the strategy keeps the current one."""

    def configure_evaluate(self, server_round: int, arrays: Arrays) -> list[int]:
        """Prepares the evaluation messages of a round and returns the devices that the strategy addressed."""

    def evaluate(self, device: int) -> Any:
        """Returns the answer of a device to its evaluation message."""

    def aggregate_evaluate(self, server_round: int, replies: list[Any]) -> Metrics | None:
        """Combines the answers to the evaluation messages. Returns None if the app evaluates only on the server."""

    def evaluate_centrally(self, server_round: int, arrays: Arrays) -> Metrics | None:
        """Returns the result of the server's own evaluation, if there is one in this round."""

    def validate(self, device: int, server_round: int, arrays: Arrays) -> Metrics:
        """Evaluates a model on one device without changing the state of the device or the strategy."""


@dataclass(frozen=True)
class _SentUpdate:
    """The part of a reply that waits here while the update travels through the simulated network."""

    skeleton: Skeleton | None
    samples: int
    message: Any
    requested: bool


class _DataRead(BaseException):
    """Stops the trial training as soon as the app asks for the simulator's data."""


class _TaskWithoutData(Task):
    def __getattribute__(self, name: str) -> Any:
        if name in ("samples", "labels"):
            raise _DataRead
        return super().__getattribute__(name)


def count_devices() -> int:
    """Returns the number of devices in the run for which this process was started."""
    return int(os.environ["TWOLAYERCHAIN_DEVICES"])


def clear_task_data() -> None:
    """Gives empty data to clients that are built before the first round, such as the one that supplies the model."""
    task.samples = np.empty((0, 0), np.float32)
    task.labels = np.empty(0, np.int64)


class Session:
    """Answers the simulator's requests for one run."""

    def __init__(self, pipe: _pipe.Pipe, federation: Federation, operations: float = 0) -> None:
        self._pipe = pipe
        self._federation = federation
        self._operations = operations
        self._layout = Layout(federation.initial_arrays)
        self._model, self._skeleton = self._layout.split(federation.initial_arrays, "the initial model")
        self._divergence_limit = _DIVERGENCE_FACTOR * max(1.0, float(np.abs(self._model).max()))
        self._round = 0
        self._scored_round = 0
        self._configured_model = self._model
        self._addressed: set[int] = set()
        self._sent: dict[int, _SentUpdate] = {}
        self._shows_central_metrics: bool | None = None  # Decided by the first evaluation with an accuracy.
        self._train_images = self._test_images = np.empty((0, 0), np.uint8)
        self._train_labels = self._test_labels = np.empty(0, np.uint8)

    def run(self) -> None:
        """Answers requests until the simulator closes the pipe."""
        handlers = {
            "H": self._introduce,
            "P": lambda _: _startup.answer(self._pipe),
            "Q": self._try_out,
            "D": self._load_data,
            "M": self._load_model,
            "E": self._begin_episode,
            "T": self._train,
            "S": self._score,
            "A": self._aggregate,
        }
        while True:
            kind, body = self._pipe.request()
            handlers[kind](body)

    def _introduce(self, _: bytearray) -> None:
        flags = _aggregation.FLAG | _KEEPS_STATE | READS_MALICIOUS_FLAG | HAS_STATISTICS | _startup.FLAG
        head = struct.pack("<iidiii", _pipe.VERSION, self._layout.size, self._operations, flags, 0, 0)
        self._pipe.answer("H", head, self._model, encode_places(self._layout.statistics))

    def _try_out(self, _: bytearray) -> None:
        """Trains one device to learn where the app gets its data. The simulator discards this process afterwards."""
        self._round = task.episode = 1
        self._configure_train()
        if not self._addressed:
            raise AppError("the strategy sends no training message in round 1; is fraction_train or fraction_fit 0?")
        warnings = self._federation.warnings
        if len(self._addressed) < self._federation.devices:
            warnings.append(
                f"the strategy addresses {len(self._addressed)} of {self._federation.devices} devices in round 1 and "
                "aggregates only those; delays, checks and rewards count every device that the scheme selects"
            )
        task.device = min(self._addressed)
        task.__class__ = _TaskWithoutData
        try:
            reply = self._federation.train(task.device, None, keep_state=False)
        except _DataRead:
            reply = None
        finally:
            task.__class__ = Task
        if reply is not None and reply.arrays is not None:
            trained, _skeleton = self._layout.split(reply.arrays, "the client's reply")
            if not np.isfinite(trained).all():
                raise AppError("the client's model is not finite after one training; try a lower learning rate")
        answer = {
            "loadsOwnData": reply is not None,
            "examples": None if reply is None or reply.examples is None else _count_samples(reply.examples),
            "rounds": self._federation.rounds,
            "warnings": list(dict.fromkeys(warnings)),
        }
        self._pipe.answer("Q", json.dumps(answer).encode())

    def _load_data(self, body: bytearray) -> None:
        train, test, width, _ = struct.unpack_from("<4i", body)
        ends = np.cumsum([train * width, train, test * width])
        train_pixels, self._train_labels, test_pixels, self._test_labels = np.split(
            np.frombuffer(body, np.uint8, offset=16), ends
        )
        self._train_images = train_pixels.reshape(train, width)
        self._test_images = test_pixels.reshape(test, width)

    def _load_model(self, body: bytearray) -> None:
        self._model = np.frombuffer(body, np.float32)

    def _begin_episode(self, body: bytearray) -> None:
        if self._round == 0:
            self._evaluate_centrally(0)  # Flower evaluates the initial model, and evaluate_fn may rely on that.
        (self._round,) = struct.unpack("<i", body)
        self._configure_train()

    def _configure_train(self) -> None:
        _seed("configure-train", self._round)
        self._configured_model = self._model
        self._addressed = set(self._federation.configure_train(self._round, self._arrays()))

    def _train(self, body: bytearray) -> None:
        seed, task.episode, trainer, count = struct.unpack_from("<Q3i", body)
        indices = np.frombuffer(body, np.int32, count, 20)
        labels = np.frombuffer(body, np.uint8, count, 20 + 4 * count)
        _set_task(trainer, self._train_images[indices], labels, is_test=False)
        task.is_malicious = read_malicious_flag(body, count)
        is_device = trainer >= 0
        device = trainer if is_device else self._choose_stand_in(indices)
        is_addressed = device in self._addressed
        _pipe.seed(seed)
        arrays = None if self._holds_configured_model() else self._arrays()
        try:
            reply = self._federation.train(device, arrays, keep_state=is_device and is_addressed)
        except Exception:
            if not self._has_diverged():
                raise
            self._sent[trainer] = _SentUpdate(None, count, None, requested=False)
            self._pipe.answer("T", struct.pack("<i", count), np.full_like(self._model, np.nan))
            return

        update = np.zeros_like(self._model)
        skeleton = None
        if reply.arrays is not None:
            trained, skeleton = self._layout.split(reply.arrays, "the client's reply")
            update = trained - self._model
        samples = count if reply.examples is None else _count_samples(reply.examples)
        self._sent[trainer] = _SentUpdate(skeleton, samples, reply.message, requested=is_addressed or not is_device)
        self._pipe.answer("T", struct.pack("<i", samples), update)

    def _aggregate(self, body: bytearray) -> None:
        count = struct.unpack_from("<4i", body)[3]
        senders = np.frombuffer(body, np.int32, 2 * count, 16).reshape(count, 2)
        updates = np.frombuffer(body, np.float32, offset=16 + 8 * count).reshape(count, -1)
        if not self._holds_configured_model():
            self._configure_train()  # Strategies such as FedAdam learn the current model only there.

        replies = []
        for (sender, samples), update in zip(senders.tolist(), updates):
            sent = self._sent.get(sender) or self._sent[-1 - sender]  # A MEC node sends under its own number.
            if sent.requested:
                arrays = None if sent.skeleton is None else join(self._model.astype(np.float64) + update, sent.skeleton)
                replies.append(Reply(arrays, None if samples == sent.samples else samples, sent.message))

        _seed("aggregate-train", self._round)
        aggregated = self._federation.aggregate_train(self._round, replies)
        model = self._model
        if aggregated is not None:
            model, self._skeleton = self._layout.split(aggregated, "the strategy's aggregate")
        self._pipe.answer("A", model)

    def _score(self, body: bytearray) -> None:
        indices = np.frombuffer(body, np.int32, offset=4)
        try:
            accuracy, loss, others = (*self._validate(indices), {}) if indices.size else self._test()
        except Exception:
            if not self._has_diverged():
                raise
            accuracy, loss, others = math.nan, math.nan, {}
        self._pipe.answer("S", struct.pack("<dd", accuracy, loss), encode_extra_metrics([others]))

    def _validate(self, indices: NDArray[np.int32]) -> tuple[float, float]:
        """Scores a model on given samples. A quality check uses the loss; the accuracy measures a backdoor."""
        device = self._choose_stand_in(indices)
        _set_task(device, self._train_images[indices], self._train_labels[indices], is_test=False)
        _seed("validate", self._round)
        metrics = self._federation.validate(device, self._round, self._arrays())
        loss = find_loss(metrics)
        if loss is None:
            raise AppError(
                "the scheme checks updates by their loss, but the ClientApp does not evaluate or reports no metric "
                "named 'loss'; add one, or choose a quality check that needs no loss (a backdoor needs it too)"
            )
        accuracy = find_accuracy(metrics)
        return math.nan if accuracy is None else min(accuracy, 1.0), loss

    def _test(self) -> tuple[float, float, dict[str, float]]:
        """Runs both of Flower's evaluations, because either may change state, and reports the central one first."""
        self._scored_round = task.episode = max(self._round, self._scored_round + 1)
        federated = self._evaluate_on_devices(self._scored_round)
        central = self._evaluate_centrally(self._scored_round)

        # One curve never mixes the two: a round that the chosen evaluation skips has no accuracy.
        if self._shows_central_metrics is None and federated is not None and find_accuracy(federated) is not None:
            self._shows_central_metrics = False
        if self._shows_central_metrics is None:
            metrics = federated if central is None else central
        else:
            metrics = central if self._shows_central_metrics else federated
        if metrics is None:
            return math.nan, math.nan, {}
        accuracy = find_accuracy(metrics)
        if accuracy is None:
            raise AppError(
                f"the evaluation reports {sorted(metrics) or 'nothing'}; "
                "return a metric named 'accuracy' from evaluate_fn or from the ClientApp's evaluate function"
            )
        if accuracy < 0 or accuracy > 1 + 1e-6:
            raise AppError(f"the evaluation reports an accuracy of {accuracy:g}; report a share from 0 to 1")
        loss = find_loss(metrics)
        accuracy = min(accuracy, 1.0)  # A weighted mean of ones may round above 1.
        return accuracy, math.nan if loss is None else loss, find_other_scores(metrics)

    def _evaluate_on_devices(self, server_round: int) -> Metrics | None:
        _seed("configure-evaluate", server_round)
        devices = sorted(self._federation.configure_evaluate(server_round, self._arrays()))
        if not devices:
            return None
        replies = []
        test_size = len(self._test_labels)
        for position, device in enumerate(devices):
            share = slice(position % test_size, None, len(devices))
            _set_task(device, self._test_images[share], self._test_labels[share], is_test=True)
            _seed("evaluate", server_round, device)
            replies.append(self._federation.evaluate(device))
        return self._federation.aggregate_evaluate(server_round, replies)

    def _evaluate_centrally(self, server_round: int) -> Metrics | None:
        _set_task(0, self._test_images, self._test_labels, is_test=True)
        _seed("evaluate-centrally", server_round)
        metrics = self._federation.evaluate_centrally(server_round, self._arrays())
        if self._shows_central_metrics is None and metrics is not None and find_accuracy(metrics) is not None:
            self._shows_central_metrics = True
        return metrics

    def _choose_stand_in(self, indices: NDArray[np.int32]) -> int:
        """Chooses the client that works for a MEC node. The same validation sample always gives the same client."""
        return int(indices[0]) % self._federation.devices

    def _has_diverged(self) -> bool:
        """Many libraries raise an error on overflow. The process must survive it, because it holds the run's state."""
        return not np.abs(self._model).max() <= self._divergence_limit

    def _holds_configured_model(self) -> bool:
        return bool(np.array_equal(self._model, self._configured_model, equal_nan=True))

    def _arrays(self) -> Arrays:
        return join(self._model, self._skeleton)


def _count_samples(examples: float) -> int:
    return round(min(max(1, examples), _MAX_SAMPLES))


def _set_task(device: int, pixels: NDArray[np.uint8], labels: NDArray[np.uint8], is_test: bool) -> None:
    task.device = device
    task.samples = pixels.astype(np.float32) / np.float32(255)
    task.labels = labels.astype(np.int64)
    task.is_test = is_test
    task.is_malicious = False


def _seed(*stream: object) -> None:
    """Seeds all generators from the seed of the replication and the name of a step."""
    name = repr((os.environ["TWOLAYERCHAIN_SEED"], *stream))
    _pipe.seed(int.from_bytes(hashlib.sha256(name.encode()).digest()[:8], "little"))
