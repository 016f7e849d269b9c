"""Watches which files a learning program writes. This module is loaded before the package and cannot import it."""

from __future__ import annotations

import gc
import io
import os
import sys
import time
from contextlib import suppress
from typing import Any, Callable

# A compressed stream is unreadable unless its process closes it.
_COMPRESSED = (".gz", ".bz2", ".xz", ".zst", ".zip")


class FileWatcher:
    """Collects the files and folders that the script creates or overwrites."""

    def __init__(self) -> None:
        self.writes_compressed_file = False
        self._start = 0.0
        self._process = -1
        self._is_starting = True
        self._created: set[str] = set()
        self._overwritten: set[str] = set()
        self._read: set[str] = set()
        self._report: Callable[[str], None] | None = None

    def start(self) -> None:
        """Starts watching, unless that has been done."""
        if self._start:
            return
        self._start, self._process = time.time(), os.getpid()

        # Python calls the hook very often, and a plain function is the cheapest kind.
        def observe(event: str, arguments: tuple[Any, ...]) -> None:
            if event in {"open", "os.mkdir", "os.rename"}:
                self._observe(event, arguments)

        sys.addaudithook(observe)

        # A script that is not forked may have opened its log before it imported the package.
        for file in gc.get_objects():
            if type(file) is io.FileIO and not file.closed and "w" in file.mode:
                self._observe("open", (file.name, file.mode, os.O_TRUNC))

    def end_startup(self) -> list[str]:
        """Returns the paths that were created or overwritten so far. Afterwards, only overwriting is watched."""
        self._is_starting = False
        for path in self._read:  # Native code, such as torch.save, writes without an event.
            with suppress(OSError):
                if os.path.isfile(path) and self._start < os.path.getmtime(path) <= time.time():
                    self._created.add(path)
        return sorted(self._created)

    def report_overwritten(self, report: Callable[[str], None]) -> None:
        """Reports the overwritten files, and each further one at once, because any exit handler may be the last."""
        self._report = report
        for path in sorted(self._overwritten):
            report(path)

    def _observe(self, event: str, arguments: tuple[Any, ...]) -> None:
        # The path may be a file descriptor, and modules may be gone at exit. An error would fail the script's call.
        try:
            name = arguments[1] if event == "os.rename" else arguments[0]
            flags = arguments[2] if event == "open" else os.O_EXCL if event == "os.mkdir" else os.O_TRUNC
            if self._is_starting or flags & os.O_TRUNC:
                self._add(os.path.abspath(os.fsdecode(name)), flags, is_atomic=event == "os.rename")
        except Exception:
            pass

    def _add(self, path: str, flags: int, is_atomic: bool) -> None:
        is_device = path.startswith(("/dev/", "/proc/", "/sys/", "\\\\.\\")) and not path.startswith("/dev/shm/")
        if is_device or "__pycache__" in path:
            return
        if flags & os.O_TRUNC:
            self._add_overwritten(path)
        if is_atomic or not self._is_starting:
            return
        if flags & os.O_TRUNC or (flags & os.O_EXCL and not os.path.exists(path)):
            self._created.add(path)
        elif flags & (os.O_WRONLY | os.O_RDWR):
            self.writes_compressed_file |= path.endswith(_COMPRESSED)
        else:
            self._read.add(path)

    def _add_overwritten(self, path: str) -> None:
        belongs_to_library = path.endswith(".lock") or ".cache" in path.split(os.sep)
        if not belongs_to_library and path not in self._overwritten:
            self._overwritten.add(path)
            if self._report is not None and os.getpid() == self._process:
                self._report(path)


watcher = FileWatcher()
