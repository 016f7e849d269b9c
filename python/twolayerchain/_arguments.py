"""Turns Python and numpy values into the words of the simulator's command line."""

from __future__ import annotations

import json
import math
import numbers
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

# The options that the simulator accepts several times. A list for any other option is one value.
_REPEATABLE_OPTIONS = ("axis", "beside", "set", "trace_node", "variant")

# Text that YAML would split inside a list or a mapping. Text that begins with a bracket or a quote is YAML already.
_NEEDS_QUOTES = re.compile(r"""(?![\[{"']).*(?:[,\[\]{}#]|: )""")


def format_options(settings: Mapping[str, Any], options: Mapping[str, Any]) -> list[str]:
    """Returns the words for settings and options. True is a flag; None and False are omitted."""
    words = []
    for key, value in _flatten_sections(settings):
        words += ["--set", f"{key}={_format_value(value)}"]
    for name, value in options.items():
        is_repeated = name.replace("-", "_") in _REPEATABLE_OPTIONS and is_list(value)
        for item in value if is_repeated else [value]:
            flag = f"--{name.replace('_', '-')}"
            if _is_boolean(item):
                words += [flag] if item else []
            elif name == "columns" and isinstance(item, Mapping):
                words += format_options({}, {name: [f"{old}={new}" for old, new in item.items()]})
            elif name in ("ignore", "categories", "columns") and is_list(item):
                # A heading may contain anything that YAML would read otherwise.
                words += [flag, f"[{', '.join(_quote(str(heading)) for heading in item)}]"]
            elif item is not None:
                words += [flag, _format_value(item)]
    return words


def format_axes(axes: Mapping[str, Any]) -> list[str]:
    """Returns the words for the axes of a sweep."""
    words = []
    for key, values in _flatten_sections(axes):
        words += ["--axis", f"{key}={','.join(map(_format_value, values if is_list(values) else [values]))}"]
    return words


def is_list(value: Any) -> bool:
    """Returns whether a value has several items, as a list, a range or an array has."""
    return isinstance(value, Iterable) and not isinstance(value, (str, Mapping)) and getattr(value, "ndim", 1) > 0


def _is_boolean(value: Any) -> bool:
    return isinstance(value.item() if getattr(value, "ndim", None) == 0 else value, bool)


def _flatten_sections(settings: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yields each key as "section.name". Sections do not nest, so a deeper mapping is a key's value."""
    for key, value in settings.items():
        if isinstance(value, Mapping) and "." not in key:
            yield from ((f"{key}.{name}", item) for name, item in value.items())
        else:
            yield key, value


def _format_value(value: Any) -> str:
    """Returns a value in the syntax of a scenario file."""
    if _is_boolean(value):
        return "true" if value else "false"
    if isinstance(value, os.PathLike):
        return os.fsdecode(value)
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{_quote(str(key))}: {_format_item(item)}" for key, item in value.items()) + "}"
    if is_list(value):
        return f"[{', '.join(map(_format_item, value))}]"

    # numpy's linspace and geomspace give whole numbers as 2.0 and 7.999999999999999.
    if isinstance(value, numbers.Real) and math.fabs(value) < 1e12 and math.isclose(value, round(value), rel_tol=1e-14):
        return str(round(value))
    return str(value)


def _format_item(value: Any) -> str:
    text = _format_value(value)
    return _quote(text) if _NEEDS_QUOTES.match(text) else text


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
