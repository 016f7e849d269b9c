"""Finds the arrays and tensors of a user's model, wherever they are nested."""

from __future__ import annotations

import re
import sys
from collections.abc import MutableMapping
from types import ModuleType
from typing import Any

import numpy as np
from numpy.typing import NDArray

# Objects of these packages, such as optimisers, tables and loggers, hold no weights of their own.
_OPAQUE_PACKAGES = ("torch", "pandas", "logging")

# The attributes in which scikit-learn's Pipeline and FeatureUnion keep their fitted parts.
_NESTED_ESTIMATORS = ("steps", "transformer_list")


def is_tensor(value: Any) -> bool:
    """Returns whether the value is a PyTorch tensor, without importing PyTorch."""
    torch = sys.modules.get("torch")
    return torch is not None and isinstance(value, torch.Tensor)


def is_module(value: Any) -> bool:
    """Returns whether the value is a PyTorch module, without importing PyTorch."""
    torch = sys.modules.get("torch")
    return torch is not None and isinstance(value, torch.nn.Module)


def is_array(value: Any) -> bool:
    """Returns whether the value is a numpy array or a PyTorch tensor."""
    return isinstance(value, np.ndarray) or is_tensor(value)


def holds_floats(value: Any) -> bool:
    """Returns whether the value is a float, or an array or tensor of floats."""
    if is_tensor(value):
        return bool(value.is_floating_point())
    if isinstance(value, (np.ndarray, np.generic)):
        return value.dtype.kind == "f"
    return isinstance(value, float)


def to_numpy(value: Any) -> NDArray[Any]:
    """Returns the value as an array of 32-bit floats, which may share its memory."""
    if is_tensor(value):
        value = value.detach().to("cpu", sys.modules["torch"].float32).numpy()
    with np.errstate(over="ignore"):
        return np.asarray(value, np.float32)


def memory_of(array: Any) -> tuple[int, int, tuple[int, ...]]:
    """Returns a key that is equal for arrays with the same elements in memory, such as a matrix and its transpose."""
    if is_tensor(array):
        return array.data_ptr(), array.numel(), tuple(sorted(array.stride()))
    return array.__array_interface__["data"][0], array.size, tuple(sorted(array.strides))


def find_state(net: Any) -> dict[str, Any]:
    """Returns the model and everything nested in it, by names such as `net.layers[0]`."""
    state: dict[str, Any] = {}
    visited: set[int] = set()  # Objects may refer to each other in cycles.

    def visit(name: str, value: Any) -> None:
        state[name] = value
        if not is_array(value) and id(value) not in visited:
            visited.add(id(value))
            for suffix, child in _children(value):
                visit(name + suffix, child)

    visit("net", net)
    return state


def find_statistics(state: dict[str, Any]) -> set[str]:
    """Returns the names of the arrays that describe the data and are not trained.

    These are the buffers of PyTorch modules, also within a `state_dict`, and the arrays of scikit-learn's transformers.
    """
    names = {name for name in state if is_running_statistic(name)}
    for name, value in state.items():
        if is_module(value):
            buffers = {id(buffer) for buffer in value.buffers()}
            names.update(name + suffix for suffix, child in _children(value) if id(child) in buffers)
        elif hasattr(value, "get_params") and hasattr(value, "transform") and not hasattr(value, "predict"):
            names.update(name + suffix for suffix, _ in _children(value))
    return names


def is_running_statistic(name: str) -> bool:
    """Returns whether a name is that of the mean or variance of a normalisation layer in PyTorch or Keras."""
    return re.search("(running|moving)_(mean|var)", name) is not None


def contents_of(value: Any) -> Any:
    """Returns the list or dictionary in which a container or object keeps its children; None if it has none."""
    if isinstance(value, (list, MutableMapping)):
        return value
    is_code = isinstance(value, (type, ModuleType)) or hasattr(value, "__code__")
    is_opaque = type(value).__module__.partition(".")[0] in _OPAQUE_PACKAGES
    return None if is_code or is_opaque or is_array(value) or is_module(value) else getattr(value, "__dict__", None)


def _children(value: Any) -> list[tuple[str, Any]]:
    if is_module(value):
        return [(f".{key}", child) for key, child in value.state_dict(keep_vars=True).items()]
    if isinstance(value, (list, tuple)):
        return [(f"[{index}]", child) for index, child in enumerate(value)]
    if isinstance(value, MutableMapping):
        return [(f"[{key!r}]", child) for key, child in value.items()]
    attributes = contents_of(value) or {}
    if hasattr(value, "get_params"):
        # A scikit-learn estimator: learned attributes end in "_". The class labels are not weights.
        keys = [key for key in attributes if (key.endswith("_") and key != "classes_") or key in _NESTED_ESTIMATORS]
        return [(f".{key}", attributes[key]) for key in keys]
    return [(f".{key}", child) for key, child in attributes.items()]
