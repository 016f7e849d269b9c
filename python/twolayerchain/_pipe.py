"""The pipe to the simulator.

A frame is a byte for its kind, the length of the body as an unsigned 32-bit number, and the body; all numbers are little-endian.
The simulator asks over standard input, and the answer has the kind of the request. docs/write-your-own.md has the table.
"""

from __future__ import annotations

import os
import queue
import random
import signal
import struct
import sys
import threading
from contextlib import suppress
from importlib.machinery import PathFinder
from typing import Any, BinaryIO, Optional, Tuple, Union

import numpy as np

Buffer = Union[bytes, bytearray, memoryview, np.ndarray]

_SEED = os.environ.get("TWOLAYERCHAIN_SEED")
_output: Optional[BinaryIO] = None


def seed(value: int, on_cpu: bool = False) -> None:
    """Seeds every source of random numbers that a training may use."""
    random.seed(value)
    np.random.seed(value % 2**32)
    torch = sys.modules.get("torch")
    if torch is not None:
        on_cpu = on_cpu and not torch.cuda.is_initialized()
        # torch.manual_seed records a stack trace for each kind of accelerator, which takes as long as a small training.
        (torch.default_generator if on_cpu else torch).manual_seed(value % 2**63)


class _SeedsTorch:
    """Seeds PyTorch when it is imported after this package; on its own it draws another model in every process."""

    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> Any:
        spec: Any = PathFinder.find_spec(name, path, target) if name == "torch" else None
        if spec is not None and spec.loader is not None:
            load = spec.loader.exec_module

            def load_and_seed(torch: Any) -> None:
                load(torch)
                torch.manual_seed(int(_SEED or 0) % 2**63)

            spec.loader.exec_module = load_and_seed
        return spec


def _widen(pipe: int) -> None:
    """Lets a pipe of Linux hold 1 MB instead of 64 kB, so that a model crosses it in a few pieces."""
    with suppress(ImportError, AttributeError, OSError):
        import fcntl

        fcntl.fcntl(pipe, fcntl.F_SETPIPE_SZ, 1 << 20)


if _SEED is not None:  # Started by the simulator: standard output is the pipe, and what is printed goes to standard error.
    _output = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the simulator, which ends this program.
    seed(int(_SEED))
    sys.meta_path.insert(0, _SeedsTorch)
    _widen(0)
    _widen(_output.fileno())


class Pipe:
    """Requests in, answers out. When the simulator is gone, the program ends, whatever it is doing."""

    def __init__(self) -> None:
        if _output is None:
            raise SystemExit(
                "This program is started by the simulator: name it in a scenario as  learning: {program: [python, "
                f"{os.path.basename(sys.argv[0]) or 'my_model.py'}]}}  and run  twolayerchain compare SCENARIO"
            )
        self._output: BinaryIO = _output
        self._input = open(0, "rb", buffering=0, closefd=False)  # A buffer would be locked when the program ends.
        self._requests: "queue.SimpleQueue[Tuple[str, bytearray]]" = queue.SimpleQueue()
        threading.Thread(target=self._listen, daemon=True).start()

    def request(self) -> Tuple[str, bytearray]:
        """The next request: its kind and its body."""
        return self._requests.get()

    def answer(self, kind: str, *parts: Buffer) -> None:
        """Answers a request."""
        views = [memoryview(part).cast("B") for part in parts]
        self._output.write(struct.pack("<cI", kind.encode(), sum(view.nbytes for view in views)))
        for view in views:
            self._output.write(view)
        self._output.flush()

    def _listen(self) -> None:
        while True:
            kind, length = struct.unpack("<cI", self._read(5))
            self._requests.put((kind.decode("latin-1"), self._read(length)))

    def _read(self, count: int) -> bytearray:
        data = bytearray(count)
        view = memoryview(data)
        while view.nbytes > 0:
            read = self._input.readinto(view)
            if not read:
                os._exit(0)
            view = view[read:]
        return data
