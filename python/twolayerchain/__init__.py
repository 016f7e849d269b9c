"""Runs your own model or rule in TwoLayerChainSim (`serve`), and the simulator's commands, such as `compare`."""

# Imported first: it redirects standard output, so that nothing printed from here on reaches the simulator's pipe.
from . import _pipe as _pipe
from ._rules import Devices
from ._serve import serve
from ._studies import Explanation, Result, SimulatorError, compare, plan, run, stress, sweep, why
from ._task import task

_pipe.seed_from_environment()

__all__ = [
    "Devices",
    "Explanation",
    "Result",
    "SimulatorError",
    "compare",
    "plan",
    "run",
    "serve",
    "stress",
    "sweep",
    "task",
    "why",
]
