"""Finds the command that starts the simulator."""

from __future__ import annotations

import os
import re
import shlex
import shutil
from pathlib import Path

VARIABLE = "TWOLAYERCHAIN"

# A path that starts with a drive (C:\) or a network share (\\server).
_WINDOWS_PATH = re.compile(r"""(?:^|[\s"'=])(?:[A-Za-z]:\\|\\\\\w)""")
_WINDOWS_EXECUTABLE = re.compile(r"[A-Za-z]:[\\/][^:.]*\.exe", re.IGNORECASE)


def find_command() -> list[str] | None:
    """Returns the words of the command in TWOLAYERCHAIN, or else the installed tool; None if there is neither."""
    text = os.environ.get(VARIABLE, "").strip()
    if text:
        return split_command(text)
    dotnet_tools = Path.home() / ".dotnet" / "tools"
    installed = shutil.which("twolayerchain") or shutil.which("twolayerchain", path=str(dotnet_tools))
    return None if installed is None else [installed]


def split_command(text: str) -> list[str]:
    """Splits a path or a command line into words. The spaces of an existing path need no quotes."""
    if os.path.isfile(text) or _WINDOWS_EXECUTABLE.fullmatch(text):
        return [text]
    lexer = shlex.shlex(text, posix=True)
    lexer.whitespace_split = True
    lexer.commenters = ""
    if os.name == "nt" or _WINDOWS_PATH.search(text):
        lexer.escape = ""
        lexer.quotes = '"' if '"' in text or not re.search(r"(^|\s)'", text) else "'"
    try:
        words = list(lexer)
    except ValueError:  # An unmatched quote is part of a name.
        words = text.split()
    return _join_paths(words)


def _join_paths(words: list[str]) -> list[str]:
    """Joins each longest run of words that names an existing file or folder."""
    joined = []
    start = 0
    while start < len(words):
        end = len(words)
        while end > start + 1 and not os.path.exists(" ".join(words[start:end])):
            end -= 1
        joined.append(" ".join(words[start:end]))
        start = end
    return joined
