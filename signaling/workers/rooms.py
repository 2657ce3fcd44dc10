"""The RoomService proxy of the control process: sends each call to the room's worker, or to all."""

import asyncio
import logging
import time
from collections.abc import Mapping
from typing import Any

from google.protobuf.message import Message
from livekit.protocol import room as pb

from signaling import twirp
from signaling.errors import CallFailed
from signaling.twirp import PROTOBUF
from signaling.workers.http import HttpConnection, Request, Response
from signaling.workers.pool import WorkerPool
from signaling.workers.worker_handle import WorkerHandle

log = logging.getLogger(__name__)

IDEMPOTENT = ("CreateRoom", "ListParticipants", "GetParticipant")
RETRY_DELAY = 0.05  # seconds for the pool to notice that a worker has died and to replace it


class RoomService:
    """Proxies RoomService calls to the workers, and stores state that must outlive them."""

    def __init__(self, pool: WorkerPool, keys: Mapping[str, str]) -> None:
        self._pool = pool
        self._keys = keys

    async def answer(self, name: str, request: Request, incoming: HttpConnection) -> Response:
        """Handles one RoomService call, reading the request body only after the token passes."""
        is_json = twirp.asks_json(request.headers.get("content-type", ""))
        try:
            method = twirp.METHODS.get(name) if request.method == "POST" else None
            if method is None:
                raise CallFailed("bad_route", f"no method {name}")
            grants = twirp.authenticated(self._keys, request.headers.get("authorization", ""))
            call = twirp.parse(method.request, await incoming.body(), is_json)
            twirp.authorise(method, grants, call)
            bearer = request.headers["authorization"]
            if isinstance(call, pb.ListRoomsRequest):
                reply: Message = await self._list_rooms(call, bearer)
            else:
                answer = await self._forward_with_retry(name, call, bearer)
                if name == "RemoveParticipant" and answer.status == 404:
                    self._store_effect(
                        name, call, None
                    )  # an absent participant's token is revoked too
                if answer.status != 200:
                    return answer
                reply = method.answer.FromString(answer.body)
                self._store_effect(name, call, reply)
            body, content_type = twirp.serialised(reply, is_json)
            return Response(200, body, content_type)
        except CallFailed as error:
            code = error.code
            text = str(error)
        except OSError, TimeoutError:
            code = "unavailable"
            text = "the worker with this room cannot be reached"
        return Response(twirp.STATUS[code], twirp.error_body(code, text), twirp.JSON)

    async def _forward_with_retry(self, name: str, call: Any, bearer: str) -> Response:
        """Forwards a call, and repeats an idempotent one once if its worker is unreachable."""
        try:
            return await self._forward_to_worker(name, call, bearer)
        except OSError:
            if name not in IDEMPOTENT:
                raise
            await asyncio.sleep(RETRY_DELAY)
            return await self._forward_to_worker(name, call, bearer)

    async def _forward_to_worker(self, name: str, call: Any, bearer: str) -> Response:
        if isinstance(call, pb.CreateRoomRequest):
            is_name_valid = 0 < len(call.name) <= twirp.MAX_NAME
            worker = self._pool.place(call.name) if is_name_valid else self._pool.of_room("")
        else:
            worker = self._pool.of_room(call.room)
        if worker is None:
            raise ConnectionError("no worker serves")
        return await self._ask(worker, name, call, bearer)

    async def _ask(self, worker: WorkerHandle, name: str, call: Message, bearer: str) -> Response:
        headers = {"Authorization": bearer, "Content-Type": PROTOBUF}
        path = f"/twirp/livekit.RoomService/{name}"
        return await worker.send_request("POST", path, headers, call.SerializeToString())

    async def _list_rooms(self, call: pb.ListRoomsRequest, bearer: str) -> Message:
        workers = self._pool.usable
        if not workers:
            raise ConnectionError("no worker serves")
        answers = await asyncio.gather(
            *(self._ask(worker, "ListRooms", call, bearer) for worker in workers),
            return_exceptions=True,
        )
        all_rooms = pb.ListRoomsResponse()
        for answer in answers:
            if isinstance(answer, OSError | TimeoutError):
                continue  # it has just died; its rooms are gone with it
            if isinstance(answer, BaseException):
                raise answer
            if answer.status == 200:
                all_rooms.MergeFromString(answer.body)
        return all_rooms

    def _store_effect(self, name: str, call: Any, reply: Any) -> None:
        """Stores a call's lasting effect, so that another worker can restore the room."""
        store = self._pool.store
        if name in ("CreateRoom", "UpdateRoomMetadata"):
            store.created(reply)
        elif name == "DeleteRoom":
            store.forget(call.room)
        elif name == "UpdateParticipant" and call.HasField("permission"):
            store.permissions.set(call.room, call.identity, time.time(), reply.permission)
        elif name == "RemoveParticipant" and call.revoke_token_ts:
            store.revocations.add(call.room, call.identity, float(call.revoke_token_ts))
