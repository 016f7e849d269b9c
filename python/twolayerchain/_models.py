"""A model as one vector of 32-bit floats, for PyTorch and for arrays."""

from __future__ import annotations

from contextlib import contextmanager, nullcontext
from typing import Any, Callable, ContextManager, Iterator, List, Protocol, Sequence

import numpy as np


class Model(Protocol):
    """What `serve` needs of a model."""

    net: Any
    on_cpu: bool

    def parts(self) -> List[np.ndarray]:
        """All parameters, as flat arrays that may share their memory."""

    def write(self, vector: np.ndarray) -> None:
        """Sets all parameters."""

    def scoring(self) -> ContextManager[Any]:
        """Surrounds the scoring of a model, which needs no gradients."""

    def features(self, pixels: np.ndarray) -> Any:
        """Images with a row of bytes each, as the user's functions get them: numbers from 0 to 1."""

    def labels(self, labels: np.ndarray) -> Any:
        """Labels as the user's functions get them."""

    def select(self, data: Any, indices: np.ndarray) -> Any:
        """Some samples of the program's own data."""


def model_of(net: Any) -> Model:
    """The model behind a PyTorch module, an array, or a list or dictionary of arrays."""
    return TorchModel(net) if hasattr(net, "state_dict") else ArrayModel(net)


class ArrayModel:
    """Parameters in numpy arrays, which are changed in place."""

    on_cpu = False  # Unknown: the arrays may feed any device.

    def __init__(self, net: Any) -> None:
        self.net = net
        arrays: Sequence[Any] = list(net.values()) if isinstance(net, dict) else [net] if isinstance(net, np.ndarray) else list(net)
        if not arrays or not all(isinstance(array, np.ndarray) and array.dtype.kind == "f" for array in arrays):
            raise TypeError("net must be a PyTorch module, or numpy arrays of floats: one, a list or a dictionary of them")
        self._arrays: List[np.ndarray] = list(arrays)

    def parts(self) -> List[np.ndarray]:
        return [array.ravel() for array in self._arrays]

    def write(self, vector: np.ndarray) -> None:
        at = 0
        for array in self._arrays:
            array[...] = vector[at : at + array.size].reshape(array.shape)
            at += array.size

    def scoring(self) -> ContextManager[Any]:
        return nullcontext()

    def features(self, pixels: np.ndarray) -> np.ndarray:
        return pixels.astype(np.float32) / np.float32(255)

    def labels(self, labels: np.ndarray) -> np.ndarray:
        return labels.astype(np.int64)

    def select(self, data: Any, indices: np.ndarray) -> Any:
        return select(data, indices, lambda rows: rows)


class TorchModel:
    """All that `state_dict` has of floats: parameters, and statistics such as those of batch normalisation."""

    def __init__(self, net: Any) -> None:
        import torch

        self._torch = torch
        torch.set_num_threads(1)  # As many processes as the simulator has threads work at the same time.
        torch.use_deterministic_algorithms(True)
        self.net = net
        state = net.state_dict(keep_vars=True)
        self._floats = {name: value.data for name, value in state.items() if value.is_floating_point()}
        self.on_cpu = all(value.device.type == "cpu" for value in self._floats.values())
        self._others = {name: (value.data, value.data.clone()) for name, value in state.items() if not value.is_floating_point()}

    def parts(self) -> List[np.ndarray]:
        return [value.detach().reshape(-1).to("cpu", self._torch.float32).numpy() for value in self._floats.values()]

    def write(self, vector: np.ndarray) -> None:
        torch, at = self._torch, 0
        values = torch.from_numpy(vector)
        with torch.no_grad():
            for name, target in self._floats.items():
                part = values[at : at + target.numel()].reshape(target.shape)
                target.copy_(part.clamp(min=0) if name.endswith("running_var") else part)  # An attack may have turned its sign.
                at += target.numel()
            for target, first in self._others.values():
                target.copy_(first)
        self.net.zero_grad(set_to_none=True)
        self.net.train()

    @contextmanager
    def scoring(self) -> Iterator[None]:
        self.net.eval()
        with self._torch.no_grad():
            yield

    def features(self, pixels: np.ndarray) -> Any:
        return self._torch.from_numpy(pixels).to(self._torch.float32) / 255

    def labels(self, labels: np.ndarray) -> Any:
        return self._torch.from_numpy(labels.astype(np.int64))

    def select(self, data: Any, indices: np.ndarray) -> Any:
        return select(data, indices, self._torch.from_numpy)


def select(data: Any, indices: np.ndarray, convert: Callable[[np.ndarray], Any]) -> Any:
    """Some samples of a table, an array, a tensor, or anything else with an element for each sample."""
    if hasattr(data, "iloc"):
        return data.iloc[indices]
    if hasattr(data, "shape"):
        return data[convert(indices)]
    return [data[index] for index in indices]
