"""The server side of a Flower app: its strategy, in the Message API or in the older API of NumPyClient."""

from __future__ import annotations

import copy
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator
from typing import Any, NoReturn

from flwr.app import Array, ArrayRecord, ConfigRecord, Message, MetricRecord, RecordDict
from flwr.common import Code, EvaluateIns, Parameters, bytes_to_ndarray, ndarrays_to_parameters
from flwr.common import recorddict_compat as compat
from flwr.server import Server
from flwr.serverapp.strategy import strategy_utils

from ._flower_nodes import Nodes, to_device, to_node_id
from ._flower_session import Reply
from ._flower_values import AppError, Arrays, Metrics, weighted_mean

_NODE_MINIMUMS = (
    "min_available_nodes",
    "min_train_nodes",
    "min_evaluate_nodes",
    "min_available_clients",
    "min_fit_clients",
    "min_evaluate_clients",
)


class _Federation(ABC):
    """The part of `Federation` that both APIs share: messages between a strategy and the nodes."""

    initial_arrays: Arrays
    _evaluates_centrally: bool

    def __init__(self, nodes: Nodes, strategy: Any, rounds: int) -> None:
        self.devices = nodes.devices
        self.rounds = rounds
        self.warnings: list[str] = []
        self._nodes = nodes
        self._strategy = strategy
        self._model_key: str = self._get_option("arrayrecord_key", "arrays")
        self._weight_key: str = self._get_option("weighted_by_key", "num-examples")
        self._train_messages: dict[int, Message] = {}
        self._evaluate_messages: dict[int, Message] = {}
        self._leave_selection_to_scheme()

    def configure_train(self, server_round: int, arrays: Arrays) -> list[int]:
        messages = _by_device(self._create_train_messages(server_round, arrays))
        self._train_messages = messages or self._train_messages  # Devices that nobody addressed still need a message.
        return list(messages)

    def train(self, device: int, arrays: Arrays | None, keep_state: bool) -> Reply:
        message = self._copy_train_message(device, arrays)
        reply = self._nodes.deliver(message, keep_state)
        failure = self._describe_failure(reply)
        if failure is not None:
            self.warnings.append(f"device {device} answered a trial training with a failure: {failure}")
            return Reply(None, None, reply)

        key = self._find_model_key(reply.content, "the client's reply")
        for other in reply.content.array_records:
            if other != key:
                self.warnings.append(
                    f"clients send the ArrayRecord '{other}' beside the model; it reaches the strategy directly, "
                    "so it takes no time and is neither attacked nor checked"
                )
        trained = _from_record(reply.content[key], "the client's reply")
        reply.content[key] = ArrayRecord()
        weights = self._find_weight_record(reply.content)
        return Reply(trained, None if weights is None else weights[self._weight_key], reply)

    def aggregate_train(self, server_round: int, replies: list[Reply]) -> Arrays | None:
        messages = []
        for reply in replies:
            message = copy.deepcopy(reply.message)
            if reply.arrays is not None:
                message.content[self._find_model_key(message.content, "the client's reply")] = _to_record(reply.arrays)
                weights = self._find_weight_record(message.content)
                if reply.examples is not None and weights is not None:
                    weights[self._weight_key] = reply.examples
            messages.append(message)
        return self._aggregate_train_messages(server_round, messages)

    def configure_evaluate(self, server_round: int, arrays: Arrays) -> list[int]:
        self._evaluate_messages = _by_device(self._create_evaluate_messages(server_round, arrays))
        return list(self._evaluate_messages)

    def evaluate(self, device: int) -> Message:
        return self._nodes.deliver(self._evaluate_messages[device])

    def validate(self, device: int, server_round: int, arrays: Arrays) -> Metrics:
        # The message derives from the training message, because configure_evaluate may change the strategy's state.
        content = self._to_evaluate_content(self._copy_train_message(device, arrays).content, server_round)
        reply = self._nodes.deliver(Message(content, to_node_id(device), "evaluate"), keep_state=False)
        return {} if self._describe_failure(reply) is not None else self._read_metrics(reply)

    @abstractmethod
    def _create_train_messages(self, server_round: int, arrays: Arrays) -> Iterable[Message]: ...

    @abstractmethod
    def _create_evaluate_messages(self, server_round: int, arrays: Arrays) -> Iterable[Message]: ...

    @abstractmethod
    def _aggregate_train_messages(self, server_round: int, replies: list[Message]) -> Arrays | None: ...

    @abstractmethod
    def _to_evaluate_content(self, content: RecordDict, server_round: int) -> RecordDict: ...

    @abstractmethod
    def _read_metrics(self, reply: Message) -> Metrics: ...

    def _describe_failure(self, reply: Message) -> str | None:
        return str(reply.error.reason) if reply.has_error() else None

    def _copy_train_message(self, device: int, arrays: Arrays | None) -> Message:
        source = self._train_messages.get(device) or next(iter(self._train_messages.values()))
        content = RecordDict(dict(source.content))
        if arrays is not None:
            content[self._find_model_key(content, "the strategy's message")] = _to_record(arrays)
        return Message(content, to_node_id(device), source.metadata.message_type, group_id=source.metadata.group_id)

    def _find_model_key(self, content: RecordDict, source: str) -> str:
        keys: list[str] = list(content.array_records)
        if self._model_key in keys:
            return self._model_key
        if len(keys) != 1:
            raise AppError(f"{source} has the ArrayRecords {keys}; put the model into one named '{self._model_key}'")
        return keys[0]

    def _find_weight_record(self, content: RecordDict) -> MetricRecord | None:
        records = content.metric_records.values()
        return next((record for record in records if isinstance(record.get(self._weight_key), (int, float))), None)

    def _unwrap_strategies(self) -> Iterator[Any]:
        """Yields the strategy and those inside it, as in Flower's wrappers for differential privacy."""
        strategy = self._strategy
        while strategy is not None:
            yield strategy
            strategy = getattr(strategy, "strategy", None)

    def _get_option(self, name: str, default: Any) -> Any:
        return next((getattr(one, name) for one in self._unwrap_strategies() if hasattr(one, name)), default)

    def _leave_selection_to_scheme(self) -> None:
        """Makes the strategy address every device, and keeps it from waiting for nodes that will never connect."""
        for strategy in self._unwrap_strategies():
            for name in ("fraction_train", "fraction_fit"):
                if 0 < getattr(strategy, name, 1) < 1:
                    self.warnings.append(
                        f"the strategy's {name}={getattr(strategy, name):g} is ignored, because the scheme selects the "
                        "devices that train"
                    )
                    setattr(strategy, name, 1.0)
            for name in _NODE_MINIMUMS:
                if getattr(strategy, name, 0) > self.devices:
                    setattr(strategy, name, self.devices)

    def _reject_waiting(self) -> NoReturn:
        raise AppError(f"the strategy waits for more nodes than the scenario's {self.devices} devices")

    def _keep_metrics(self, metrics: Metrics) -> Metrics | None:
        """Clients need not report anything if the server evaluates."""
        return None if not metrics and self._evaluates_centrally else dict(metrics)

    def _require_evaluation(self) -> None:
        if not self._evaluates_centrally and self._get_option("fraction_evaluate", 1) == 0:
            raise AppError("the app never evaluates: pass an evaluate_fn, or set fraction_evaluate above 0")


class MessageFederation(_Federation):
    """An app that calls `Strategy.start`. The arguments are those of that call."""

    def __init__(
        self,
        nodes: Nodes,
        strategy: Any,
        initial_arrays: ArrayRecord,
        rounds: int,
        train_config: ConfigRecord | None,
        evaluate_config: ConfigRecord | None,
        evaluate_fn: Any,
    ) -> None:
        super().__init__(nodes, strategy, rounds)
        self._evaluates_centrally = evaluate_fn is not None
        self._require_evaluation()
        self.initial_arrays = _from_record(initial_arrays, "initial_arrays")
        self._train_config = ConfigRecord() if train_config is None else train_config
        self._evaluate_config = ConfigRecord() if evaluate_config is None else evaluate_config
        self._evaluate_fn = evaluate_fn
        strategy_utils.sleep = lambda _: self._reject_waiting()

    def aggregate_evaluate(self, server_round: int, replies: list[Message]) -> Metrics | None:
        return self._keep_metrics(self._strategy.aggregate_evaluate(server_round, replies) or {})

    def evaluate_centrally(self, server_round: int, arrays: Arrays) -> Metrics | None:
        metrics = None if self._evaluate_fn is None else self._evaluate_fn(server_round, _to_record(arrays))
        return None if metrics is None else dict(metrics)

    def _create_train_messages(self, server_round: int, arrays: Arrays) -> Iterable[Message]:
        return list(self._strategy.configure_train(server_round, _to_record(arrays), self._train_config, self._nodes))

    def _create_evaluate_messages(self, server_round: int, arrays: Arrays) -> Iterable[Message]:
        record = _to_record(arrays)
        return list(self._strategy.configure_evaluate(server_round, record, self._evaluate_config, self._nodes))

    def _aggregate_train_messages(self, server_round: int, replies: list[Message]) -> Arrays | None:
        record, _ = self._strategy.aggregate_train(server_round, replies)
        return None if record is None else _from_record(record, "the strategy's aggregate")

    def _to_evaluate_content(self, content: RecordDict, server_round: int) -> RecordDict:
        key = self._get_option("configrecord_key", "config")
        content[key] = ConfigRecord({**content.get(key, {}), **self._evaluate_config, "server-round": server_round})
        return content

    def _read_metrics(self, reply: Message) -> Metrics:
        return {key: value for record in reply.content.metric_records.values() for key, value in record.items()}


class LegacyFederation(_Federation):
    """An app whose ServerApp has a `server_fn` or a strategy of `flwr.server.strategy`."""

    def __init__(self, nodes: Nodes, server: Server, rounds: int) -> None:
        for method in ("fit", "fit_round", "evaluate_round"):
            if getattr(type(server), method) is not getattr(Server, method):
                raise AppError(
                    f"{type(server).__name__} overrides Server.{method}, but the simulator plays the rounds; "
                    "move that code into the strategy"
                )
        super().__init__(nodes, server.strategy, rounds)
        self._weight_key = "num_examples"
        self._clients = server.client_manager()
        self._clients.wait_for = self._wait_for
        self._evaluates_centrally = self._get_option("evaluate_fn", None) is not None or self._overrides_evaluate()
        self._require_evaluation()
        initial = server._get_initial_parameters(server_round=0, timeout=None)
        self.initial_arrays = _from_parameters(initial, "the initial parameters")

    def aggregate_evaluate(self, server_round: int, replies: list[Message]) -> Metrics | None:
        results, failures = self._sort_replies(replies, compat.recorddict_to_evaluateres)
        loss, metrics = self._strategy.aggregate_evaluate(server_round, results, failures)
        if not metrics:  # Without evaluate_metrics_aggregation_fn, Flower averages only the loss.
            metrics = weighted_mean([(result.num_examples, result.metrics) for _, result in results])
        return self._keep_metrics(metrics if loss is None else {**metrics, "loss": loss})

    def evaluate_centrally(self, server_round: int, arrays: Arrays) -> Metrics | None:
        result = self._strategy.evaluate(server_round, parameters=_to_parameters(arrays))
        return None if result is None else {**result[1], "loss": result[0]}

    def _create_train_messages(self, server_round: int, arrays: Arrays) -> Iterator[Message]:
        for client, instructions in self._configure(self._strategy.configure_fit, server_round, arrays):
            content = compat.fitins_to_recorddict(instructions, keep_input=True)
            yield Message(content, client.node_id, "train", group_id=str(server_round))

    def _create_evaluate_messages(self, server_round: int, arrays: Arrays) -> Iterator[Message]:
        for client, instructions in self._configure(self._strategy.configure_evaluate, server_round, arrays):
            content = compat.evaluateins_to_recorddict(instructions, keep_input=True)
            yield Message(content, client.node_id, "evaluate", group_id=str(server_round))

    def _aggregate_train_messages(self, server_round: int, replies: list[Message]) -> Arrays | None:
        results, failures = self._sort_replies(replies, lambda content: compat.recorddict_to_fitres(content, True))
        parameters, _ = self._strategy.aggregate_fit(server_round, results, failures)
        return None if parameters is None else _from_parameters(parameters, "the strategy's aggregate")

    def _to_evaluate_content(self, content: RecordDict, server_round: int) -> RecordDict:
        fit = compat.recorddict_to_fitins(content, keep_input=True)
        create_config = self._get_option("on_evaluate_config_fn", None)
        config = {**fit.config, **(create_config(server_round) if create_config else {})}
        return compat.evaluateins_to_recorddict(EvaluateIns(fit.parameters, config), keep_input=True)

    def _read_metrics(self, reply: Message) -> Metrics:
        result = compat.recorddict_to_evaluateres(reply.content)
        return {**result.metrics, "loss": result.loss}

    def _describe_failure(self, reply: Message) -> str | None:
        if reply.has_error():
            return super()._describe_failure(reply)
        status = reply.content.get("fitres.status") or reply.content["evaluateres.status"]
        return None if status["code"] == Code.OK.value else str(status["message"])

    def _configure(self, method: Any, server_round: int, arrays: Arrays) -> list[tuple[Any, Any]]:
        parameters = _to_parameters(arrays)
        return list(method(server_round=server_round, parameters=parameters, client_manager=self._clients) or [])

    def _sort_replies(self, replies: list[Message], decode: Any) -> tuple[list[Any], list[Any]]:
        """Splits replies into the results and failures that a strategy expects."""
        proxies = self._clients.all()
        results: list[Any] = []
        failures: list[Any] = []
        for reply in replies:
            if reply.has_error():
                failures.append(ValueError(reply.error.reason))
                continue
            result = decode(reply.content)
            outcome = results if result.status.code == Code.OK else failures
            outcome.append((proxies[str(reply.metadata.src_node_id)], result))
        return results, failures

    def _overrides_evaluate(self) -> bool:
        return any(not one.evaluate.__module__.startswith("flwr.") for one in self._unwrap_strategies())

    def _wait_for(self, num_clients: int, timeout: int = 0) -> bool:
        if num_clients > self._clients.num_available():
            self._reject_waiting()
        return True


def _by_device(messages: Iterable[Message]) -> dict[int, Message]:
    by_device: dict[int, Message] = {}
    for message in messages:
        if by_device.setdefault(to_device(message.metadata.dst_node_id), message) is not message:
            raise AppError("the strategy sends several messages to one node in a round; a device handles one")
    return by_device


def _decode(tensors: dict[str, bytes], source: str) -> Arrays:
    try:
        return {name: bytes_to_ndarray(data) for name, data in tensors.items()}
    except (ValueError, EOFError, OSError):
        raise AppError(f"cannot read {source} as NumPy arrays; other serialisations are not supported") from None


def _from_record(record: ArrayRecord, source: str) -> Arrays:
    return _decode({name: array.data for name, array in record.items()}, source)


def _to_record(arrays: Arrays) -> ArrayRecord:
    return ArrayRecord({name: Array(values) for name, values in arrays.items()})


def _from_parameters(parameters: Parameters, source: str) -> Arrays:
    return _decode({str(index): data for index, data in enumerate(parameters.tensors)}, source)


def _to_parameters(arrays: Arrays) -> Parameters:
    return ndarrays_to_parameters(list(arrays.values()))
