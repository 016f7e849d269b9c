"""Answers the simulator's requests to train, score and aggregate.

docs/reference/program-protocol.md describes the frames.
"""

from __future__ import annotations

import math
import re
import struct
import sys
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Callable

import numpy as np
from numpy.typing import NDArray

from . import _pipe, _startup
from ._aggregation import Aggregator
from ._attack import Attacker
from ._data import DataSet, SampleFormat, Split, number_classes, number_owners, read_images
from ._models import Model
from ._operations import count_operations
from ._rules import Rules
from ._state import holds_floats, is_array
from ._task import task

# Flags in the answer to the `H` frame.
_HAS_DATA = 2
_INSPECTS = 4
READS_MALICIOUS_FLAG = 8
_HAS_OWNERS = 16
HAS_STATISTICS = 1024
_SCORES_TEST_SAMPLES = 1 << 20

# Rounding can change the class of a few samples.
_ACCURACY_TOLERANCE = 0.05

_METRIC_NAME = re.compile("[a-z0-9_]{1,40}")

# The default of an argument for which None is a value: a study that only times the training never calls `score`.
_OMITTED: Any = ...

Train = Callable[[Any, Any, Any], Any]
Score = Callable[[Any, Any, Any], tuple[Any, ...]]
Data = tuple[Any, Any, Any, Any]


def serve(
    net: Any = _OMITTED,
    train: Train = _OMITTED,
    score: Score = _OMITTED,
    *,
    data: Data | None = None,
    owners: Any = None,
    aggregate: Any = None,
    operations: float = 0,
    reputation: Any = None,
    select: Any = None,
    reward: Any = None,
    allocate: Any = None,
    attack: Any = None,
) -> None:
    """Lets the simulator train and score a model, or apply your rules. Raises SystemExit when the study ends.

    With only rules or an attack, the simulator's built-in model trains and scores.

    net: a PyTorch module, a numpy array of floats, or a list, dictionary or object that holds such values.
    train(net, samples, labels): trains one device for one episode. It either changes `net` or returns the new model.
        If it returns an integer, that is the number of samples it used; a loss or other metrics are ignored.
        The model is loaded and all random generators are seeded before each call, so keep no state between calls.
        `twolayerchain.task` has the episode, the device and whether it is malicious.
    score(net, samples, labels): returns the accuracy, from 0 to 1, and the mean loss. A third item may be a
        dictionary of extra metrics. Their values on the test set go into the results as `score_<name>`, except that
        `backdoor_success` keeps its name. Further plain numbers are named by position: `score_3`, `score_4`, ...
    data: your own (training samples, training labels, test samples, test labels), for `learning.data: program`.
        The simulator sees only the labels: it partitions the samples by them, and attackers change them.
        Words are numbered in sorted order; `train` and `score` get the numbers, and `task.classes` has the words.
        With a PyTorch model, numeric samples become tensors for a function that fails on them as they are.
    owners: a name or number for each training sample of `data`, such as its writer. Each device then gets the
        samples of one owner, unless the scenario sets `learning.partition` to something other than `natural`.
    aggregate(model, updates, samples): returns the next global model as a vector. It gets numpy arrays: the current
        model, one row per device's update, and each device's number of samples. The rows are in the order of the
        ids, which `task.devices` holds. Set `task.dropped` to the updates that it leaves out, or all are paid.
        `task.score(model)` scores any model. In the robust designs, the rule is called at each site and then over
        the sites; `task.call` says which.
        To keep state between episodes, pass a class with such a `__call__` method; each run gets its own instance.
    operations: arithmetic operations of training per sample and episode, which determine the training time.
        By default they are measured if `train` uses PyTorch, and otherwise assumed to be 6 per parameter.
    reputation(devices): returns a reputation from 0 to 1 for each of the `Devices`, after each episode.
    select(devices): returns the devices that train, as ids or booleans, or a pair of those and the voters.
    reward(devices): returns the tokens that a block pays to each of the devices; a negative amount is a fine.
    allocate(devices): returns each device's training frequency in Hz, or a pair of those and the ones for consensus.
        These four rules may also return a dictionary by id or a pandas Series, whose index is followed.
    attack(honest): returns one update for all malicious devices, or one row for each. It gets one row per honest
        update that they know. `task` has the ids of those (`honest_devices`), the global `model`, the attackers'
        `own_updates`, the `episode` and `score`.
        It replaces the default label flips. A class keeps state, as for `aggregate`.

    The rules and the attack run in another process than `train` and `score`, and share no variables with them.
    """
    if _pipe.is_worker():
        return  # A spawned worker imports the script only for its definitions.
    omitted = [name for name, value in (("net", net), ("train", train), ("score", score)) if value is _OMITTED]
    rules = Rules(reputation=reputation, select=select, reward=reward, allocate=allocate)
    attacker = Attacker(attack)
    if not omitted:
        _Server(_pipe.Pipe(), Model(net), train, score, data, owners, aggregate, operations).run(rules, attacker)
    elif len(omitted) < 3 or (aggregate is None and attack is None and not rules.flags):
        raise SystemExit(
            f"serve lacks {', '.join(omitted)}: call serve(net, train, score) for a model of your own, "
            "or serve(aggregate=rule) or serve(attack=function) with the built-in model"
        )
    elif data is not None or owners is not None or operations:
        raise SystemExit("serve: data, owners and operations need a model; remove them, or add net, train and score")
    else:
        _serve_rules(_pipe.Pipe(), Aggregator(aggregate), rules, attacker)


def _serve_rules(pipe: _pipe.Pipe, aggregator: Aggregator, rules: Rules, attacker: Attacker) -> None:
    """Answers for a program that has only rules, which it says by reporting a model of 0 parameters."""
    flags = aggregator.flags | rules.flags | attacker.flags | _startup.FLAG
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
            aggregator.answer(pipe, parameters, body)
        elif kind == "K":
            attacker.answer(pipe, body)


class _Server:
    def __init__(
        self,
        pipe: _pipe.Pipe,
        model: Model,
        train: Train,
        score: Score,
        data: Data | None,
        owners: Any,
        aggregate: Any,
        operations: float,
    ) -> None:
        self._pipe = pipe
        self._model = model
        self._train = train
        self._score = score
        self._aggregator = Aggregator(aggregate, model.statistics)
        self._operations = operations
        self._measured: float | None = None  # Operations per sample; None before the first `I` frame.
        self._has_own_data = data is not None
        self._data: DataSet  # Without data of its own, the program gets a `D` frame before it needs any.
        if data is not None:
            self._data = number_classes(data)
            task.classes = self._data.classes
        may_convert = data is not None and model.uses_torch
        self._training_format = SampleFormat(may_convert and self._data.train.is_numeric())
        self._scoring_format = SampleFormat(may_convert and self._data.test.is_numeric())
        self._last_scoring: bytearray | None = None
        self._owners = b""  # The number of each training sample's owner, as sent to the simulator.
        if owners is not None:
            if data is None:
                raise ValueError("owners: give data too; owners describe its training samples")
            self._owners = number_owners(owners, len(self._data.train.labels)).tobytes()
        self._parameters = model.read()  # The model that the next request starts from.

    def run(self, rules: Rules, attacker: Attacker) -> None:
        handlers: dict[str, Callable[[bytearray], None]] = {
            "H": lambda _: self._answer_hello(self._aggregator.flags | rules.flags | attacker.flags),
            "R": lambda body: rules.answer(self._pipe, body),
            "P": self._answer_startup,
            "D": self._receive_images,
            "M": self._receive_model,
            "T": self._answer_training,
            "S": self._answer_scoring,
            "A": lambda body: self._aggregator.answer(self._pipe, self._parameters, body),
            "K": lambda body: attacker.answer(self._pipe, body),
            "I": self._answer_inspection,
            "F": self._answer_frozen_checksum,
        }
        is_working = False
        while True:
            kind, body = self._pipe.request()
            if not is_working and kind not in "HFP":  # Many processes only describe themselves.
                is_working = True
                self._model.require_determinism()
            handlers[kind](body)

    def _answer_hello(self, rule_flags: int) -> None:
        self._model.check_round_trip()
        flags = _INSPECTS | _SCORES_TEST_SAMPLES | READS_MALICIOUS_FLAG | HAS_STATISTICS | _startup.FLAG | rule_flags
        train_labels = test_labels = b""
        if self._has_own_data:
            flags |= _HAS_DATA | (_HAS_OWNERS if self._owners else 0)
            train_labels = self._data.train.labels.tobytes()
            test_labels = self._data.test.labels.tobytes()
        sizes = (len(train_labels), len(test_labels))
        header = struct.pack("<iidiii", _pipe.VERSION, self._model.size, self._operations, flags, *sizes)
        statistics = encode_places(self._model.statistics)
        self._pipe.answer("H", header, self._parameters, train_labels, test_labels, self._owners, statistics)

    def _answer_startup(self, body: bytearray) -> None:
        _pipe.seed(0, self._model.on_cpu)  # A data set may transform its samples at random when they are read.
        _startup.answer(self._pipe, self._data.compute_checksum() if self._has_own_data else 0)

    def _receive_images(self, body: bytearray) -> None:
        self._data = read_images(body)

    def _receive_model(self, body: bytearray) -> None:
        self._parameters = np.frombuffer(body, np.float32)

    def _answer_training(self, body: bytearray) -> None:
        new_model, used = self._interpret(self._call_train(body, self._train))
        update = self._model.read_update(self._parameters, new_model)
        self._pipe.answer("T", struct.pack("<i", _count_samples(body) if used is None else used), update)

    def _call_train(self, body: bytearray, train: Train) -> Any:
        """Loads the model, fills `task` from a training request, and returns the result of `train`."""
        seed, task.episode, task.device, count = struct.unpack_from("<Q3i", body)
        indices = np.frombuffer(body, np.int32, count, offset=20)
        labels = np.frombuffer(body, np.uint8, count, offset=20 + indices.nbytes)

        def call(as_tensor: bool) -> Any:
            self._model.load(self._parameters)
            self._prepare(seed, self._data.train, indices, labels, as_tensor)
            task.is_malicious = read_malicious_flag(body, count)
            return train(self._model.net, task.samples, task.labels)

        return self._training_format.apply(call)

    def _prepare(self, seed: int, split: Split, indices: NDArray[Any], labels: NDArray[Any], as_tensor: bool) -> None:
        _pipe.seed(seed, self._model.on_cpu)
        samples = split.select(indices.astype(np.int64))
        if not self._has_own_data:
            samples = self._model.convert(np.divide(samples, np.float32(255), dtype=np.float32))
        task.samples = self._model.to_input_tensor(samples) if as_tensor else samples
        task.labels = self._model.convert(self._data.to_user_labels(labels))
        task.is_test = split is self._data.test
        task.is_malicious = False

    def _interpret(self, returned: Any) -> tuple[Any, int | None]:
        """Splits the value that `train` returned into a new model and the number of samples used; each may be None."""
        if self._model.is_model(returned):
            return returned, None
        if isinstance(returned, tuple):  # For example (model, loss), or (model, samples, metrics) as in Flower.
            model = next((part for part in returned if self._model.is_model(part)), None)
            has_count = len(returned) > 1 and returned[0] is model and _is_count(returned[1])
            return model, int(returned[1]) if has_count else None
        if _is_count(returned):
            return None, int(returned)
        if holds_floats(returned) and np.ndim(returned) == 0 and returned > 1 and float(returned).is_integer():
            self._model.warnings["train returns a float, which is ignored; return an int to report samples used"] = None
        return None, None

    def _answer_scoring(self, body: bytearray) -> None:
        self._last_scoring = body
        accuracy, loss, extras = self._call_score(body, self._parameters)
        self._pipe.answer("S", struct.pack("<dd", accuracy, loss), encode_extra_metrics(extras))

    def _call_score(
        self, body: bytearray, parameters: NDArray[Any] | None, net: Any = None
    ) -> tuple[float, float, list[Any]]:
        """Returns the accuracy, the loss and the extra metrics of the parameters, or else of `net` as it is."""
        indices = np.frombuffer(body, np.int32, struct.unpack_from("<i", body)[0], offset=4)
        tampered = np.frombuffer(body[4 + indices.nbytes :], np.uint8)
        split = self._data.train
        if indices.size == 0:
            split, indices = self._data.test, np.arange(len(self._data.test.labels), dtype=np.int32)
        elif indices[0] < 0:
            split, indices = self._data.test, -1 - indices
        net = self._model.net if net is None else net

        def call(as_tensor: bool) -> Any:
            if parameters is not None:
                self._model.load(parameters)
            self._prepare(0, split, indices, tampered if tampered.size else split.labels[indices], as_tensor)
            with self._model.evaluating(net):
                return self._score(net, task.samples, task.labels)

        result = self._scoring_format.apply(call)
        try:
            first, second, *extras = result
            return float(first), float(second), extras
        except (TypeError, ValueError):
            raise TypeError(f"score returned {result!r:.80}; return two numbers: accuracy, mean loss") from None

    def _answer_inspection(self, body: bytearray) -> None:
        """Sends the measured operations per sample (0 if unknown) and lines for the user to read."""
        if self._measured is None:
            # The training also shows the simulator whether frozen parameters change.
            needs_training = not self._operations or self._model.frozen_addresses()
            self._measured = self._measure_operations(body) if needs_training and "torch" in sys.modules else 0
        if self._last_scoring is not None:
            with suppress(Exception):  # A run never scores a model that was not loaded, so a failure here is harmless.
                self._check_transmission(body, self._last_scoring)
        lines = [f"warning: {warning}" for warning in self._model.warnings]
        if task.classes:
            shown = ", ".join(f"{number} = {label!r}" for number, label in enumerate(task.classes[:20]))
            lines.append(f"note: its classes are numbered {shown}{', ...' if len(task.classes) > 20 else ''}")
        self._pipe.answer("I", struct.pack("<d", self._measured), "\n".join(lines).encode(errors="replace"))

    def _measure_operations(self, body: bytearray) -> float:
        def count(*arguments: Any) -> float:
            return count_operations(lambda: self._train(*arguments), self._model.frozen_addresses())

        try:
            total: float = self._call_train(body, count)
        except Exception as error:  # noqa: BLE001
            # The counter relies on PyTorch internals, and must not stop a working program.
            warning = f"its operations could not be measured ({error!r:.200}); pass operations= to serve"
            self._model.warnings[warning] = None
            return 0
        return total / _count_samples(body)

    def _check_transmission(self, training: bytearray, scoring: bytearray) -> None:
        """Warns if a trained model scores differently after its parameters were read and loaded again."""
        returned, _ = self._interpret(self._call_train(training, self._train))
        if returned is not None and type(returned) is not type(self._model.net):
            return  # A state_dict, which `score` does not accept.
        transmitted = self._parameters + self._model.read_update(self._parameters, returned)
        suspects = ", ".join(self._model.find_changed_local_arrays()[:3])
        before = self._call_score(scoring, parameters=None, net=returned)
        after = self._call_score(scoring, transmitted)
        if _differ(before, after) and not _differ(after, self._call_score(scoring, transmitted)):
            index = 0 if abs(before[0] - after[0]) > _ACCURACY_TOLERANCE else 1
            self._model.warnings[
                f"train changes state that is not transmitted{f' ({suspects})' if suspects else ''}, so a trained "
                f"model's {('accuracy', 'loss')[index]} of {before[index]:.2g} becomes {after[index]:.2g}; "
                "keep all that is learned in arrays of floats, which rules out trees"
            ] = None

    def _answer_frozen_checksum(self, body: bytearray) -> None:
        self._pipe.answer("F", struct.pack("<I", self._model.frozen_checksum()))


def _count_samples(training: bytearray) -> int:
    return int(struct.unpack_from("<i", training, offset=16)[0])


def _differ(first: tuple[float, float, Any], second: tuple[float, float, Any]) -> bool:
    """Returns whether two scores differ by more than the rounding to 32-bit floats can explain."""
    return abs(first[0] - second[0]) > _ACCURACY_TOLERANCE or abs(first[1] - second[1]) > 1e-3 + 0.02 * abs(first[1])


def encode_places(places: list[slice]) -> bytes:
    """Encodes ranges of the parameter vector, each as its start and its length."""
    return b"".join(struct.pack("<ii", place.start, place.stop - place.start) for place in places)


def read_malicious_flag(body: bytearray, sample_count: int) -> bool:
    """Returns whether a training request is for a malicious device. Older simulators do not send this byte."""
    flag_offset = 20 + 5 * sample_count  # After the header, each sample has a 4-byte index and a 1-byte label.
    return any(body[flag_offset:])


def encode_extra_metrics(extras: list[Any]) -> bytes:
    """Encodes the items that `score` returned after accuracy and loss as lines of `name=value`."""
    metrics: dict[Any, Any] = {}
    for position, extra in enumerate(extras, start=3):
        metrics.update(extra if isinstance(extra, Mapping) else {str(position): extra})
    lines = []
    for name, value in metrics.items():
        if not isinstance(name, str) or not _METRIC_NAME.fullmatch(name):
            raise ValueError(
                f"score returned a metric named {name!r:.80}; use at most 40 lower-case letters, digits and underscores"
            )
        try:
            number = math.nan if value is None else float(value)
        except (TypeError, ValueError):
            raise TypeError(f"score returned {value!r:.80} for the metric {name}; return one number") from None
        lines.append(f"{name}={number if math.isfinite(number) else 'NaN'}\n")
    return "".join(lines).encode()


def _is_count(value: Any) -> bool:
    """Returns whether the value is a single integer: of Python, numpy or PyTorch, but not a bool."""
    if isinstance(value, np.generic) or (is_array(value) and value.ndim == 0):
        value = value.item()
    return isinstance(value, int) and not isinstance(value, bool)
