"""Flags enrolled devices that an officer must check before their confirmations count. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from server.oversight.enrolment.queries.devices import IssuedDevice
from server.verify.answers import DeviceHold

Crowd = Literal["shared", "together"]
DeviceDoubt = Literal[Crowd, "renamed", "recovered"]
MANY = 3  # members; a couple with one phone is shown, and needs no check
TOGETHER = timedelta(minutes=30)


@dataclass(frozen=True, slots=True)
class Hold:
    """Why a device is no direct witness.

    With `since`, only its confirmations from that time on are held. Its disputes count, because the
    member may still have it while others have their account.
    """

    reason: DeviceHold
    since: datetime | None = None


def sharers(device: IssuedDevice, rows: Iterable[IssuedDevice]) -> list[IssuedDevice]:
    """Returns other members' enrolments that use the same browser key as this device."""
    return [row for row in rows if row.spki == device.spki and row.member_id != device.member_id]


def doubts(of_cell: Sequence[IssuedDevice], same_keys: Sequence[IssuedDevice]) -> dict[str, Crowd]:
    """Flags devices, by id, that share a browser or were enrolled together on one network.

    `same_keys` are these browsers' enrolments in any cell. Revoked devices count too: revoking two
    of three must not clear the third. A check covers only earlier enrolments.
    """
    by_key = defaultdict(list)
    by_network = defaultdict(list)
    for row in same_keys:
        by_key[row.spki].append(row)
    for row in of_cell:
        if row.way != "officer":  # the officer saw who came
            by_network[row.network].append(row)
    doubted: dict[str, Crowd] = {}
    for device in of_cell:
        near = [
            other
            for other in by_network[device.network]
            if abs(other.enrolled_at - device.enrolled_at) <= TOGETHER
        ]
        if _is_unchecked_crowd(device, by_key[device.spki]):
            doubted[device.id] = "shared"
        elif device.way != "officer" and device.checked_at is None and _are_many(near):
            doubted[device.id] = "together"
    return doubted


def _are_many(devices: Iterable[IssuedDevice]) -> bool:
    return len({device.member_id for device in devices}) >= MANY


def _is_unchecked_crowd(device: IssuedDevice, group: Sequence[IssuedDevice]) -> bool:
    checked = device.checked_at
    return _are_many(group) and (not checked or any(row.enrolled_at > checked for row in group))
