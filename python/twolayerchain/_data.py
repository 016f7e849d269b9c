"""The samples and labels of a learning program: its own, or the images that the simulator sends."""

from __future__ import annotations

import numbers
import os
import re
import struct
import zlib
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Callable

import numpy as np
from numpy.typing import NDArray

from ._state import is_tensor, to_numpy

# Samples of each split in a checksum. Another split changes nearly all samples, and reading them may be slow.
_CHECKED_SAMPLES = 64

_MAX_CLASSES = 256
_LABEL_RULE = "labels must be whole numbers from 0 to 255, or at most 256 different words or integers"

# PyTorch's errors for code that expects an array and gets a tensor.
_EXPECTS_ARRAY = re.compile(r"expected np\.ndarray|'Tensor' object has no attribute")


@dataclass
class Split:
    """The training set or the test set."""

    samples: Any
    labels: NDArray[Any]
    """The class of each sample, one byte each."""

    def select(self, indices: NDArray[Any]) -> Any:
        """Returns some samples of a table, an array, a tensor or any other sequence."""
        if hasattr(self.samples, "iloc"):
            return self.samples.iloc[indices]
        if hasattr(self.samples, "shape"):
            return self.samples[indices]
        return [self.samples[index] for index in indices.tolist()]

    def is_numeric(self) -> bool:
        """Returns whether the samples are a numpy array or a pandas table of numbers."""
        if hasattr(self.samples, "iloc"):
            return bool(np.asarray(self.samples.iloc[:1]).dtype.kind in "biuf")
        return isinstance(self.samples, np.ndarray) and self.samples.dtype.kind in "biuf"


class SampleFormat:
    """Finds out whether a function of the user's needs its own samples as a tensor.

    The first call tries the samples as they are, because many programs convert them with `torch.from_numpy`.
    """

    def __init__(self, may_convert: bool) -> None:
        self._needs_tensor: bool | None = None if may_convert else False

    def apply(self, call: Callable[[bool], Any]) -> Any:
        """Returns the result of `call`, whose argument says whether to pass a tensor."""
        if self._needs_tensor is not None:
            return call(self._needs_tensor)
        try:
            result, self._needs_tensor = call(False), False
        except Exception as error_with_array:
            try:
                result, self._needs_tensor = call(True), True
            except Exception as error_with_tensor:
                raise (
                    error_with_array if _EXPECTS_ARRAY.search(str(error_with_tensor)) else error_with_tensor
                ) from None
        return result


@dataclass
class DataSet:
    """A training set and a test set."""

    train: Split
    test: Split
    classes: tuple[Any, ...] = ()
    """The original label of each class if the labels had to be numbered; otherwise empty."""

    def to_user_labels(self, labels: NDArray[Any]) -> NDArray[Any]:
        """Returns the labels for `train` and `score`: class numbers for words, and the original values for integers."""
        if self.classes and not isinstance(self.classes[0], str):
            return np.take(np.array(self.classes, np.int64), labels)
        return labels.astype(np.int64)

    def compute_checksum(self) -> int:
        """Returns a CRC-32 of evenly spaced samples, which tells one split of the data from another."""
        checksum = 0
        for split in (self.train, self.test):
            count = len(split.labels)
            indices = np.linspace(0, count - 1, min(count, _CHECKED_SAMPLES)).astype(np.int64)
            with suppress(Exception):  # Samples may be of any type. The simulator still compares their labels.
                checksum = zlib.crc32(_to_bytes(split.select(indices)), checksum)
        return checksum


def _to_bytes(value: Any, depth: int = 6) -> bytes:
    """Returns the numbers and texts in a value, without what differs between processes that hold the same data."""
    if isinstance(value, (str, os.PathLike)):
        # The samples may be files in a temporary folder.
        return ascii(os.path.basename(value) if os.path.exists(value) else str(value)).encode()
    if isinstance(value, (bytes, numbers.Number)):
        return repr(value).encode()
    if is_tensor(value):
        return to_numpy(value).tobytes()
    if hasattr(value, "__array__") or hasattr(value, "__array_interface__"):
        array = np.asarray(value)
        if array.dtype.kind in "biufc":
            return array.tobytes()
        value = array.ravel().tolist()
    if not isinstance(value, (list, tuple)):
        value = (value if isinstance(value, Mapping) else getattr(value, "__dict__", {})).values()
    return b",".join(_to_bytes(item, depth - 1) for item in value) if depth > 0 else b""


def read_images(body: bytearray) -> DataSet:
    """Parses the body of a `D` frame. Each sample is a row of bytes."""
    train_count, test_count, width, _ = struct.unpack_from("<4i", body)
    splits = []
    offset = 16
    for count in (train_count, test_count):
        pixels = np.frombuffer(body, np.uint8, count * width, offset).reshape(count, width)
        splits.append(Split(pixels, np.frombuffer(body, np.uint8, count, offset + pixels.size)))
        offset += pixels.size + count
    return DataSet(splits[0], splits[1])


def number_classes(data: tuple[Any, Any, Any, Any]) -> DataSet:
    """Converts the `data` of `serve`. Labels other than the integers 0 to 255 are numbered in sorted order."""
    train_samples, train_labels, test_samples, test_labels = data
    train = _read_labels(train_samples, train_labels)
    test = _read_labels(test_samples, test_labels)
    distinct = set(train) | set(test)
    if all(isinstance(label, str) for label in distinct):
        classes = tuple(sorted(distinct))
    else:
        for label in sorted(distinct, key=lambda label: isinstance(label, str)):  # Name a missing word first.
            if not isinstance(label, numbers.Real) or not float(label).is_integer():
                raise ValueError(f"data: found the label {label!r}; {_LABEL_RULE}")
        values = sorted(int(label) for label in distinct)
        classes = () if values[0] >= 0 and values[-1] < _MAX_CLASSES else tuple(values)
    if len(classes) > _MAX_CLASSES:
        raise ValueError(f"data: found {len(classes)} different labels; {_LABEL_RULE}")

    if classes:
        class_of = {label: number for number, label in enumerate(classes)}
        train = [class_of[label] for label in train]
        test = [class_of[label] for label in test]
    return DataSet(
        Split(train_samples, np.array(train, np.uint8)), Split(test_samples, np.array(test, np.uint8)), classes
    )


def number_owners(owners: Any, sample_count: int) -> NDArray[Any]:
    """Converts the `owners` of `serve` to 32-bit numbers. The distinct owners are numbered in sorted order."""
    values = np.array(owners.tolist() if hasattr(owners, "tolist") else owners, dtype=object).ravel().tolist()
    if len(values) != sample_count:
        raise ValueError(f"owners: found {len(values)} for {sample_count} training samples; give one per sample")
    for index, owner in enumerate(values):
        is_whole_number = isinstance(owner, numbers.Real) and float(owner).is_integer()
        if not is_whole_number and not isinstance(owner, (str, bytes)):
            raise ValueError(f"owners: sample {index} has the owner {owner!r}; give a name or a whole number")
    # Python cannot compare numbers with names, so numbers are sorted first and names after them.
    distinct = sorted(set(values), key=lambda owner: (isinstance(owner, str), isinstance(owner, bytes), owner))
    number_of = {owner: number for number, owner in enumerate(distinct)}
    return np.array([number_of[owner] for owner in values], "<i4")


def _read_labels(samples: Any, labels: Any) -> list[Any]:
    # Without dtype=object, numpy would turn a missing label (NaN) among words into the word "nan".
    values = np.array(labels.tolist() if hasattr(labels, "tolist") else labels, dtype=object).ravel().tolist()
    count = samples.shape[0] if hasattr(samples, "shape") else len(samples)
    if count != len(values):
        raise ValueError(f"data: {count} samples have {len(values)} labels; give one label per sample, not one-hot")
    values = [value.item() if hasattr(value, "item") else value for value in values]
    return [value.decode() if isinstance(value, bytes) else value for value in values]
