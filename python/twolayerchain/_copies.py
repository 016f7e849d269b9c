"""Copies a started learning program by forking it, so that its libraries are imported only once.

The original process never trains. It answers each `C` frame with a copy, which gets its own pipes to the simulator
and either continues from the call of `serve`, or runs the script again with another seed.
"""

from __future__ import annotations

import atexit
import gc
import json
import logging
import os
import re
import runpy
import stat
import struct
import sys
import tempfile
import traceback
import weakref
from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn

from . import _lifetime, _pipe

FLAG = 512 if sys.platform == "linux" else 0
"""The flag in the answer to the `H` frame that announces the `C` frame."""

_PACKAGE = "twolayerchain"
_STATELESS_DEVICES = ("/dev/null", "/dev/random", "/dev/urandom")
_STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep
_ARGUMENTS = list(sys.argv)

# The model of the original process, in a copy that runs the script again.
_original_net: Any = None


class Copier:
    """Answers the `C` frames of one process."""

    def __init__(self, pipe: _pipe.Pipe, net: Any = None) -> None:
        if net is not None and net is _original_net:
            raise SystemExit("an installed package holds the model, so only a new process can draw another one")
        self._pipe = pipe
        self._net = net
        self._is_prepared = False
        self._folders: list[tempfile.TemporaryDirectory[Any]] = []
        self._finalizers: list[Any] = []

    def answer(self, body: bytearray) -> None:
        """Makes a copy, or answers with the reason why it cannot. Returns in the original and in the copy."""
        request = json.loads(body)
        try:
            obstacle = None if self._is_prepared else self._prepare()
            descriptors = [] if obstacle else _open_pipes(request["pipes"])
            is_copy = not obstacle and _fork(status=descriptors[3])
        except OSError as error:
            obstacle = f"forking failed ({error.strerror})"
        if obstacle:
            self._pipe.answer("C", obstacle.encode(errors="replace"))
        elif is_copy:
            self._start_copy(descriptors, request)
        else:
            for descriptor in descriptors:
                os.close(descriptor)
            self._pipe.on_end = self._exit_original
            self._pipe.answer("C")

    def _prepare(self) -> str | None:
        """Does the work that all copies share. Returns the reason why forking is unsafe, or None."""
        obstacle = _find_obstacle(self._pipe)
        if obstacle is None and "torch" in sys.modules:
            # PyTorch's first optimiser imports further modules, which takes as long as importing PyTorch.
            torch = sys.modules["torch"]
            torch.optim.SGD([torch.zeros(1, device="cpu", requires_grad=True)], lr=1)
            obstacle = _find_obstacle(self._pipe)
        if obstacle is None:
            _flush()  # Otherwise each copy would write the buffered text again.
            owners = gc.get_referrers(tempfile.TemporaryDirectory, weakref.finalize)
            self._folders = [item for item in owners if type(item) is tempfile.TemporaryDirectory]
            self._finalizers = [item for item in owners if type(item) is weakref.finalize]
            self._is_prepared = True
        return obstacle

    def _start_copy(self, descriptors: list[int], request: dict[str, Any]) -> None:
        requests, answers, errors, status = descriptors
        self._pipe.reconnect(requests, answers, errors)
        self._pipe.on_end = lambda: atexit.register(id, _QuickExit())
        _lifetime.adopt_copy()
        os.write(status, struct.pack("<i", os.getpid()))
        os.close(status)
        _separate_read_positions()

        # Later copies still need the temporary files, so only the original removes them.
        for finalizer in self._finalizers:
            finalizer.detach()
        for folder in self._folders:
            folder.cleanup = lambda: None  # type: ignore[method-assign]

        if request["environment"] is not None:
            global _original_net
            _original_net = self._net
            os.environ.update(request["environment"])
            os.chdir(request["folder"])
            _run_script_again()

    def _exit_original(self) -> NoReturn:
        """Exits without the script's exit handlers, which would overwrite the logs and checkpoints of the copies."""
        with suppress(ChildProcessError):
            while True:
                os.wait()
        for folder in self._folders:
            with suppress(OSError):
                folder.cleanup()
        os._exit(0)


class _QuickExit:
    """Skips the teardown of the interpreter, which takes a second with PyTorch, unless it has files to close.

    As the argument of an exit handler, the object is released after all handlers have run.
    """

    def __del__(self) -> None:
        if not _has_output_files():
            _flush()
            os._exit(0)


def _has_output_files() -> bool:
    files = [descriptor for descriptor, _ in _list_open_files() if stat.S_ISREG(os.fstat(descriptor).st_mode)]
    return any(_read_access_mode(descriptor) != os.O_RDONLY for descriptor in files)


def _flush() -> None:
    for stream in (sys.stdout, sys.stderr):
        with suppress(AttributeError, OSError, ValueError):
            stream.flush()
    if _has_output_files():  # Finding their objects takes a search of the whole heap.
        _lifetime.flush_open_files()


def _find_obstacle(pipe: _pipe.Pipe) -> str | None:
    """Returns what a copy would lack or share with other copies; None if forking is safe."""
    if os.environ.get("TWOLAYERCHAIN_FORK") == "0":
        return "TWOLAYERCHAIN_FORK is 0"
    torch = sys.modules.get("torch")
    if torch is not None and torch.cuda.is_initialized():
        return "it uses CUDA"
    # The allocator of pyarrow, which pandas may import, restarts its thread after a fork.
    threads = [task for task in Path("/proc/self/task").iterdir() if "jemalloc" not in (task / "comm").read_text()]
    if len(threads) > 1:
        return "it has started threads"
    with suppress(ChildProcessError):
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
        return "it has started processes"
    for descriptor, target in _list_open_files():
        kind = os.fstat(descriptor).st_mode
        is_inherited_pipe = stat.S_ISFIFO(kind) and os.get_inheritable(descriptor)
        is_one_way_file = stat.S_ISREG(kind) and _read_access_mode(descriptor) != os.O_RDWR
        if not (is_inherited_pipe or is_one_way_file or target in _STATELESS_DEVICES or descriptor in pipe.descriptors):
            return "it holds a connection, a device or a database open"
    if _uses_unmanaged_temporary_files():
        return "it uses mkdtemp or mkstemp instead of TemporaryDirectory"
    return None


def _uses_unmanaged_temporary_files() -> bool:
    """Returns whether the user's source creates files that the first copy to exit might delete for all others."""
    for name, module in list(sys.modules.items()):
        if name.partition(".")[0] != _PACKAGE and _is_own(module):
            with suppress(OSError):
                if re.search(rb"\bmk[ds]temp\b", Path(module.__dict__["__file__"]).read_bytes()):
                    return True
    return False


def _list_open_files() -> list[tuple[int, str]]:
    """Returns the file descriptors after the standard streams, each with the name of its file."""
    files = []
    for name in os.listdir("/proc/self/fd"):
        with suppress(FileNotFoundError):  # The descriptor of the listing itself is closed by now.
            files.append((int(name), os.readlink(f"/proc/self/fd/{name}")))
    return [file for file in files if file[0] > 2]


def _read_access_mode(descriptor: int) -> int:
    import fcntl  # Windows does not have this module.

    return fcntl.fcntl(descriptor, fcntl.F_GETFL) & os.O_ACCMODE


def _separate_read_positions() -> None:
    """Reopens the files that are open for reading. After a fork, all copies would move one position in each file."""
    for descriptor, _ in _list_open_files():
        if stat.S_ISREG(os.fstat(descriptor).st_mode) and _read_access_mode(descriptor) == os.O_RDONLY:
            own = os.open(f"/proc/self/fd/{descriptor}", os.O_RDONLY)
            os.lseek(own, os.lseek(descriptor, 0, os.SEEK_CUR), os.SEEK_SET)
            os.dup2(own, descriptor, inheritable=os.get_inheritable(descriptor))
            os.close(own)


def _open_pipes(pipes: list[list[str]]) -> list[int]:
    """Opens the simulator's pipes for requests, answers, error output and status. Each has a path and a name."""
    # In a container with process numbers of its own, the paths would lead to files of another process.
    if any(os.readlink(path) != name for path, name in pipes):
        raise OSError(0, "the simulator's pipes are not visible")
    return [os.open(path, os.O_WRONLY if index else os.O_RDONLY) for index, (path, _) in enumerate(pipes)]


def _fork(status: int) -> bool:
    """Returns True in a new process and False in this one.

    The simulator is not the parent of a copy, so a process between the two writes the copy's exit code to `status`.
    """
    with suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:  # Collects those that have ended.
            pass
    if os.fork():
        return False
    copy = -1
    try:
        copy = os.fork()
        if copy:
            os.closerange(0, status)
            os.closerange(status + 1, max(descriptor for descriptor, _ in _list_open_files()) + 1)
            code = os.waitstatus_to_exitcode(os.waitpid(copy, 0)[1])
            os.write(status, struct.pack("<i", code if code >= 0 else 128 - code))  # A signal, as shells report it.
    finally:
        if copy:
            os._exit(0)
    return True


def _run_script_again() -> NoReturn:
    """Runs the script and the user's own modules as a new process would. Installed packages stay imported."""
    main = sys.modules["__main__"]
    spec = main.__spec__
    own = {name.partition(".")[0] for name, module in list(sys.modules.items()) if _is_own(module)}
    own |= {spec.name.partition(".")[0]} if spec is not None else set()
    for name in list(sys.modules):
        # Importing this package seeds the generators, so it is imported again. Its modules hold the connection.
        if name == _PACKAGE or name.partition(".")[0] in own - {_PACKAGE, "__main__"}:
            del sys.modules[name]
    sys.argv[:] = _ARGUMENTS
    _pipe.seed_from_environment()

    code = 1

    def exit_now() -> None:
        logging.shutdown()
        _flush()
        _lifetime.terminate_orphans()
        os._exit(code)

    # Handlers run in reverse order, so this one ends the process before those of the script's first execution.
    atexit.register(exit_now)
    try:
        if spec is not None and spec.name != "__main__":
            runpy.run_module(spec.name, run_name="__main__", alter_sys=True)
        else:
            runpy.run_path(str(main.__file__), run_name="__main__")
    except SystemExit as request:
        if isinstance(request.code, str):
            print(request.code, file=sys.stderr)
        code = request.code if isinstance(request.code, int) else int(request.code is not None)
    except BaseException:
        traceback.print_exc()
    atexit._run_exitfuncs()  # A normal exit would also unwind the first execution's `with` and `finally` blocks.
    os._exit(code)


def _is_own(module: Any) -> bool:
    """Returns whether a module is Python source outside the standard library and the installed packages."""
    file = getattr(module, "__dict__", {}).get("__file__")
    if not isinstance(file, str) or not os.path.isabs(file) or not file.endswith(".py"):
        return False
    return not ("/site-packages/" in file or "/dist-packages/" in file or file.startswith(_STANDARD_LIBRARY))
