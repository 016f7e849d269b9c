"""Runs your own model in TwoLayerChainSim (`serve`), and studies from Python (`run`, `compare`, `sweep`, `plan`)."""

# Imported first: it redirects standard output, so that nothing printed from here on reaches the simulator's pipe.
from . import _pipe as _pipe
from ._serve import serve, task
from ._studies import Result, SimulatorError, compare, plan, run, sweep

__all__ = ["Result", "SimulatorError", "compare", "plan", "run", "serve", "sweep", "task"]
