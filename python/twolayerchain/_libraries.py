"""Imports a program's libraries once, in the template from which its processes are forked.

The first copy imports them itself and records how. The template repeats these imports, with the environment variables
and the search path that the script had set at the time. This module is loaded before the package and cannot import it.
"""

from __future__ import annotations

import importlib
import os
import sys
from typing import Any

# Any other package may be the user's own code, whose import opens logs or builds a model, so each copy imports it.
_SHARED_PACKAGES = frozenset(
    "datasets flwr flwr_datasets jax keras lightning matplotlib numpy opacus pandas PIL pytorch_lightning scipy "
    "seaborn sklearn tensorflow timm torch torch_geometric torchaudio torchmetrics torchvision transformers".split()
)
_STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep


class Libraries:
    """The imports of shared packages in this process."""

    def __init__(self) -> None:
        self.is_copy = False
        self._are_loaded = False
        self._environment: dict[str, str] = {}
        # Each step has the changed variables, the search path, and the modules that were imported with them.
        self._steps: list[tuple[dict[str, str | None], list[str], list[str]]] = []
        self._assumed_variables: dict[str, str | None] = {}

    def enter_copy(self) -> None:
        """Starts to record the imports, or gives the loaded libraries the unseeded generators of a new process."""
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
            folders = [folder for folder in sys.path if isinstance(folder, str) and _is_installed(folder)]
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
            for variables, folders, names in record["steps"]:
                for name in names:
                    if name not in sys.modules:
                        self._import(name, variables, folders)
        except Exception as error:
            return f"its libraries cannot be imported before its script ({error!r:.100})"
        hidden = [name for name in record["own"] if name in sys.modules and name not in earlier]
        return f"its libraries import a module with the name of its own '{hidden[0]}'" if hidden else ""

    def find_stale_variable(self) -> str | None:
        """Returns a variable whose value in this copy is not the one with which the libraries were imported."""
        return next((key for key, value in self._assumed_variables.items() if os.environ.get(key) != value), None)

    def _import(self, name: str, variables: dict[str, str | None], folders: list[str]) -> None:
        """Imports a module with the script's settings, then undoes them, because the script makes them again."""
        former = {key: os.environ.get(key) for key, value in variables.items() if os.environ.get(key) != value}
        self._assumed_variables.update({key: variables[key] for key in former})
        _set_variables(variables)
        path, sys.path = sys.path, list(folders)
        had_torch = "torch" in sys.modules
        importlib.import_module(name)
        if "torch" in sys.modules and not had_torch:
            # PyTorch's first optimiser imports further modules, which takes as long as importing PyTorch.
            torch = sys.modules["torch"]
            torch.optim.SGD([torch.zeros(1, device="cpu", requires_grad=True)], lr=1)
        sys.path = path + [folder for folder in sys.path if folder not in folders]
        _set_variables(former)


def _set_variables(variables: dict[str, str | None]) -> None:
    for key, value in variables.items():
        if value is None:
            os.environ.pop(key, None)
        else:
            os.environ[key] = value


def _find_file(module: str) -> str:
    return str(getattr(sys.modules.get(module), "__dict__", {}).get("__file__") or "")


def _is_installed(path: str) -> bool:
    """Returns whether a file or folder belongs to the standard library or to the installed packages."""
    return "/site-packages" in path or "/dist-packages" in path or (path + os.sep).startswith(_STANDARD_LIBRARY)


libraries = Libraries()
