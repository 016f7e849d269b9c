"""Reports what the script did before `serve`, so that the simulator can compare the processes of a program."""

from __future__ import annotations

import json
import os
import sys
import time
from contextlib import suppress
from typing import Any

from . import _pipe
from ._libraries import libraries

FLAG = 2048
"""The flag in the answer to the `H` frame that announces the `P` frame."""

# A compressed stream is unreadable unless its process closes it.
_COMPRESSED = (".gz", ".bz2", ".xz", ".zst", ".zip")


class _FileWatcher:
    """Collects the files and folders that the script creates or overwrites."""

    def __init__(self) -> None:
        self.writes_compressed_file = False
        self._start = time.time()
        self._is_active = True
        self._written: set[str] = set()
        self._read: set[str] = set()

    def observe(self, event: str, arguments: tuple[Any, ...]) -> None:
        """Receives Python's audit events. Such a hook cannot be removed."""
        if self._is_active and event in ("open", "os.mkdir"):
            with suppress(OSError, TypeError, ValueError):  # The first argument may be a file descriptor.
                self._add(os.path.abspath(os.fsdecode(arguments[0])), arguments[2] if event == "open" else os.O_EXCL)

    def finish(self) -> list[str]:
        """Stops watching and returns the paths."""
        self._is_active = False
        for path in self._read:  # Native code, such as torch.save, writes without an event.
            with suppress(OSError):
                if os.path.isfile(path) and self._start < os.path.getmtime(path) <= time.time():
                    self._written.add(path)
        return sorted(self._written)

    def _add(self, path: str, flags: int) -> None:
        is_device = path.startswith(("/dev/", "/proc/", "/sys/", "\\\\.\\")) and not path.startswith("/dev/shm/")
        if is_device or "__pycache__" in path:
            return
        if flags & os.O_TRUNC or (flags & os.O_EXCL and not os.path.exists(path)):
            self._written.add(path)
        elif flags & (os.O_WRONLY | os.O_RDWR):
            self.writes_compressed_file |= path.endswith(_COMPRESSED)
        else:
            self._read.add(path)


def answer(pipe: _pipe.Pipe, samples_checksum: int = 0) -> None:
    """Answers the `P` frame."""
    files = _watcher.finish()
    report = {
        "samples": samples_checksum,
        "files": [os.fsencode(file).decode(errors="replace") for file in files],
        "needsExit": _watcher.writes_compressed_file or any(map(os.path.exists, files)),
        "obstacle": _find_obstacle(),
        "libraries": libraries.end_record(),
    }
    pipe.answer("P", json.dumps(report).encode())


def _find_obstacle() -> str:
    """Returns the reason why further processes must not be forked, or an empty string."""
    if os.environ.get("TWOLAYERCHAIN_FORK") == "0":
        return "TWOLAYERCHAIN_FORK is 0"
    if not libraries.is_copy:
        return "its command does not start Python directly with the simulator's PYTHONPATH"
    variable = libraries.find_stale_variable()
    return f"it sets {variable} before an import, and not always to the same value" if variable else ""


_watcher = _FileWatcher()
if _pipe.is_connected():
    sys.addaudithook(_watcher.observe)
