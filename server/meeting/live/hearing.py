"""Reads who missed sound from the devices' leases and the recorder's last report."""

import json
from collections import defaultdict
from collections.abc import Sequence

from server.session.log.state import State
from server.session.view.hearing import Hearing, MissedSound, missed_sound
from server.store.meeting.presence import Device
from server.store.tables.recordings import CheckpointRow


def stored_missed_sound(
    state: State, devices: Sequence[Device], checkpoint: CheckpointRow | None
) -> tuple[MissedSound, ...]:
    """`devices` are those of this session. Without a recorder nobody is known to have spoken."""
    with_gaps = {device.person for device in devices if device.hearing and device.hearing["gaps"]}
    if checkpoint is None or not with_gaps:
        return ()
    reports = defaultdict[str, list[Hearing]](list)
    for device in devices:
        if device.person in with_gaps and device.hearing:
            reports[device.person].append(Hearing.model_validate(device.hearing))
    # The time of receipt stands for the recorder's, whose clock may differ.
    now = int(checkpoint.received_at.timestamp())
    speech = defaultdict[str, set[int]](set)
    for identity, marks in json.loads(checkpoint.body).get("speech", {}).items():
        seconds = (now - age for age, mark in enumerate(reversed(marks)) if mark == "1")
        speech[identity.partition(".")[0]].update(seconds)
    return missed_sound(state, speech, reports, now)
