"""Handlers for a device's choice of push messages and offline reading.

A sign-in expires within hours, and both must work for weeks. So the device has a key of its own,
which gives no access to content and ends when its latest sign-in is ended or revoked.
"""

import base64
from datetime import datetime, timedelta

from cryptography.hazmat.primitives.asymmetric import ec

from server.accounts.identity.factor_steps import account_of
from server.accounts.messages import push
from server.base.errors import BadInput, Conflict
from server.base.keys import token_hash
from server.base.model import Done
from server.base.texts import say
from server.config import Config
from server.http.call import Call
from server.notebook.app import models
from server.notebook.app.models import OfflinePaper, OfflineSummons
from server.session.log.personal_matters import concerns_people
from server.session.log.stages import Stage
from server.store.accounts import app_devices, permissions
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession

KEPT_FOR = timedelta(days=7)  # after the session
_WITH_SUMMONS = {str(stage) for stage in Stage} - {Stage.ABANDONED}


async def show_offer(call: Call) -> models.AppOffer:
    services = call.services
    return models.AppOffer(
        push_key=push.public_key(services.keys) if services.config.push else None
    )


async def choose(call: Call[models.AppChoiceBody]) -> Done:
    body = call.body
    account_id = account_of(call)
    sign_in_id = call.sign_in_id
    device_id = token_hash(body.key)
    if body.push:
        _require_usable(call.services.config, body.push)

    def write(conn: Connection) -> None:
        app_devices.forget(conn, device_id)
        if body.push or body.offline:
            app_devices.create(conn, device_id, account_id, sign_in_id, call.now)
        if new := body.push:
            app_devices.subscribe(conn, device_id, new.endpoint, new.p256dh, new.auth)
            app_devices.push_planned(conn, device_id, account_id, call.now)

    await call.services.database.write(write)
    return Done()


def _require_usable(config: Config, subscription: models.PushSubscription) -> None:
    if config.push is None:
        raise Conflict("push_off")
    if config.push.service_of(subscription.endpoint) is None:
        raise BadInput("push_service_unknown")
    try:
        point = base64.urlsafe_b64decode(subscription.p256dh + "=")
        ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)
    except ValueError:
        raise BadInput("push_key_unusable") from None


async def check_device(call: Call[models.AppDeviceBody]) -> models.AppDeviceState:
    """Tells a device which cached summonses are still valid.

    The device moves to its owner's new sign-in, and is forgotten if another account signs in.
    """
    database = call.services.database
    caller = call.principal
    device = await database.read(app_devices.by_id, token_hash(call.body.key), call.now)
    if device is None:
        return models.AppDeviceState(known=False)
    if caller.complete and caller.sign_in_id:
        if caller.account_id != device.account_id:
            await database.write(app_devices.forget, device.id)
            return models.AppDeviceState(known=False)
        await database.write(app_devices.touch, device.id, caller.sign_in_id, call.now)
    summonses = await database.read(offline_summonses, device.account_id, call.now)
    return models.AppDeviceState(
        known=True,
        push=device.endpoint is not None,
        valid=[
            models.StillValid.from_row(summons, papers=[paper.id for paper in summons.papers])
            for summons in summonses
        ],
    )


async def list_offline(call: Call) -> models.OfflineSummonses:
    summonses = await call.services.database.read(offline_summonses, account_of(call), call.now)
    return models.OfflineSummonses(summonses=summonses)


def offline_summonses(conn: Connection, account_id: str, now: datetime) -> list[OfflineSummons]:
    """Lists the summonses that may be cached offline, earliest first. Former members get none."""
    sessions = [
        session
        for session in store.sessions_for(conn, account_id, ())
        if session.stage in _WITH_SUMMONS and now < session.starts_at + KEPT_FOR
    ]
    removed = permissions.removed_from(conn, [session.id for session in sessions], account_id)
    return [_summons(conn, session) for session in reversed(sessions) if session.id not in removed]


def _summons(conn: Connection, session: CellSession) -> OfflineSummons:
    """Builds the offline copy of a summons, without anything that may name people.

    An item about people loses its title and its attachments. Attachments without an item are then
    withheld too, as they may belong to it. So is the session's title, which often repeats it.
    """
    agenda = store.agenda(conn, session.id)
    review = session.kind == "review"
    general = {
        item.id for item in agenda if not concerns_people(item.contents, item.decision or None)
    }
    impersonal = len(general) == len(agenda)
    allowed: set[str | None] = {*general, None} if impersonal else {*general}
    papers = store.documents(conn, session.id, None)
    cacheable = [
        paper for paper in papers if paper.item_id in allowed and not paper.contents and not review
    ]
    return OfflineSummons.from_row(
        session,
        title=session.title if impersonal else say("push.title"),
        items=[item.title if item.id in general else say("push.withheld_item") for item in agenda],
        papers=[OfflinePaper.from_row(paper) for paper in cacheable],
        withheld=len(papers) - len(cacheable),
        expires_at=session.starts_at + KEPT_FOR,
    )
