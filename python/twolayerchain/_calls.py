"""Calls a user's rule, and tells the simulator what it printed and why it failed."""

from __future__ import annotations

import os
import re
import sys
import traceback
import warnings
from collections.abc import Hashable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any, Callable

import numpy as np

from . import _pipe
from ._task import task

# At up to 4 bytes per character, a frame stays below the simulator's limit.
_CHARACTERS_PER_FRAME = 100_000
_PACKAGE = os.path.dirname(__file__)


class Instances:
    """The instances of a rule that is a class, which last for one run. A function stands for itself."""

    def __init__(self, rule: Any) -> None:
        self._rule = rule
        self._run = -1
        self._instances: dict[Hashable, Any] = {}

    def get(self, run: int, place: Hashable) -> Any:
        """Returns the rule for one place of a run, such as a learning task."""
        if run != self._run:
            self._run, self._instances = run, {}
        if place not in self._instances:
            self._instances[place] = self._rule() if isinstance(self._rule, type) else self._rule
        return self._instances[place]


def answer(pipe: _pipe.Pipe, kind: str, title: str, call: Callable[[], Sequence[_pipe.Buffer]]) -> None:
    """Sends what the call prints, under a title, and then its answer or the cause of its failure."""
    printed: list[str] = []
    task._ask = partial(ask, pipe)
    try:
        with _copy_output(printed):
            parts = call()
    except Exception as error:  # noqa: BLE001
        frames = [one for one in traceback.extract_tb(error.__traceback__) if os.path.dirname(one.filename) != _PACKAGE]
        if frames:
            printed += ["Traceback:\n", *traceback.format_list(frames), f"{type(error).__name__}: {error}\n"]
        kind, parts = "X", [_explain(error, frames).encode(errors="replace")]
    task._ask = None
    text = _shorten_paths("".join(printed)).rstrip("\n")
    text = f"-- {title}\n{text}\n" if text else ""
    for start in range(0, len(text), _CHARACTERS_PER_FRAME):
        pipe.answer("O", text[start : start + _CHARACTERS_PER_FRAME].encode(errors="replace"))
    pipe.answer(kind, *parts)


def ask(pipe: _pipe.Pipe, *question: bytes) -> bytearray:
    """Sends a question of a running rule, and returns the simulator's reply."""
    pipe.answer("R", *question)
    return pipe.request()[1]


def describe(result: Any) -> str:
    """Names a result that a rule must not return."""
    if isinstance(result, tuple) and len(result) == 1 and isinstance(result[0], np.ndarray):
        return "a tuple with one array, as np.where(condition) does"
    if np.isscalar(result) and not isinstance(result, (str, bytes)):
        return f"the single value {result}"
    return f"an array of shape {result.shape}" if isinstance(result, np.ndarray) else f"{result!r:.80}"


@contextmanager
def _copy_output(printed: list[str]) -> Iterator[None]:
    """Copies what is written to the standard streams. They still get it, for the message about a crash.

    The streams are patched and not replaced, because the handlers of `logging` hold on to them.
    """

    def copy(write: Callable[[str], int]) -> Callable[[str], int]:
        def write_both(text: str) -> int:
            count = write(text)
            printed.append(text)
            return count

        return write_both

    streams = [stream for stream in (sys.__stdout__, sys.__stderr__) if stream is not None]
    for stream in streams:
        vars(stream)["write"] = copy(stream.write)
    try:
        # Otherwise a warning would show only in the first of the runs that share a process.
        with warnings.catch_warnings():
            yield
    finally:
        for stream in streams:
            del vars(stream)["write"]


def _shorten_paths(text: str) -> str:
    """Names the files in tracebacks and warnings from the program's folder on, because users pass the log on."""
    folder = sys.path[0] if text and sys.path else ""
    is_below_root = os.path.isabs(folder) and os.path.dirname(folder) != folder
    return re.sub(rf"(?<![\w./-]){re.escape(folder + os.sep)}", "", text) if is_below_root else text


def _explain(error: Exception, frames: list[traceback.FrameSummary]) -> str:
    """Returns the cause on one line. After an exception in the user's code, it names the innermost line there."""
    message = " ".join(str(error).split())[:400]
    if not frames:
        return message
    libraries = os.path.dirname(os.__file__)
    own = [
        frame
        for frame in frames
        if os.path.isfile(frame.filename) and "-packages" not in frame.filename
        if not frame.filename.startswith(libraries)
    ]
    place = own[-1] if own else frames[0]
    cause = f"{type(error).__name__}: {message}" if message else type(error).__name__
    return f"{cause} ({os.path.basename(place.filename)}, line {place.lineno})"
