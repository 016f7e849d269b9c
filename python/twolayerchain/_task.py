"""The description of the current request, which a program reads as `twolayerchain.task`."""

from __future__ import annotations

from typing import Any, Callable

import numpy as np


class Task:
    """The request that `train`, `score`, `aggregate` or `attack` is serving."""

    episode: int = 0
    """Number of the episode, from 1."""
    device: int = 0
    """Number of the device; negative when a MEC node (edge server) trains."""
    is_malicious: bool = False
    """Whether `train` serves a malicious device that attacks in this episode. It is false in `score`."""
    samples: Any = None
    """The samples passed to `train` or `score`."""
    labels: Any = None
    """The labels passed to `train` or `score`."""
    is_test: bool = False
    """Whether `score` is called on the test set."""
    classes: tuple[Any, ...] = ()
    """The original label of each class if the labels of `data` had to be numbered; otherwise empty."""
    devices: Any = None
    """The ascending ids of the rows of `updates` in `aggregate`, and of `own_updates` in `attack`.

    All rules see the same ids. The result of site n has the id -1 - n.
    """
    honest_devices: Any = None
    """In `attack`, the ascending ids of the rows of `honest`. Devices that are away or drop out have no row."""
    call: str = ""
    """In `aggregate`, which call this is: "at-site", "over-sites" or, where sites do not combine, "over-devices"."""
    site: int | None = None
    """The number of the site in a call at a site, and in an attack that knows only its cell; otherwise None."""
    model: Any = None
    """In `attack`, the global model from which the updates start."""
    own_updates: Any = None
    """In `attack`, the update that each of the attackers has trained, one per row."""
    strength: float = 1
    """In `attack`, the value of `attacks.update-strength`."""
    dropped: Any = None
    """`aggregate` may set this to the updates that it leaves out: a boolean for each row, or their ids."""
    trainable: Any = None
    """In `aggregate`, a boolean for each column of `updates`. It is false for statistics, such as BatchNorm's."""
    _ask: Callable[..., bytearray] | None = None  # Puts a question to the simulator, while a rule runs.

    def score(self, model: Any, on: Any = None) -> tuple[Any, Any]:
        """In a rule, returns the accuracy and the mean loss of any model on a MEC node's validation samples.

        on: ids of devices. The result is then two arrays, with the scores on each device's own samples.
            An attacker uses its tampered labels.
        """
        if self._ask is None:
            raise RuntimeError("task.score works only in a rule, such as aggregate")
        vector = np.asarray(model, np.float32).tobytes()
        if on is None:
            accuracy, loss = np.frombuffer(self._ask(b"S", vector), "<f8").tolist()
            return accuracy, loss
        given = np.atleast_1d(on)
        if given.ndim != 1 or given.dtype.kind not in "iuf" or not np.array_equal(given, given.astype("<i4")):
            raise TypeError(f"score got on={on!r:.50}; pass a list or array of ids, such as ids[mask]")
        head = np.array([given.size, *given], "<i4").tobytes()
        scores = np.frombuffer(self._ask(b"D", head, vector), "<f8")
        return scores[0::2], scores[1::2]


task = Task()
