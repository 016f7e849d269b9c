"""Times one update of the built-in trainer beside numpy and PyTorch, in processor time on one thread.

    python tests/overhead/update.py [options of `dotnet run`, such as --no-build]

An update trains the network 784-32-10 on 300 samples for 2 epochs, by SGD with batches of 32, and returns the change of
the parameters. The trainers take turns, so that a change of the machine's load affects them alike.
"""

from __future__ import annotations

import os

# The libraries read these variables when they are imported.
os.environ.update(OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1", MKL_NUM_THREADS="1", VECLIB_MAXIMUM_THREADS="1")

import platform
import re
import subprocess
import sys
import time
from functools import partial
from pathlib import Path
from typing import Any, Callable

import numpy as np
import torch
from numpy.typing import NDArray

SAMPLES, BATCH, EPOCHS, RATE = 300, 32, 2, 0.1
TURNS, WARM_UP_TURNS, UPDATES_PER_TURN = 15, 5, 50
PROJECT = Path(__file__).resolve().parents[1] / "TwoLayerChainSim.Benchmarks"

Arrays = list[NDArray[Any]]

generator = np.random.default_rng(1)
IMAGES = generator.random((SAMPLES, 784), np.float32)
LABELS = generator.integers(10, size=SAMPLES)
START = [generator.normal(0, 0.05, shape).astype(np.float32) for shape in ((784, 32), (32,), (32, 10), (10,))]


def draw_batches() -> Arrays:
    orders = [generator.permutation(SAMPLES) for _ in range(EPOCHS)]
    return [order[first : first + BATCH] for order in orders for first in range(0, SAMPLES, BATCH)]


def train_with_numpy(batches: Arrays) -> Arrays:
    hidden_weights, hidden_bias, weights, bias = model = [part.copy() for part in START]
    for batch in batches:
        images = IMAGES[batch]
        hidden = np.maximum(images @ hidden_weights + hidden_bias, 0)
        outputs = hidden @ weights + bias
        error = np.exp(outputs - outputs.max(axis=1, keepdims=True))
        error /= error.sum(axis=1, keepdims=True)
        error[np.arange(len(batch)), LABELS[batch]] -= 1
        error *= RATE / len(batch)
        hidden_error = (error @ weights.T) * (hidden > 0)
        weights -= hidden.T @ error
        bias -= error.sum(axis=0)
        hidden_weights -= images.T @ hidden_error
        hidden_bias -= hidden_error.sum(axis=0)
    return [part - start for part, start in zip(model, START)]


def train_with_torch(batches: Arrays) -> Arrays:
    hidden_weights, hidden_bias, weights, bias = model = [torch.tensor(part, requires_grad=True) for part in START]
    optimiser = torch.optim.SGD(model, lr=RATE)
    for batch in batches:
        optimiser.zero_grad()
        hidden = torch.addmm(hidden_bias, torch.from_numpy(IMAGES[batch]), hidden_weights).relu()
        outputs = torch.addmm(bias, hidden, weights)
        torch.nn.functional.cross_entropy(outputs, torch.from_numpy(LABELS[batch])).backward()
        optimiser.step()
    return [part.detach().numpy() - start for part, start in zip(model, START)]


def time_library(train: Callable[[Arrays], Arrays]) -> float:
    start = time.process_time()
    for _ in range(UPDATES_PER_TURN):
        train(draw_batches())
    return time.process_time() - start


def time_built_in(timer: subprocess.Popen[str]) -> float:
    assert timer.stdout is not None
    print(UPDATES_PER_TURN, file=timer.stdin, flush=True)
    for line in timer.stdout:
        try:
            return float(line)
        except ValueError:
            print(line, end="", file=sys.stderr)  # A message of the build.
    raise SystemExit(f"{PROJECT.name} ended without an answer")


def find_processor() -> str:
    description = Path("/proc/cpuinfo")
    name = re.search(r"model name\s*: (.*)", description.read_text()) if description.exists() else None
    return name[1] if name else platform.processor()


def main() -> None:
    # The gradients for numpy are written by hand, so PyTorch checks them.
    batches = draw_batches()
    for actual, expected in zip(train_with_numpy(batches), train_with_torch(batches)):
        np.testing.assert_allclose(actual, expected, atol=1e-4)

    command = ["dotnet", "run", "-c", "Release", "--project", str(PROJECT), *sys.argv[1:], "--", "--time-updates"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as timer:
        trainers = {
            "built-in": partial(time_built_in, timer),
            f"numpy {np.__version__}": partial(time_library, train_with_numpy),
            f"PyTorch {torch.__version__}": partial(time_library, train_with_torch),
        }
        seconds = [[measure() for measure in trainers.values()] for _ in range(WARM_UP_TURNS + TURNS)]
    milliseconds = 1e3 * np.array(seconds[WARM_UP_TURNS:]).T / UPDATES_PER_TURN
    print(f"{find_processor()}; medians of {TURNS} turns of {UPDATES_PER_TURN} updates\n")
    print("| trainer | time per update | range | relative to built-in |\n|---|---|---|---|")
    for name, times in zip(trainers, milliseconds):
        ratio = np.median(times / milliseconds[0])
        print(f"| {name} | {np.median(times):.2f} ms | {times.min():.2f} to {times.max():.2f} ms | {ratio:.2f} |")


if __name__ == "__main__":
    main()
