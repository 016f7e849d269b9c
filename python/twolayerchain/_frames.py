"""Hands a pandas DataFrame to the simulator, which reads it as a CSV file."""

from __future__ import annotations

import os
import re
import shutil
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from . import _arguments

_COLUMN_OPTIONS = ("label", "device_column", "site_column", "ignore", "categories")


class UnknownColumnError(Exception):
    """An option names a column that the DataFrame lacks."""


def is_frame(value: Any) -> bool:
    """Returns whether a value is a DataFrame, without importing pandas."""
    return hasattr(value, "to_csv") and hasattr(value, "columns")


class FrameFile:
    """A temporary CSV file with the rows of a DataFrame."""

    def __init__(self, frame: Any) -> None:
        self._row_names = frame.index
        self._frame = _flatten(frame)
        self._folder = Path(tempfile.mkdtemp(prefix="twolayerchain-"))
        self._path = self._folder / "dataframe.csv"

    def write(self) -> None:
        """Writes one line per row. The row numbers show that the first line has headings, even if they are numbers."""
        self._frame.to_csv(self._path, encoding="utf-8", errors="replace")

    def rewrite_options(self, options: Mapping[str, Any]) -> dict[str, Any]:
        """Returns the options with the file as data. A number names a column, and is no position."""
        headings = list(self._frame.columns)
        for option, value in options.items():
            names = value if _arguments.is_list(value) else [value]
            for name in names if option.replace("-", "_") in _COLUMN_OPTIONS else []:
                if str(name).isdigit() and str(name) not in headings:
                    raise UnknownColumnError(f"{option}: data has no column {name!r}; its columns are {headings[:30]}")
        named = options.get("categories") or []
        categories = [*map(str, named if _arguments.is_list(named) else [named]), *self._list_coded_columns()]
        return {**options, "categories": list(dict.fromkeys(categories)) or None, "data": self._path}

    def _list_coded_columns(self) -> list[str]:
        """Returns the columns of type category that the file would show as numbers."""
        return [
            str(position + 2) if list(self._frame.columns).count(heading) > 1 else heading
            for position, (heading, kind) in enumerate(self._frame.dtypes.items())
            if kind.name == "category" and heading and any(map(_is_number, kind.categories))
        ]

    def rewrite_message(self, message: str) -> str:
        """Names the DataFrame's row in place of the file's line."""

        def name_row(match: re.Match[str]) -> str:
            position = int(match[1] or 0) - 2
            return f"data, row {self._row_names[position]}" if 0 <= position < len(self._row_names) else "data"

        return re.sub(re.escape(str(self._path)) + r"(?::(\d+))?", name_row, message)

    def remove_unless_named_in(self, folder: str | None) -> None:
        """Removes the file, unless a scenario in the result folder needs it, as those of `stress` and `plan` do."""
        scenarios = Path(folder).rglob("*.yaml") if folder else iter(())
        if not any(os.fsencode(self._folder.name) in scenario.read_bytes() for scenario in scenarios):
            shutil.rmtree(self._folder, ignore_errors=True)


def _flatten(frame: Any) -> Any:
    """Returns a copy with texts as headings and without line breaks. The named levels of its index become columns."""
    named = [name for name in frame.index.names if name is not None and name not in frame.columns]
    flat = (frame.reset_index(named) if named else frame).reset_index(drop=True)
    flat.columns = [_format_heading(name) for name in flat.columns]
    for position, kind in enumerate(flat.dtypes):
        if kind.name == "category":
            cells = flat.iloc[:, position].astype(object).map(_join_lines)
            flat.isetitem(position, cells.astype("category"))
        elif kind.kind == "O":
            flat.isetitem(position, flat.iloc[:, position].map(_join_lines))
    return flat


def _format_heading(name: Any) -> str:
    parts = name if isinstance(name, tuple) else (name,)
    return " ".join(" ".join(map(str, parts)).split())


def _is_number(value: Any) -> bool:
    return re.fullmatch(r"[-+]?[\d.,]+", str(value)) is not None


def _join_lines(cell: Any) -> Any:
    return " ".join(cell.splitlines()) if isinstance(cell, str) else cell
