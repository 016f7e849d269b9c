"""Reports what the script has built and written, so that the simulator can compare the processes of a program."""

from __future__ import annotations

import json
import os
from contextlib import suppress

from . import _pipe
from ._copies import teardown
from ._files import watcher
from ._libraries import libraries

FLAG = 2048
"""The flag in the answer to the `H` frame that announces the `P` frame."""


def answer(pipe: _pipe.Pipe, samples_checksum: int = 0) -> None:
    """Answers the `P` frame, and arranges for the `W` frames that follow the last request."""

    def report_overwritten(path: str) -> None:
        with suppress(OSError):  # The simulator may have been killed.
            pipe.answer("W", os.fsencode(path))

    def end() -> None:
        teardown.has_served_all = True
        watcher.report_overwritten(report_overwritten)

    pipe.on_end = end
    files = watcher.end_startup()
    report = {
        "samples": samples_checksum,
        "files": [os.fsencode(file).decode(errors="replace") for file in files],
        "needsExit": watcher.writes_compressed_file or any(map(os.path.exists, files)),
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


if _pipe.is_connected():
    watcher.start()
