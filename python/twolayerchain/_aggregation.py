"""Answers the simulator's requests to aggregate updates with the user's rule."""

from __future__ import annotations

import struct
import zlib
from collections.abc import Sequence, Set
from contextlib import suppress
from typing import Any

import numpy as np
from numpy.typing import NDArray

from . import _calls, _pipe
from ._task import task

FLAG = 1
"""The flag in the answer to the `H` frame that announces a rule."""

_AT_SITES_FLAG = 1 << 17


class Aggregator:
    """Applies the user's rule. A class gets one instance for each task of a run, and one for each of its sites."""

    def __init__(self, rule: Any, statistics: Sequence[slice] = ()) -> None:
        self._rule = _calls.Instances(rule)
        self._statistics = statistics
        self.flags = 0 if rule is None else FLAG | _AT_SITES_FLAG

    def answer(self, pipe: _pipe.Pipe, parameters: NDArray[Any], body: bytearray) -> None:
        """Answers an `A` frame with the model that follows `parameters`."""
        task_number, episode, count = struct.unpack_from("<3i", body, offset=4)
        trailer = np.frombuffer(body, np.float32)[4 + count * (2 + parameters.size) :]
        site = int(trailer[0]) if trailer.size else None
        title = f"aggregate{'' if site is None else f' at site {site}'}, task {task_number}, episode {episode}"
        _calls.answer(pipe, "A", title, lambda: self._apply(parameters, body, site))

    def _apply(self, parameters: NDArray[Any], body: bytearray, site: int | None) -> tuple[NDArray[Any], bytes]:
        # The seed leaves out the number of the run, which depends on the order in which threads start.
        _pipe.seed(zlib.crc32(memoryview(body)[4:]), on_cpu=True)
        run, task_number, task.episode, count = struct.unpack_from("<4i", body)
        senders = np.frombuffer(body, np.int32, 2 * count, offset=16).reshape(count, 2)  # Device and samples.
        updates = np.frombuffer(body, np.float32, count * parameters.size, offset=16 + senders.nbytes)
        task.devices = senders[:, 0].copy()
        task.site = site
        task.call = "at-site" if site is not None else "over-sites" if senders[0, 0] < 0 else "over-devices"
        task.dropped = None
        task.trainable = np.ones(parameters.size, bool)
        for place in self._statistics:
            task.trainable[place] = False
        # The rule gets a copy: it may change its argument, and later requests may start from the same model.
        rule = self._rule.get(run, (task_number, site))
        result = rule(parameters.copy(), updates.reshape(count, -1), senders[:, 1])
        return _to_model(result, parameters.size), _encode_dropped(task.dropped, senders[:, 0])


def _to_model(result: Any, size: int) -> NDArray[Any]:
    if isinstance(result, tuple) and len(result) == 2 and np.size(result[0]) == size:
        raise TypeError("it returned a pair; return only the next global model, and set task.dropped")
    model = None
    with suppress(TypeError, ValueError):
        model = None if result is None else np.asarray(result, np.float32)
    if model is None or model.size != size:
        raise TypeError(f"it returned {_calls.describe(result)}; return the next global model, of {size} parameters")
    return np.ascontiguousarray(model.ravel())


def _encode_dropped(dropped: Any, ids: NDArray[Any]) -> bytes:
    """Returns a byte for each update that is 1 if the rule dropped it; nothing if the rule does not say."""
    if dropped is None:
        return b""
    values = np.asarray(sorted(dropped) if isinstance(dropped, Set) else dropped)
    if values.dtype.kind == "b" and values.shape == ids.shape:
        return values.tobytes()
    flags = np.isin(ids, values) if values.ndim == 1 and values.dtype.kind in "iuf" else None
    if flags is None or flags.sum() != values.size:  # Also rejects a mask of zeros and ones.
        raise ValueError(
            f"task.dropped is {_calls.describe(dropped)}; "
            f"set it to a boolean for each of the {ids.size} updates, or to some ids of task.devices"
        )
    return flags.tobytes()
