"""The client side of a Flower app: one node with its own context for each simulated device."""

from __future__ import annotations

import copy
from collections.abc import Iterable
from typing import Any

from flwr.app import Context, Error, Message, RecordDict
from flwr.common.constant import ErrorCode
from flwr.common.typing import Run
from flwr.serverapp import Grid

from ._flower_values import AppError

RUN_ID = 1


def to_node_id(device: int) -> int:
    """Returns Flower's id of a device. Flower reserves 0."""
    return device + 1


def to_device(node_id: int) -> int:
    """Returns the device that has one of Flower's node ids."""
    return node_id - 1


class Nodes(Grid):  # type: ignore[misc]
    """A grid that calls the ClientApp in this process."""

    def __init__(self, client_app: Any, devices: int, run_config: dict[str, Any]) -> None:
        self.devices = devices
        self._client_app = client_app
        self._run_config = run_config
        self._run = Run.create_empty(RUN_ID)
        self._contexts: dict[int, Context] = {}
        self._message_count = 0
        self._replies: dict[str, Message] = {}

    def deliver(self, message: Message, keep_state: bool = True) -> Message:
        """Calls the client with a copy of the message, as a network would, and returns a copy of its reply."""
        device = to_device(message.metadata.dst_node_id)
        if not 0 <= device < self.devices:
            raise AppError(f"a message goes to node {message.metadata.dst_node_id}; take ids from grid.get_node_ids()")
        context = self._contexts.get(device) or self._create_context(device)
        if keep_state:
            self._contexts[device] = context
        else:
            context = copy.deepcopy(context)

        self._assign_id(message)
        try:
            reply = self._client_app(copy.deepcopy(message), context)
        except ValueError as error:
            # An app that evaluates only on the server has no such function, and Flower carries on without it.
            if not str(error).startswith("No evaluate function registered"):
                raise
            return Message(Error(ErrorCode.CLIENT_APP_RAISED_EXCEPTION, str(error)), reply_to=message)
        if not isinstance(reply, Message):
            kind = message.metadata.message_type
            raise AppError(f"the ClientApp's {kind} function returned {type(reply).__name__}; return a Message")
        return copy.deepcopy(reply)

    def set_run(self, run: Run) -> None:
        self._run = run

    @property
    def run(self) -> Run:
        return self._run

    def create_message(
        self, content: RecordDict, message_type: str, dst_node_id: int, group_id: str, ttl: float | None = None
    ) -> Message:
        return Message(content, dst_node_id, message_type, ttl=ttl, group_id=group_id)

    def get_node_ids(self) -> list[int]:
        return [to_node_id(device) for device in range(self.devices)]

    def push_messages(self, messages: Iterable[Message]) -> list[str]:
        """Delivers messages that the app sends itself, such as queries. They take no simulated time."""
        ids = []
        for message in messages:
            if message.metadata.message_type.partition(".")[0] == "train":
                raise AppError(
                    "the ServerApp sends training messages itself (an own loop, an overridden Strategy.start, or a "
                    "workflow such as SecAgg+), so the simulator cannot play its rounds; "
                    "use Flower's Strategy.start or a server_fn"
                )
            reply = self.deliver(message)
            self._replies[message.metadata.message_id] = reply
            ids.append(message.metadata.message_id)
        return ids

    def pull_messages(self, message_ids: Iterable[str]) -> list[Message]:
        return [self._replies.pop(key) for key in message_ids if key in self._replies]

    def send_and_receive(self, messages: Iterable[Message], *, timeout: float | None = None) -> list[Message]:
        return self.pull_messages(self.push_messages(messages))

    def _create_context(self, device: int) -> Context:
        node_config = {"partition-id": device, "num-partitions": self.devices}
        return Context(RUN_ID, to_node_id(device), node_config, RecordDict(), dict(self._run_config))

    def _assign_id(self, message: Message) -> None:
        """Sets the read-only fields that Flower's network fills in."""
        self._message_count += 1
        message.metadata.__dict__.update(_message_id=str(self._message_count), _run_id=RUN_ID)
