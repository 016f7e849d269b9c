"""Controllers that choose who trains, and how fast. Their scoring takes no simulated time, unlike a real site's."""

import sys

import numpy as np

from twolayerchain import Devices, serve


def choose_best(devices: Devices, values: "np.typing.ArrayLike", share: float = 0.5) -> np.ndarray:
    order = np.lexsort((np.random.random(len(devices)), values))  # Ties are broken at random.
    return devices.ids[order[-max(1, round(share * len(devices))) :]]


def power_of_choice(devices: Devices) -> np.ndarray:
    """Draws three quarters of the devices, and takes those with the highest last loss (after Cho et al. 2020)."""
    is_drawn = np.random.permutation(len(devices)) < 0.75 * len(devices)
    return choose_best(devices, np.where(is_drawn, np.nan_to_num(devices.last_loss, nan=np.inf), -np.inf))


def bandit(devices: Devices) -> np.ndarray:
    """Upper confidence bounds. A device is rewarded mainly for a short delay, and for its contribution."""
    if devices.episode == 1:
        return devices.ids  # One episode tries them all.
    if devices.used.sum() > 1:
        # The contribution is the rise of the validation loss when an update is taken out of the mean.
        ids, weights, updates = devices.ids[devices.used], devices.samples[devices.used], devices.updates[devices.used]
        mean = weights @ updates / weights.sum()
        without = devices.model - (updates - mean) * (weights / (weights.sum() - weights))[:, None]
        rises = np.array([devices.score(model)[1] for model in without]) - devices.score(devices.model)[1]
        for device, rise, delay in zip(ids, rises, delays := devices.delay[devices.used]):
            devices.state.setdefault(device, []).append(0.2 * (rise > 0) + 0.8 * delays.min() / delay)
    past = [devices.state.get(device, [0]) for device in devices.ids]  # For each id, its rewards so far.
    return choose_best(devices, [np.mean(one) + 0.3 * np.sqrt(np.log(devices.episode) / len(one)) for one in past])


if "power-of-choice" in sys.argv:
    serve(select=power_of_choice)
else:  # The chosen phones run at the most frugal speed of a Pixel 3a, but not below the slowest of them.
    serve(select=bandit, allocate=lambda devices: np.maximum(0.867 * devices.speed, devices.speed.min()))
