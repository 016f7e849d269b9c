"""Runs the simulator as a child process, relays its messages, and stops it when the caller is interrupted."""

from __future__ import annotations

import contextlib
import io
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time
from typing import IO

# On Windows no signal can be sent to one process. The simulator gets this long to obey a console's Ctrl-C.
_WINDOWS_GRACE_SECONDS = 5


def execute(words: list[str]) -> tuple[int, str, list[str]]:
    """Runs the simulator. Returns its exit code, its standard output and the messages on its standard error."""
    # A notebook's packages belong to its kernel, which need not be the first Python on PATH.
    environment = {"TWOLAYERCHAIN_PYTHON": sys.executable or "", **os.environ}
    messages: list[str] = []

    # Unlike a pipe, a file needs no reader while the simulator is stopping.
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen(words, stdout=output, stderr=subprocess.PIPE, env=environment)
        listener = threading.Thread(target=_relay_messages, args=(process.stderr, messages), daemon=True)
        try:
            listener.start()
            while process.poll() is None:  # On Windows, nothing interrupts a blocking wait.
                time.sleep(0.02)
        except BaseException:
            _stop(process)
            raise
        listener.join()
        output.seek(0)
        return process.returncode, output.read().decode("utf-8", errors="replace"), messages


def _stop(process: subprocess.Popen[bytes]) -> None:
    """Lets the simulator save its finished runs and exit. A second interruption kills it."""
    try:
        if sys.platform == "win32":
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(_WINDOWS_GRACE_SECONDS)
        elif process.poll() is None:
            # A notebook may signal only its kernel. The simulator ignores a repeated signal.
            _interrupt_tree(process.pid)
            process.wait()
    finally:
        process.kill()
        process.wait()


def _interrupt_tree(pid: int) -> None:
    """Sends SIGINT to a process and its descendants in this process group, since `dotnet run` does not pass it on."""
    children = b""
    with contextlib.suppress(OSError):  # Small containers have no pgrep.
        children = subprocess.run(["pgrep", "-g", "0", "-P", str(pid)], capture_output=True, check=False).stdout
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, signal.SIGINT)
    for child in children.split():
        _interrupt_tree(int(child))


def _relay_messages(stream: IO[bytes], messages: list[str]) -> None:
    """Prints progress, warnings and the names of started programs; appends all but progress to `messages`."""
    # newline="" keeps the carriage return with which a progress line ends.
    with io.TextIOWrapper(stream, encoding="utf-8", errors="replace", newline="") as lines:
        for line in lines:
            if line.endswith("\r"):
                print(f"\r{line[:-1]}", end="", file=sys.stderr, flush=True)
            elif line.strip():
                messages.append(line.strip())
                if "warning: " in line or line.startswith("note: starts "):
                    print(f"\r{line.strip()}", file=sys.stderr, flush=True)
