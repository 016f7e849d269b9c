"""An app with NumPyClient, client_fn and server_fn. The run config chooses its strategy."""

from __future__ import annotations

from typing import Any

import toy_task
from flwr.client import Client, ClientApp, NumPyClient
from flwr.common import Context, NDArrays, ndarrays_to_parameters
from flwr.server import ServerApp, ServerAppComponents, ServerConfig, strategy


class ToyClient(NumPyClient):
    def __init__(self, context: Context) -> None:
        self.own_context = context

    def get_parameters(self, config: dict[str, Any]) -> NDArrays:
        return toy_task.create_model()

    def fit(self, parameters: NDArrays, config: dict[str, Any]) -> tuple[NDArrays, int, dict[str, Any]]:
        rows = toy_task.score(parameters, self.own_context)[2]
        return toy_task.fit(parameters, self.own_context, config["rate"]), rows, {}

    def evaluate(self, parameters: NDArrays, config: dict[str, Any]) -> tuple[float, int, dict[str, Any]]:
        accuracy, loss, rows = toy_task.score(parameters, self.own_context)
        return loss + config["penalty"], rows, {"accuracy": accuracy}


def create_client(context: Context) -> Client:
    return ToyClient(context).to_client()


def evaluate_centrally(server_round: int, model: NDArrays, config: dict[str, Any]) -> tuple[float, dict[str, float]]:
    accuracy, loss, _ = toy_task.score(model)
    return loss + server_round, {"accuracy": accuracy}


def find_worst_accuracy(results: list[tuple[int, dict[str, float]]]) -> dict[str, float]:
    return {"accuracy": min(metrics["accuracy"] for _, metrics in results)}


def create_server(context: Context) -> ServerAppComponents:
    config = context.run_config
    # FedAvg asks a client for the initial model.
    initial = None if config["strategy"] == "FedAvg" else ndarrays_to_parameters(toy_task.create_model())
    chosen = getattr(strategy, config["strategy"])(
        initial_parameters=initial,
        on_fit_config_fn=lambda server_round: {"rate": config["train.rate"] / server_round},
        on_evaluate_config_fn=lambda server_round: {"penalty": server_round / 2},
        evaluate_fn=evaluate_centrally if config["central"] else None,
        evaluate_metrics_aggregation_fn=find_worst_accuracy,
    )
    return ServerAppComponents(strategy=chosen, config=ServerConfig(num_rounds=config["rounds"]))


client = ClientApp(client_fn=create_client)
server = ServerApp(server_fn=create_server)
