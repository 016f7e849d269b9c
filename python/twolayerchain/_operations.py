"""Counts the arithmetic operations of training code that uses PyTorch.

The counter sees PyTorch's low-level operators, so it covers any architecture and any number of passes. It counts the
multiply-adds of matrix products, convolutions and attention, and one per value that an embedding looks up.

As for the built-in models, a multiply-add of the forward pass costs 6 operations in training: 2 for itself, 2 for the
gradient of the weights and 2 for the gradient of the input. It costs 4 in a frozen layer that passes a gradient on,
and 2 where no gradient is needed. Activations, normalisation and the optimiser are not counted.
"""

from __future__ import annotations

import importlib
import math
import sys
from typing import Any, Callable

# For each matrix product, the position of its left factor among the operator's arguments.
_LEFT_FACTOR = {"mm": 0, "bmm": 0, "mv": 0, "dot": 0, "addmm": 1, "baddbmm": 1, "addbmm": 1, "addmv": 1}


def count_operations(train: Callable[[], object], frozen_addresses: set[int]) -> float:
    """Calls `train` and returns its operations. `frozen_addresses` identifies the frozen parameters."""
    torch = sys.modules["torch"]
    dispatch_mode: Any = importlib.import_module("torch.utils._python_dispatch").TorchDispatchMode
    forward_cost = 0  # Operations of the forward passes and of the gradients that they require.
    executed = 0  # Operations actually seen. They exceed forward_cost if much of the work runs under no_grad.

    class Counter(dispatch_mode):  # type: ignore[misc]
        def __torch_dispatch__(self, operator: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
            nonlocal forward_cost, executed
            result = operator(*args, **(kwargs or {}))
            multiply_adds = _count_multiply_adds(operator.overloadpacket.__name__, args, result)
            executed += 2 * multiply_adds
            if multiply_adds and torch.is_grad_enabled():  # Backward passes run with gradients disabled.
                forward_cost += _cost_per_multiply_add(args, frozen_addresses) * multiply_adds
            return result

    # These back ends run a whole recurrent layer as one operator, which would hide its matrix products.
    backends = (torch.backends.mkldnn, torch.backends.cudnn)
    were_enabled = [backend.enabled for backend in backends]
    try:
        for backend in backends:
            backend.enabled = False
        with Counter():
            train()
    finally:
        for backend, was_enabled in zip(backends, were_enabled):
            backend.enabled = was_enabled
    return float(max(forward_cost, executed))


def _count_multiply_adds(name: str, args: Any, result: Any) -> int:
    name = name.rstrip("_")  # The in-place variant of an operator.
    if name in _LEFT_FACTOR:
        left, right = args[_LEFT_FACTOR[name] : _LEFT_FACTOR[name] + 2]
        return int(left.numel() * (right.shape[-1] if right.dim() > 1 else 1))
    if name in ("convolution", "_convolution"):
        inputs, kernel, is_transposed = args[0], args[1], args[6]
        return int((inputs if is_transposed else result).numel() * math.prod(kernel.shape[1:]))
    if name == "convolution_backward":
        output_gradient, inputs, kernel, is_transposed, wanted = args[0], args[1], args[2], args[7], args[10]
        gradients = sum(wanted[:2])  # Of the input and of the kernel.
        return int(gradients * (inputs if is_transposed else output_gradient).numel() * math.prod(kernel.shape[1:]))
    if name.startswith("_scaled_dot_product") and "backward" not in name:
        query, key, value = args[:3]
        return int(math.prod(query.shape[:-1]) * key.shape[-2] * (query.shape[-1] + value.shape[-1]))
    if name in ("embedding", "_embedding_bag", "_embedding_bag_forward_only"):
        table, indices = args[:2]
        return int(indices.numel() * table.shape[-1])
    return 0


def _cost_per_multiply_add(args: Any, frozen_addresses: set[int]) -> int:
    torch = sys.modules["torch"]
    tensors = [argument for argument in args if isinstance(argument, torch.Tensor)]
    if not any(tensor.requires_grad for tensor in tensors):
        return 2
    matrices = [tensor for tensor in tensors if tensor.dim() > 1 and tensor.layout == torch.strided]
    return 4 if any(matrix.data_ptr() in frozen_addresses for matrix in matrices) else 6
