"""Answers the simulator's requests for the updates of malicious devices with the user's attack."""

from __future__ import annotations

import struct
from contextlib import suppress
from typing import Any

import numpy as np
from numpy.typing import NDArray

from . import _calls, _pipe
from ._task import task

# The flags in the answer to the `H` frame that announce an attack, and ask for the ids of the honest rows.
_FLAGS = 1 << 16 | 1 << 18

_HEADER = struct.Struct("<d7i")


class Attacker:
    """Applies the user's attack. An attack that is a class gets one instance for each task of a run."""

    def __init__(self, attack: Any) -> None:
        if attack is not None and not callable(attack):
            raise SystemExit(f"serve: attack is {attack!r:.80}; pass a function that takes the honest updates")
        self._attack = _calls.Instances(attack)
        self.flags = 0 if attack is None else _FLAGS

    def answer(self, pipe: _pipe.Pipe, body: bytearray) -> None:
        """Answers a `K` frame."""
        _, _, task_number, episode, site, *_ = _HEADER.unpack_from(body)
        title = f"attack{'' if site < 0 else f' at site {site}'}, task {task_number}, episode {episode}"
        _calls.answer(pipe, "K", title, lambda: (self._apply(body),))

    def _apply(self, body: bytearray) -> NDArray[Any]:
        task.strength, run, task_number, task.episode, site, seed, honest, attackers = _HEADER.unpack_from(body)
        _pipe.seed(seed, on_cpu=True)
        task.site = None if site < 0 else site
        ids = np.frombuffer(body, np.int32, attackers + honest, offset=_HEADER.size)
        task.devices, task.honest_devices = ids[:attackers], ids[attackers:]
        vectors = np.frombuffer(body, np.float32, offset=_HEADER.size + ids.nbytes)
        rows = vectors.reshape(1 + honest + attackers, -1)
        task.model, task.own_updates = rows[0], rows[1 + honest :]
        result = self._attack.get(run, task_number)(rows[1 : 1 + honest])
        return _to_updates(result, attackers, rows.shape[1])


def _to_updates(result: Any, attackers: int, size: int) -> NDArray[Any]:
    updates = None
    with suppress(TypeError, ValueError), np.errstate(over="ignore"):
        updates = None if result is None else np.asarray(result, np.float32)
    if updates is None or updates.shape not in ((size,), (1, size), (attackers, size)):
        raise TypeError(
            f"it returned {_calls.describe(result)}; "
            f"return one update of shape ({size},), or one row for each attacker: ({attackers}, {size})"
        )
    return np.ascontiguousarray(updates.ravel())
