"""Turns the interpreter into a template for forked copies before it runs the user's script.

Python imports a module of this name when it starts. The simulator puts this folder on the PYTHONPATH of a program's
first process, so the command may have any form: a script, `-m`, or a wrapper that starts Python.
"""

from __future__ import annotations

import importlib.util
import os
import sys
from importlib.machinery import FileFinder, SourceFileLoader
from types import CodeType
from typing import Any

_FOLDER = os.path.dirname(__file__)


def _import_hidden_module() -> None:
    """Imports the installation's own `sitecustomize`, which this one hides."""
    sys.path.remove(_FOLDER)
    this = sys.modules.pop(__name__)
    try:
        if importlib.util.find_spec(__name__) is not None:
            importlib.import_module(__name__)
    finally:
        sys.modules.setdefault(__name__, this)


def _load(name: str) -> Any:
    """Loads a module of the package without the package itself, whose import belongs to the user's script."""
    spec: Any = importlib.util.spec_from_file_location(f"twolayerchain.{name}", os.path.join(_FOLDER, f"{name}.py"))
    module = sys.modules[spec.name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def _compile_package() -> None:
    """Compiles the package once for all copies. Where Python cannot cache bytecode, that shortens their start."""
    paths = [os.path.join(_FOLDER, name) for name in os.listdir(_FOLDER) if name.endswith(".py")]
    compiled = {path: SourceFileLoader("", path).get_code("") for path in paths if "flower" not in path[len(_FOLDER) :]}

    class Loader(SourceFileLoader):
        def get_code(self, fullname: str) -> CodeType | None:
            return compiled.get(self.path) or super().get_code(fullname)

    sys.path_importer_cache[_FOLDER] = FileFinder(_FOLDER, (Loader, [".py"]))


if __name__ == "sitecustomize":
    _import_hidden_module()
    _compile_package()
    _libraries, _watcher = _load("_libraries").libraries, _load("_files").watcher
    _load("_copies").serve_copies(_libraries)
    if _libraries.is_copy:
        _watcher.start()  # The script may write files before it imports the package.
