"""A poisoning attack, and an aggregation rule against it. Run: twolayerchain stress my-attack.yaml"""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from twolayerchain import serve, task


def attack(honest: NDArray[Any]) -> Any:
    """Points the right way, and so passes the update check, but pulls each median towards zero.

    `honest` has one row per honest update. Return one update for all attackers, or one row for each.
    `task` has the global `model`, the attackers' `own_updates`, the `episode` and `score`.
    """
    return 0.01 * honest.mean(axis=0)


def aggregate(model: NDArray[Any], updates: NDArray[Any], samples: NDArray[Any]) -> Any:
    """Drops very short updates, and takes the median of the others: at each site, and then over the sites."""
    lengths = np.linalg.norm(updates, axis=1)
    kept = lengths >= 0.2 * lengths.max()
    task.dropped = ~kept
    return model + np.median(updates[kept], axis=0)


serve(attack=attack, aggregate=aggregate)
