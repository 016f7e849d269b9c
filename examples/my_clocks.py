"""A rule for the phones' clock speeds. Run: twolayerchain compare my-clocks.yaml"""

import numpy as np
from numpy.typing import ArrayLike

from twolayerchain import Devices, serve

# The share of its speed at which a Pixel 3a needs the least energy per cycle. Other phones may differ.
BEST_SHARE = 0.867


def allocate(devices: Devices) -> ArrayLike:
    """Returns each training frequency in Hz. Nobody falls behind the slowest phone, for which the episode waits."""
    return np.maximum(BEST_SHARE * devices.speed, devices.speed.min())


serve(allocate=allocate)
