"""The connection to the simulator, and the seeding of random numbers.

The simulator sends requests on standard input and reads answers from standard output. Both are frames: one byte for
the kind, the body's length as an unsigned 32-bit number, and the body. All numbers are little-endian, and an answer
has the kind of its request. docs/reference/program-protocol.md lists the kinds.

Importing this module in a program that the simulator started takes over both streams.
"""

from __future__ import annotations

import os
import queue
import random
import struct
import sys
import threading
from contextlib import suppress
from importlib.machinery import PathFinder
from typing import Any, Callable, Union

import numpy as np

from . import _lifetime

Buffer = Union[bytes, bytearray, memoryview, "np.ndarray[Any, Any]"]

VERSION = 1

_HEADER = struct.Struct("<cI")
_STDIN, _STDOUT, _STDERR = 0, 1, 2
_PIPE_CAPACITY = 1 << 20

# The simulator sets the seed. The second variable tells child processes that their parent holds the connection.
_SEED_VARIABLE = "TWOLAYERCHAIN_SEED"
_CONNECTED_VARIABLE = "TWOLAYERCHAIN_CONNECTED"


def seed(value: int, on_cpu: bool = False) -> None:
    """Seeds `random`, numpy and, if it is imported, PyTorch.

    on_cpu: whether the model is on the CPU, so that PyTorch's accelerators need no seed.
    """
    random.seed(value)
    np.random.seed(value % 2**32)
    torch = sys.modules.get("torch")
    if torch is None:
        return
    if on_cpu and not torch.cuda.is_initialized():
        # torch.manual_seed records a stack trace for each kind of accelerator, which is as slow as a small training.
        torch.default_generator.manual_seed(value % 2**63)
    else:
        torch.manual_seed(value % 2**63)


def seed_from_environment() -> None:
    """Seeds the generators with the seed of the process, if the simulator started it."""
    if _SEED_VARIABLE in os.environ:
        seed(int(os.environ[_SEED_VARIABLE]))


def _seed_entropy() -> None:
    """Makes `default_rng()` follow the seed until the first request, so that all processes get the same data."""
    # A text as the seed gives other numbers than those of the module `random`.
    vars(np.random.bit_generator)["randbits"] = random.Random(os.environ[_SEED_VARIABLE]).getrandbits
    if sys.platform != "win32":
        os.register_at_fork(after_in_child=_restore_entropy)  # Workers must not all draw the same numbers.


def _restore_entropy() -> None:
    vars(np.random.bit_generator)["randbits"] = random.SystemRandom().getrandbits


def is_connected() -> bool:
    """Returns whether this process holds the connection to the simulator."""
    return _pipes is not None


def is_worker() -> bool:
    """Returns whether `multiprocessing` started this process. A spawned worker imports the user's script again."""
    multiprocessing = sys.modules.get("multiprocessing")
    return multiprocessing is not None and multiprocessing.current_process().name != "MainProcess"


class _TorchSeeder:
    """An import hook that seeds PyTorch, which would otherwise draw another initial model in every process."""

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> Any:
        spec: Any = PathFinder.find_spec(name, path, target) if name == "torch" else None
        if spec is not None and spec.loader is not None:
            load = spec.loader.exec_module

            def load_and_seed(torch: Any) -> None:
                load(torch)
                torch.manual_seed(int(os.environ[_SEED_VARIABLE]) % 2**63)

            spec.loader.exec_module = load_and_seed
        return spec


def _take_over_standard_streams() -> tuple[int, int]:
    """Moves the simulator's pipes to private file descriptors and returns them: requests, answers.

    Afterwards the program and its children print to standard error and read an empty standard input.
    """
    requests, answers = os.dup(_STDIN), os.dup(_STDOUT)
    os.dup2(_STDERR, _STDOUT)
    with open(os.devnull, "rb") as empty:
        os.dup2(empty.fileno(), _STDIN)
    _enlarge(requests, answers)
    return requests, answers


def _enlarge(*pipes: int) -> None:
    if sys.platform == "linux":
        import fcntl

        # A model crosses a larger pipe in fewer pieces. Python 3.9 lacks the constant.
        for pipe in pipes:
            with suppress(AttributeError, OSError):
                fcntl.fcntl(pipe, fcntl.F_SETPIPE_SZ, _PIPE_CAPACITY)


def _connect() -> tuple[int, int] | None:
    """Prepares a process below the simulator. Returns the pipes, or None if this process has no connection."""
    if _SEED_VARIABLE not in os.environ:
        return None
    sys.meta_path.insert(0, _TorchSeeder())
    if is_worker() or _CONNECTED_VARIABLE in os.environ:
        return None
    os.environ[_CONNECTED_VARIABLE] = "1"
    requests, answers = _take_over_standard_streams()
    _lifetime.prepare(answers)
    _seed_entropy()
    return requests, answers


_pipes = _connect()


class Pipe:
    """The program's end of the connection. The program exits when the simulator closes the other end."""

    def __init__(self) -> None:
        if _pipes is None:
            raise SystemExit(_explain_missing_connection())
        self.on_end: Callable[[], None] = lambda: None
        """Called after the last request, before the program exits."""
        requests, answers = _pipes
        # Unbuffered, because the listening thread would hold a buffer's lock when the interpreter exits.
        self._input = os.fdopen(requests, "rb", buffering=0, closefd=False)
        self._output = os.fdopen(answers, "wb", closefd=False)
        # None in the queue marks the end of the input.
        self._requests: queue.SimpleQueue[tuple[str, bytearray] | None] = queue.SimpleQueue()
        self._is_idle = threading.Event()
        self._listener = threading.Thread(target=self._listen, daemon=True)

    def request(self) -> tuple[str, bytearray]:
        """Waits for the next request and returns its kind and body. Raises SystemExit after the last one."""
        self._is_idle.set()
        if self._listener.ident is None:
            _restore_entropy()
            self._listener.start()
        request = self._requests.get()
        if request is None:
            self.on_end()
            raise SystemExit(0)
        self._is_idle.clear()
        return request

    def answer(self, kind: str, *parts: Buffer) -> None:
        """Sends an answer whose body is the concatenation of the parts."""
        views = [memoryview(part.data if isinstance(part, np.ndarray) else part).cast("B") for part in parts]
        self._output.write(_HEADER.pack(kind.encode(), sum(view.nbytes for view in views)))
        for view in views:
            self._output.write(view)
        self._output.flush()

    def _listen(self) -> None:
        """Reads requests on a separate thread, so that the end of the input is noticed during a long training."""
        for request in iter(self._read_request, None):
            self._requests.put(request)
        self._requests.put(None)
        # The main thread may need a moment to return from its last answer.
        _lifetime.enforce_exit(is_busy=not self._is_idle.wait(timeout=1))

    def _read_request(self) -> tuple[str, bytearray] | None:
        try:
            kind, length = _HEADER.unpack(self._read(_HEADER.size))
            return kind.decode("latin-1"), self._read(length)
        except EOFError:
            return None

    def _read(self, count: int) -> bytearray:
        data = bytearray(count)
        remaining = memoryview(data)
        while remaining.nbytes > 0:
            received = self._input.readinto(remaining)
            if not received:
                raise EOFError
            remaining = remaining[received:]
        return data


def _explain_missing_connection() -> str:
    if _SEED_VARIABLE in os.environ:
        return 'A child process of the learning program called serve: put that call under  if __name__ == "__main__":'
    script = os.path.basename(sys.argv[0]) or "my_model.py"
    return (
        "This program is started by the simulator: name it in a scenario as  "
        f"learning: {{program: [python, {script}]}}  and run  twolayerchain compare SCENARIO"
    )
