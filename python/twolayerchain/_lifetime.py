"""How a learning program exits: normally if possible, so that its logs are flushed, and without orphans."""

from __future__ import annotations

import atexit
import gc
import io
import os
import select
import signal
import sys
import threading
import time
from contextlib import suppress
from types import FrameType
from typing import NoReturn

# Seconds that the program has for a normal exit. The simulator waits twice as long before it terminates the program.
_EXIT_TIMEOUT = 5

# The process that holds the connection to the simulator, and the file descriptor of its answers.
_program = _answers = -1


def prepare(answers: int) -> None:
    """Sets up the process group and the signal handlers of a program that the simulator started.

    answers: the file descriptor of the pipe to the simulator.
    """
    global _program, _answers
    _program, _answers = os.getpid(), answers
    if sys.platform != "win32":
        # On Linux the simulator has already created a session, possibly for a wrapper script.
        if sys.platform != "linux":
            with suppress(OSError):
                os.setsid()
        atexit.register(terminate_orphans)
        os.register_at_fork(after_in_child=_restore_terminate_signal)
    if threading.current_thread() is threading.main_thread():
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # On Ctrl-C the simulator ends the program.
        if signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
            signal.signal(signal.SIGTERM, _exit_on_signal)


def enforce_exit(is_busy: bool) -> NoReturn:
    """Ensures that the program exits after the simulator has closed the pipe. Runs on a daemon thread.

    is_busy: whether the program is still working on a request, which means that the simulator was killed.
    """
    if is_busy and sys.platform != "win32":
        _signal_family(signal.SIGTERM)
    time.sleep(_EXIT_TIMEOUT)

    # Native code, a thread or a child process is blocking the normal exit.
    _flush_open_files()
    if sys.platform != "win32":
        _signal_family(signal.SIGKILL)
    os._exit(0)


def terminate_orphans() -> None:
    """Terminates the program's children if the simulator, which normally does that, was killed."""
    if sys.platform != "win32" and os.getpid() == _program:
        # A pipe without a reader reports an error. A living simulator keeps its end open until the program is gone.
        errors = select.poll()
        errors.register(_answers, select.POLLERR)
        if errors.poll(0):
            signal.signal(signal.SIGTERM, signal.SIG_IGN)
            _signal_family(signal.SIGTERM)


def _signal_family(number: int) -> None:
    """Sends a signal to this process and, if it leads a process group, to the rest of the group."""
    if sys.platform != "win32":
        process = os.getpid()
        os.kill(-process if os.getpgrp() == process else process, number)


def _exit_on_signal(number: int, frame: FrameType | None) -> NoReturn:
    signal.signal(number, signal.SIG_IGN)  # A second request must not interrupt the exit handlers.
    raise SystemExit(128 + number)


def _restore_terminate_signal() -> None:
    """Gives a forked worker the default reaction to SIGTERM, on which process pools rely."""
    if signal.getsignal(signal.SIGTERM) is _exit_on_signal:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _flush_open_files() -> None:
    """Writes the buffers of all files that Python has open."""
    gc.unfreeze()  # The files of a template are frozen, and would not be listed.
    for candidate in gc.get_objects():
        if type(candidate) in (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom):
            with suppress(OSError, ValueError):
                candidate.flush()
