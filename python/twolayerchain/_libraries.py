"""Imports a program's libraries once, in the template from which its processes are forked.

The template makes the imports with which the script begins, because none of the user's code can affect them. The first
copy makes the others itself and records how. The template repeats those, with the environment variables and the search
path that the script had set at the time. This module is loaded before the package and cannot import it.
"""

from __future__ import annotations

import _ast  # Unlike `ast`, it is built in, so it cannot hide a module of the user.
import importlib
import os
import sys
from collections.abc import Iterator
from importlib.machinery import PathFinder
from typing import Any

# Any other package may be the user's own code, whose import opens logs or builds a model, so each copy imports it.
_SHARED_PACKAGES = frozenset(
    "datasets flwr flwr_datasets jax keras lightning matplotlib numpy opacus pandas PIL pytorch_lightning scipy "
    "seaborn sklearn tensorflow timm torch torch_geometric torchaudio torchmetrics torchvision transformers".split()
)

# Importing these draws no random numbers, so it may move ahead of the seeding.
_SEED_NEUTRAL_PACKAGES = ("numpy", "torch")
_STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep


class Libraries:
    """The imports of shared packages in this process."""

    def __init__(self) -> None:
        self.is_copy = False
        self._are_loaded = False
        self._has_optimiser = False
        self._environment: dict[str, str] = {}
        # Each step has the changed variables, the search path, and the modules that were imported with them.
        self._steps: list[tuple[dict[str, str | None], list[str], list[str]]] = []
        self._assumed_variables: dict[str, str | None] = {}

    def load_leading(self) -> str:
        """Makes the imports with which the script begins. Returns an obstacle as `load` does."""
        path = [os.path.dirname(os.path.realpath(sys.argv[0])), *sys.path]
        earlier = set(sys.modules)
        try:
            for name in _list_leading_libraries(sys.argv[0], path):
                self._import(name, {}, _list_installed_folders())
        except Exception as error:
            return _describe_failure(error)
        own = [folder for folder in path if not _is_installed(folder)]
        added = sorted(sys.modules.keys() - earlier - set(sys.builtin_module_names))
        return _describe_hidden([name for name in added if "." not in name and _locate(name, own)])

    def enter_copy(self) -> None:
        """Starts to record missing imports, and gives the loaded libraries the unseeded generators of a new process."""
        self.is_copy = True
        if not self._are_loaded:
            self._environment = dict(os.environ)
            sys.meta_path.insert(0, self)
        if "numpy.random" in sys.modules:
            sys.modules["numpy.random"].seed()
        if "torch" in sys.modules:
            sys.modules["torch"].default_generator.seed()

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> None:
        """Records an import as an import hook, and leaves it to the other hooks."""
        if name.partition(".")[0] in _SHARED_PACKAGES:
            changed = {key for key, _ in dict(os.environ).items() ^ self._environment.items()}
            variables = {key: os.environ.get(key) for key in changed if not key.startswith("TWOLAYERCHAIN_")}
            folders = _list_installed_folders()
            if not self._steps or self._steps[-1][:2] != (variables, folders):
                self._steps.append((variables, folders, []))
            self._steps[-1][2].append(name)

    def end_record(self) -> dict[str, Any] | None:
        """Returns the argument for `load`; None if this process has not recorded its imports."""
        if self not in sys.meta_path:
            return None
        sys.meta_path.remove(self)
        files = {name: _find_file(name) for name in list(sys.modules) if "." not in name and not name.startswith("_")}
        own = [name for name, file in files.items() if file and not _is_installed(file)]
        for _, _, names in self._steps:
            names[:] = [name for name in names if _is_installed(_find_file(name))]
        return {"steps": self._steps, "own": own}

    def load(self, record: dict[str, Any]) -> str:
        """Repeats the recorded imports. Returns the reason why copies cannot use them, or an empty string."""
        self._are_loaded = True
        earlier = set(sys.modules)
        try:
            if "torch" in sys.modules:
                self._import("torch", {}, _list_installed_folders())
            for variables, folders, names in record["steps"]:
                for name in names:
                    if name not in sys.modules:
                        self._import(name, variables, folders)
        except Exception as error:
            return _describe_failure(error)
        return _describe_hidden([name for name in record["own"] if name in sys.modules and name not in earlier])

    def find_stale_variable(self) -> str | None:
        """Returns a variable whose value in this copy is not the one with which the libraries were imported."""
        return next((key for key, value in self._assumed_variables.items() if os.environ.get(key) != value), None)

    def _import(self, name: str, variables: dict[str, str | None], folders: list[str]) -> None:
        """Imports a module with the script's settings, then undoes them, because the script makes them again."""
        former = {key: os.environ.get(key) for key, value in variables.items() if os.environ.get(key) != value}
        self._assumed_variables.update({key: variables[key] for key in former})
        _set_variables(variables)
        path, sys.path = sys.path, list(folders)
        importlib.import_module(name)
        if "torch" in sys.modules and self._are_loaded and not self._has_optimiser:
            # PyTorch's first optimiser imports further modules, which takes as long as importing PyTorch.
            # They wait for the record, which tells whether they hide a module of the user.
            self._has_optimiser = True
            torch = sys.modules["torch"]
            torch.optim.SGD([torch.zeros(1, device="cpu", requires_grad=True)], lr=1)
        sys.path = path + [folder for folder in sys.path if folder not in folders]
        _set_variables(former)


def _list_leading_libraries(script: str, path: list[str]) -> Iterator[str]:
    """Yields the modules of shared packages that a script imports before any code that could affect them."""
    is_seeded = False
    for name in _list_leading_imports(script):
        package = name.partition(".")[0]
        file = _locate(package, path)
        if package == "twolayerchain":
            is_seeded = True
            if _is_installed(_locate("numpy", path)):
                yield "numpy.random"  # The package imports it.
        elif package in (_SEED_NEUTRAL_PACKAGES if is_seeded else _SHARED_PACKAGES) and _is_installed(file):
            yield name
        elif package not in sys.builtin_module_names and (_is_third_party(file) or not _is_installed(file)):
            return


def _list_leading_imports(script: str) -> Iterator[str]:
    """Yields the modules that a script imports before its first other statement."""
    try:
        with open(script if os.path.isfile(script) else os.devnull, "rb") as file:  # It may be "-m" or "-c".
            tree: Any = compile(file.read(), script, "exec", _ast.PyCF_ONLY_AST)
    except (OSError, SyntaxError, ValueError):
        return  # Python reports the error when it runs the script.
    for statement in tree.body:
        if isinstance(statement, _ast.Import):
            yield from (alias.name for alias in statement.names)
        elif isinstance(statement, _ast.ImportFrom) and statement.module and not statement.level:
            yield statement.module
        elif not (isinstance(statement, _ast.Expr) and isinstance(statement.value, _ast.Constant)):
            return


def _describe_failure(error: Exception) -> str:
    return f"its libraries cannot be imported before its script ({error!r:.100})"


def _describe_hidden(modules: list[str]) -> str:
    return f"its libraries import a module with the name of its own '{modules[0]}'" if modules else ""


def _locate(module: str, folders: list[str]) -> str:
    """Returns the file of a top-level module without importing it; empty if the folders have none."""
    return getattr(PathFinder.find_spec(module, folders), "origin", None) or ""


def _list_installed_folders() -> list[str]:
    return [folder for folder in sys.path if isinstance(folder, str) and _is_installed(folder)]


def _set_variables(variables: dict[str, str | None]) -> None:
    for key, value in variables.items():
        if value is None:
            os.environ.pop(key, None)
        else:
            os.environ[key] = value


def _find_file(module: str) -> str:
    return str(getattr(sys.modules.get(module), "__dict__", {}).get("__file__") or "")


def _is_third_party(path: str) -> bool:
    return "/site-packages" in path or "/dist-packages" in path


def _is_installed(path: str) -> bool:
    """Returns whether a file or folder belongs to the standard library or to the installed packages."""
    return _is_third_party(path) or (path + os.sep).startswith(_STANDARD_LIBRARY)


libraries = Libraries()
