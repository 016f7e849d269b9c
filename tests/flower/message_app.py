"""An app of Flower's Message API. The run config chooses its strategy."""

from __future__ import annotations

from collections.abc import Iterable

import toy_task
from flwr.app import ArrayRecord, ConfigRecord, Context, Message, MetricRecord, RecordDict
from flwr.clientapp import ClientApp
from flwr.serverapp import Grid, ServerApp, strategy

client = ClientApp()
server = ServerApp()


@client.train()
def train(message: Message, context: Context) -> Message:
    model = message.content["model"].to_numpy_ndarrays()
    _, loss, rows = toy_task.score(model, context)
    trained = toy_task.fit(model, context, message.content["config"]["rate"])
    metrics = MetricRecord({"rows": rows, "train_loss": loss})
    return Message(RecordDict({"model": ArrayRecord(trained), "metrics": metrics}), reply_to=message)


@client.evaluate()
def evaluate(message: Message, context: Context) -> Message:
    accuracy, loss, rows = toy_task.score(message.content["model"].to_numpy_ndarrays(), context)
    config = message.content["config"]
    loss += config["penalty"] * config["server-round"]
    metrics = MetricRecord({"train_accuracy": 0.0, "accuracy": accuracy, "loss": loss, "rows": rows})
    return Message(RecordDict({"metrics": metrics}), reply_to=message)


class Adaptive(strategy.FedAvg):
    """Leaves out the first node, gives each other node its own rate, and derives the rate from the last evaluation."""

    scale = 1.0

    def configure_train(
        self, server_round: int, arrays: ArrayRecord, config: ConfigRecord, grid: Grid
    ) -> Iterable[Message]:
        for rank, node in enumerate(sorted(grid.get_node_ids())[1:]):
            own = ConfigRecord({"rate": self.scale * config["rate"] / (1 + rank)})
            yield Message(RecordDict({"model": arrays, "config": own}), node, "train")

    def aggregate_evaluate(self, server_round: int, replies: Iterable[Message]) -> MetricRecord:
        metrics = super().aggregate_evaluate(server_round, replies)
        self.scale = 1 - metrics["accuracy"]
        return metrics


def evaluate_centrally(server_round: int, arrays: ArrayRecord) -> MetricRecord:
    accuracy, loss, _ = toy_task.score(arrays.to_numpy_ndarrays())
    return MetricRecord({"accuracy": accuracy, "loss": loss + server_round})


@server.main()
def main(grid: Grid, context: Context) -> None:
    name = context.run_config["strategy"]
    options = {"QFedAvg": {"client_learning_rate": 0.2, "q": 1.0}, "FedAvgM": {"server_momentum": 0.5}}.get(name, {})
    create = Adaptive if name == "Adaptive" else getattr(strategy, name)
    context.state["result"] = to_curve(
        create(weighted_by_key="rows", arrayrecord_key="model", **options).start(
            grid,
            ArrayRecord(toy_task.create_model(float if name == "QFedAvg" else int)),  # QFedAvg takes no integers.
            num_rounds=context.run_config["rounds"],
            train_config=ConfigRecord({"rate": context.run_config["train.rate"]}),
            evaluate_config=ConfigRecord({"penalty": 0.5}),
            evaluate_fn=evaluate_centrally if context.run_config["central"] else None,
        )
    )


def to_curve(result: strategy.Result) -> MetricRecord:
    rounds = result.evaluate_metrics_serverapp or result.evaluate_metrics_clientapp
    return MetricRecord({key: [rounds[n][key] for n in sorted(rounds) if n > 0] for key in ("accuracy", "loss")})
