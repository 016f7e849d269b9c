"""Converts between a user's model and the vector of 32-bit floats that the simulator transmits.

Each array or tensor of the model has one of three roles:

- Transmitted: floats that training may change. Tied arrays, which share their memory, are transmitted once. Some are
  statistics, such as those of batch normalisation, which the simulator leaves out of norms and distances.
- Frozen: PyTorch parameters with `requires_grad=False`. Every process has its own copy. If the self-check
  sees training change one, the simulator restarts the program and asks it to transmit them all.
- Local: integers, and buffers with infinite entries such as attention masks. They are reset before every call.
"""

from __future__ import annotations

import os
import sys
import zlib
from collections.abc import Iterator, MutableMapping
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ._state import (
    contents_of,
    find_state,
    find_statistics,
    holds_floats,
    is_array,
    is_module,
    is_tensor,
    memory_of,
    to_numpy,
)

# Largest relative change that loading alone can cause, by rounding to a 16-bit float.
_ROUNDING = 1e-2


@dataclass
class _Weights:
    """One transmitted array and its place in the vector."""

    name: str
    initial: NDArray[Any]
    place: slice
    finite: NDArray[Any] | None
    """Mask of the transmitted entries if some are infinite; otherwise None."""
    tied_names: list[str] = field(default_factory=list)


class Model:
    """The `net` given to `serve`. Arrays are looked up by name on every call, because `train` may replace them."""

    def __init__(self, net: Any) -> None:
        self.net = net
        self.size = 0
        """Number of transmitted parameters."""
        self.warnings: dict[str, None] = {}
        """Findings for the self-check, in order and without duplicates."""
        _wrap_floats(net)
        state = find_state(net)
        arrays = {name: value for name, value in state.items() if is_array(value)}
        tensors = [array for array in arrays.values() if is_tensor(array)]
        self.uses_torch = bool(tensors)
        self.on_cpu = self.uses_torch and all(tensor.device.type == "cpu" for tensor in tensors)
        if self.uses_torch:
            sys.modules["torch"].set_num_threads(1)  # The simulator runs one process per thread.

        containers = [contents for contents in map(contents_of, state.values()) if contents is not None]
        self._containers = [(one, list(one) if isinstance(one, list) else dict(one)) for one in containers]
        self._modules = [value for value in state.values() if is_module(value)]
        self._numbers = {name: value for name, value in state.items() if isinstance(value, (int, float, np.number))}
        self._storage = {name: array.data for name, array in arrays.items() if is_tensor(array)}
        self._requires_grad = {name: arrays[name].requires_grad for name in self._storage}
        self._transmitted: list[_Weights] = []
        self._frozen: dict[str, Any] = {}
        self._local: dict[str, Any] = {}
        self._assign_roles(arrays)
        self._update = np.empty(self.size, np.float32)
        if self.size == 0:
            raise TypeError(_explain_missing_weights(net, state))
        statistics = find_statistics(state)
        places = [weights.place for weights in self._transmitted if weights.name in statistics]
        self.statistics = places if len(places) < len(self._transmitted) else []
        """The places of the statistics in the vector, in ascending order; empty if there is nothing else."""

    def require_determinism(self) -> None:
        """Makes PyTorch use deterministic algorithms, for which version 2 takes a second to import its compiler."""
        if self.uses_torch:
            sys.modules["torch"].use_deterministic_algorithms(True)

    def read(self) -> NDArray[Any]:
        """Returns the current parameters as a new vector."""
        state = find_state(self.net)
        return np.concatenate([_flatten(weights, state) for weights in self._transmitted])

    def load(self, vector: NDArray[Any]) -> None:
        """Sets the parameters and undoes all other changes that the previous call made to the model."""
        for container, contents in self._containers:
            _restore(container, contents)
        state = find_state(self.net)
        for name, storage in self._storage.items():
            _reset_tensor(_find(state, name, storage.shape), storage, self._requires_grad[name])
        for weights in self._transmitted:
            _assign(state[weights.name], _unflatten(weights, vector))
        for name, initial in self._local.items():
            _assign(state[name], initial)
        for module in self._modules:
            module.zero_grad(set_to_none=True)
            module.train()

    def read_update(self, start: NDArray[Any], returned: Any) -> NDArray[Any]:
        """Returns the change of the parameters from `start`, after `train` changed `net` or returned a model.

        The next call overwrites the returned vector.
        """
        state = find_state(self.net)
        self._check_untransmitted(state)
        self._write_update(state, start)
        returned_state = None if returned is self.net else self._match(returned)
        if returned_state is not None:
            in_place = self._update.copy()
            self._check_untransmitted({name: returned_state.get(name, value) for name, value in state.items()})
            self._write_update(returned_state, start)
            was_changed = np.abs(in_place) > _ROUNDING * np.abs(start)
            if (was_changed & (in_place != self._update)).any():
                raise ValueError("train changed net in place and returned different parameters; do only one of the two")
        return self._update

    def is_model(self, value: Any) -> bool:
        """Returns whether the value has the structure of `net`."""
        return self._match(value) is not None

    def check_round_trip(self) -> None:
        """Raises an error unless a loaded vector reads back unchanged. Leaves the parameters as they were."""
        initial = self.read()
        # Small integers are exact in every float format.
        pattern = np.random.default_rng(0).integers(1, 16, self.size, np.uint8).astype(np.float32)
        self.load(pattern)
        differs = self.read() != pattern
        self.load(initial)
        for weights in self._transmitted:
            if differs[weights.place].any():
                raise ValueError(
                    f"self-check: {weights.name} does not read back as it was loaded; it probably overlaps another "
                    "array of net, so pass each array only once"
                )

    def frozen_checksum(self) -> int:
        """Returns a CRC-32 of the current frozen parameters, which must be equal in all processes."""
        state = find_state(self.net)
        checksum = 0
        for name, initial in self._frozen.items():
            checksum = zlib.crc32(to_numpy(_find(state, name, initial.shape)).tobytes(), checksum)
        return checksum

    def frozen_addresses(self) -> set[int]:
        """Returns the memory addresses of the frozen parameters."""
        return {self._storage[name].data_ptr() for name in self._frozen}

    def find_changed_local_arrays(self) -> list[str]:
        """Returns the names of the numpy arrays that the last call changed and that are not transmitted."""
        state = find_state(self.net)
        arrays = {name: initial for name, initial in self._local.items() if not is_tensor(initial)}
        return [name for name, initial in arrays.items() if not np.array_equal(initial, state[name])]

    @contextmanager
    def evaluating(self, net: Any) -> Iterator[None]:
        """Switches the PyTorch modules of `net` to evaluation mode, without gradients, until the next `load`."""
        for module in filter(is_module, find_state(net).values()):
            module.eval()
        with sys.modules["torch"].no_grad() if self.uses_torch else nullcontext():
            yield

    def convert(self, array: NDArray[Any]) -> Any:
        """Returns the array as the user's functions get it: as a tensor if the model uses PyTorch."""
        return sys.modules["torch"].from_numpy(array) if self.uses_torch else array

    def to_input_tensor(self, samples: Any) -> Any:
        """Returns numeric samples as a tensor: floats in the type of the weights, and integers in 64 bits."""
        array = np.asarray(samples)
        if array.dtype.kind in "iu":
            array = array.astype(np.int64)
        tensor = self.convert(np.require(array, requirements=["C", "W"]))
        weights = next((tensor for tensor in self._storage.values() if holds_floats(tensor)), tensor)
        return tensor.to(weights.dtype) if holds_floats(tensor) else tensor

    def _assign_roles(self, arrays: dict[str, Any]) -> None:
        # If no parameter requires a gradient, training uses no gradients and nothing is frozen.
        uses_gradients = any(is_tensor(array) and array.requires_grad for array in arrays.values())
        may_freeze = uses_gradients and "TWOLAYERCHAIN_TRANSMIT_FROZEN" not in os.environ
        owners: dict[Any, _Weights] = {}
        for name, array in arrays.items():
            if not holds_floats(array):
                if is_tensor(array) or array.flags.writeable:
                    self._local[name] = _copy(array)
            elif may_freeze and _is_parameter(array) and not array.requires_grad:
                self._frozen[name] = _copy(array)
            elif is_tensor(array) and not _is_parameter(array) and not np.isfinite(to_numpy(array)).all():
                self._local[name] = _copy(array)
            elif memory_of(array) in owners:
                owners[memory_of(array)].tied_names.append(name)
            else:
                owners[memory_of(array)] = self._transmit(name, to_numpy(array).copy())

    def _transmit(self, name: str, initial: NDArray[Any]) -> _Weights:
        if np.isnan(initial).any():
            raise ValueError(f"{name} contains NaN before training; initialise it with finite numbers")
        finite = np.isfinite(initial)
        place = slice(self.size, self.size + int(finite.sum()))
        self.size = place.stop
        self._transmitted.append(_Weights(name, initial, place, None if finite.all() else finite))
        return self._transmitted[-1]

    def _write_update(self, state: dict[str, Any], start: NDArray[Any]) -> None:
        with np.errstate(all="ignore"):  # The simulator reports a model that has diverged.
            for weights in self._transmitted:
                np.subtract(_flatten(weights, state), start[weights.place], out=self._update[weights.place])

    def _match(self, candidate: Any) -> dict[str, Any] | None:
        """Returns the arrays of a candidate by name if it is a model like `net`, or its `state_dict`."""
        if candidate is None or isinstance(candidate, (int, float)):
            return None
        state = find_state(candidate)
        if isinstance(candidate, MutableMapping):
            state.update({f"net.{key}": value for key, value in candidate.items()})
        for weights in self._transmitted:
            if not holds_floats(state.get(weights.name)) or np.shape(state[weights.name]) != weights.initial.shape:
                return None
        return state

    def _check_untransmitted(self, state: dict[str, Any]) -> None:
        """Rejects or reports training results that the update would lose."""
        for name, initial in self._frozen.items():
            current = _find(state, name, initial.shape)
            if not current.to(initial).equal(initial):
                raise ValueError(
                    f"train changed {name}, which was frozen when serve was called and is not transmitted; "
                    "set requires_grad=True before serve, and freeze it inside train where needed"
                )
        for name, initial in self._local.items():
            if holds_floats(state.get(name)) and not holds_floats(initial):
                raise TypeError(f"train turned {name} from integers into floats; start it as an array of floats")
        for name, initial in self._numbers.items():
            is_statistic = name.endswith("_")  # For example, the step count `t_` of a scikit-learn estimator.
            if (
                not is_statistic
                and holds_floats(state.get(name))
                and bool((to_numpy(state[name]) != np.float32(initial)).any())
            ):
                self.warnings[f"train changes {name}, which is not transmitted; keep weights in float arrays"] = None
        for name, value in state.items():
            if name not in self._storage and _is_parameter(value):
                raise ValueError(f"train added the parameter {name}; create all parameters before serve")


def _explain_missing_weights(net: Any, state: dict[str, Any]) -> str:
    if hasattr(net, "get_params") and any(name.endswith(".n_features_in_") for name in state):
        return (
            f"net is a fitted {type(net).__name__} without arrays of floats; trees and stored samples are not "
            "transmitted and cannot be averaged, so use a linear model or a neural network"
        )
    return (
        "net must be a PyTorch module, or numpy arrays of floats: one, or a list, dictionary or object that "
        "holds them (call fit or partial_fit once on an estimator, so that its weights exist)"
    )


def _is_parameter(value: Any) -> bool:
    return is_tensor(value) and isinstance(value, sys.modules["torch"].nn.Parameter)


def _copy(array: Any) -> Any:
    return array.detach().clone() if is_tensor(array) else array.copy()


def _wrap_floats(net: Any) -> None:
    """Replaces scalar weights, such as a bias in a list or dictionary, by arrays that can be loaded in place."""
    if isinstance(net, (list, MutableMapping)):
        for key in range(len(net)) if isinstance(net, list) else list(net):
            if isinstance(net[key], (float, np.floating)):
                net[key] = np.array(net[key])
            else:
                _wrap_floats(net[key])
    elif isinstance(getattr(net, "intercept_", None), (float, np.floating)):
        net.intercept_ = np.array(net.intercept_)


def _restore(container: Any, contents: Any) -> None:
    if isinstance(container, list):
        container[:] = contents
    else:
        for key in container.keys() - contents.keys():
            del container[key]
        container.update(contents)


def _reset_tensor(tensor: Any, storage: Any, requires_grad: bool) -> None:
    # Back in its original memory, loading keeps ties and overwrites nothing else.
    if tensor.data_ptr() != storage.data_ptr() and (tensor.device, tensor.dtype) == (storage.device, storage.dtype):
        tensor.data = storage
    if tensor.is_leaf:
        tensor.grad = None
        tensor.requires_grad = requires_grad


def _find(state: dict[str, Any], name: str, shape: tuple[int, ...]) -> Any:
    if state.get(name) is None:
        raise ValueError(f"train removed {name}; the structure of net must stay the same")
    if np.shape(state[name]) != shape:
        raise ValueError(f"train changed the shape of {name} from {tuple(shape)} to {tuple(np.shape(state[name]))}")
    return state[name]


def _check_tied(state: dict[str, Any], name: str, tied_name: str) -> None:
    first, second = state[name], state.get(tied_name)
    if second is None or first is second or (is_array(first) and memory_of(first) == memory_of(second)):
        return
    first, second = to_numpy(first), to_numpy(second)
    if not any(np.array_equal(first.ravel(), view.ravel(), equal_nan=True) for view in (second, second.T)):
        raise ValueError(
            f"{name} and {tied_name} were one array when serve was called, but train gave them different values; "
            "change them in place, or give each its own array"
        )


def _flatten(weights: _Weights, state: dict[str, Any]) -> NDArray[Any]:
    values = to_numpy(_find(state, weights.name, weights.initial.shape))
    for name in weights.tied_names:
        _check_tied(state, weights.name, name)
    return values.ravel() if weights.finite is None else values[weights.finite]


def _unflatten(weights: _Weights, vector: NDArray[Any]) -> NDArray[Any]:
    if weights.finite is None:
        values = vector[weights.place].reshape(weights.initial.shape)
    else:
        values = weights.initial.copy()
        values[weights.finite] = vector[weights.place]
    # An attack can make the variance of a batch normalisation negative.
    return np.maximum(values, 0) if weights.name.endswith("running_var") else values


def _assign(target: Any, values: Any) -> None:
    if is_tensor(target):
        target.data.copy_(sys.modules["torch"].as_tensor(values))
    else:
        target[...] = values
