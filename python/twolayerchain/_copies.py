"""Forks the processes of a learning program from a template, an interpreter that runs none of the user's code.

The template answers each `C` frame with a copy. The copy gets its own standard streams, and Python then runs the
user's script in it as in a new process. This module is loaded before the package and cannot import it.
"""

from __future__ import annotations

import atexit
import gc
import io
import json
import os
import struct
import sys
import weakref
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Callable, NoReturn

if TYPE_CHECKING:
    from ._libraries import Libraries

_HEADER = struct.Struct("<cI")

# Version 1 of the protocol, no model, and only the flag that announces the `C` frame.
_HELLO = struct.pack("<iidiii", 1, 0, 0, 512, 0, 0)

_SIMULATOR_VARIABLE = "TWOLAYERCHAIN_SIMULATOR_PID"
_STDIN, _STDOUT, _STDERR = 0, 1, 2


class _Teardown:
    """Skips the dismantling of a copy's interpreter if it has no effect. With PyTorch it takes up to a second."""

    def __init__(self) -> None:
        self.has_served_all = False
        """Whether the requests have ended. Until then, the simulator reports the exit code."""
        self._is_last_handler = False
        self._copy = -1
        self._streams = {os.devnull}
        self._inherited_files: set[str] = set()

    def register(self) -> None:
        """Registers the exit handler before those of the libraries and the script, so that it runs after them."""
        self._is_last_handler = atexit._ncallbacks() == 0
        atexit.register(self._finish)

    def enter_copy(self) -> None:
        """Notes what the copy has before its script runs."""
        self._copy, self._inherited_files = os.getpid(), _list_mapped_files()
        self._streams.update(name for name in _list_open_files().values() if name.startswith("pipe:"))

    def _finish(self) -> None:
        if not self.has_served_all or os.getpid() != self._copy or self._has_effect():
            gc.unfreeze()  # Frozen objects would keep the script's variables alive, and its files unflushed.
        elif self._is_last_handler:
            os._exit(0)

    def _has_effect(self) -> bool:
        """Returns whether the script has left a file open, has a finalizer, or has loaded native code of its own."""
        kinds = set(map(type, gc.get_objects())) - {io.FileIO, io.BufferedReader, io.BufferedWriter, io.TextIOWrapper}
        installations = (sys.prefix + os.sep, sys.base_prefix + os.sep)
        return (
            any(hasattr(kind, "__del__") for kind in kinds)
            or not self._streams.issuperset(_list_open_files().values())
            or any(not file.startswith(installations) for file in _list_mapped_files() - self._inherited_files)
        )


teardown = _Teardown()


def serve_copies(libraries: Libraries) -> None:
    """Serves as the template. Returns in each copy, or at once if this process is not connected to the simulator."""
    if not _is_connected():
        return
    del os.environ[_SIMULATOR_VARIABLE]
    folders = os.environ["PYTHONPATH"].split(os.pathsep)
    os.environ["PYTHONPATH"] = os.pathsep.join(folder for folder in folders if folder != os.path.dirname(__file__))

    # The template must never return, because Python would go on to run the script.
    with suppress(BaseException):
        _answer_requests(libraries)
        return
    _exit_template()


def _is_connected() -> bool:
    """Returns whether the standard streams lead to the simulator, whose pipes a container would hide."""
    try:
        pipes = {name for name in _list_open_files(os.environ[_SIMULATOR_VARIABLE]).values() if name[:5] == "pipe:"}
        own = _list_open_files()
        return own[_STDIN] in pipes and own[_STDOUT] in pipes
    except (KeyError, OSError):
        return False


def _answer_requests(libraries: Libraries) -> None:
    """Returns in each copy. Raises an error in the template when its input ends."""
    with open(os.dup(_STDIN), "rb") as requests, open(os.dup(_STDOUT), "wb", buffering=0) as answers:
        os.dup2(_STDERR, _STDOUT)  # A library may print when it is imported.
        teardown.register()
        obstacle = _load(libraries.load_leading)
        while True:
            kind, length = _HEADER.unpack(requests.read(_HEADER.size))
            body = requests.read(length)
            answer = _HELLO
            if kind == b"C":
                request = json.loads(body)
                if request["libraries"]:
                    obstacle = _load(partial(libraries.load, request["libraries"]))
                try:
                    if not obstacle and _make_copy(request["pipes"]):
                        os.environ.update(request["environment"])
                        libraries.enter_copy()
                        teardown.enter_copy()
                        return
                except OSError as error:
                    obstacle = f"forking failed ({error.strerror})"
                answer = obstacle.encode(errors="replace")
            answers.write(_HEADER.pack(kind, len(answer)) + answer)


def _load(import_libraries: Callable[[], str]) -> str:
    """Imports the libraries. Returns the reason why forking is unsafe afterwards, or an empty string."""
    # The libraries' objects live to the end. A collection that visited them would make a copy duplicate their memory.
    gc.disable()
    obstacle = import_libraries()
    gc.freeze()
    gc.enable()
    sys.stdout.flush()  # Otherwise each copy would send the buffered text to the simulator.
    if "torch" in sys.modules and sys.modules["torch"].cuda.is_initialized():
        return "its libraries start CUDA when they are imported"
    for thread in set(os.listdir("/proc/self/task")) - {str(os.getpid())}:
        with suppress(OSError), open(f"/proc/self/task/{thread}/comm") as name:
            # The allocator of pyarrow, which pandas may import, restarts its thread after a fork.
            if "jemalloc" not in name.read():
                return "its libraries start threads when they are imported"
    return obstacle


def _make_copy(pipes: list[str]) -> bool:
    """Returns True in a copy and False in the template.

    pipes: the paths of the copy's standard input, output and error, and of the pipe for its id and its exit code.
    """
    *streams, status = [os.open(path, os.O_WRONLY if index else os.O_RDONLY) for index, path in enumerate(pipes)]
    is_copy = _fork(status)
    if is_copy:
        os.setsid()  # The simulator ends a copy together with its children.
        for number, stream in enumerate(streams):
            os.dup2(stream, number)
        os.write(status, struct.pack("<i", os.getpid()))

        # All copies use the temporary files of the libraries, so only the template removes them.
        for finalizer in list(getattr(weakref.finalize, "_registry", ())):
            finalizer.detach()
    for descriptor in (*streams, status):
        os.close(descriptor)
    return is_copy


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
            os.closerange(status + 1, max(_list_open_files()) + 1)
            code = os.waitstatus_to_exitcode(os.waitpid(copy, 0)[1])
            os.write(status, struct.pack("<i", code if code >= 0 else 128 - code))  # A signal, as shells report it.
    finally:
        if copy:
            os._exit(0)
    return True


def _exit_template() -> NoReturn:
    """Exits after the last copy. SystemExit would be a fatal error while the interpreter is starting."""
    with suppress(ChildProcessError):
        while True:
            os.wait()
    atexit._run_exitfuncs()
    os._exit(0)


def _list_mapped_files() -> set[str]:
    """Returns the files in the memory of this process, which include its native libraries."""
    with open("/proc/self/maps", errors="replace") as regions:
        return {line[line.index("/") :].rstrip() for line in regions if "/" in line}


def _list_open_files(process: str = "self") -> dict[int, str]:
    """Returns the name of the file of each descriptor of a process."""
    files = {}
    for descriptor in os.listdir(f"/proc/{process}/fd"):
        with suppress(FileNotFoundError):  # It has been closed since the listing.
            files[int(descriptor)] = os.readlink(f"/proc/{process}/fd/{descriptor}")
    return files
