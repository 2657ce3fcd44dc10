"""The installation's own database row, and the link for its first administrator."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime, timedelta

from server.accounts.identity import models
from server.base.keys import Keyring, token_hash
from server.config import Config
from server.http.services import Services
from server.store.accounts import accounts
from server.store.bodies.tree import create_root, name_unnamed_root
from server.store.database import Connection
from server.store.federation import peer_keys, peers, routing
from server.store.installation_keys import require_keys, require_unused_keys
from server.store.meeting import sessions
from server.store.tables.federation import PeerRow
from voting.signing import to_base64url

FIRST_LINK_LASTS = timedelta(days=2)


def register_installation(conn: Connection, config: Config, keys: Keyring, now: datetime) -> None:
    """Creates the installation's row at first start. Raises WrongDatabase if the keys are used.

    Later, raises KeysUnusable if the configured keys belong to another installation.
    """
    row = accounts.installation_row(conn)
    if row is None:
        require_unused_keys(config)
        values = {"id": keys.installation_id, "kind": config.installation_kind, "created_at": now}
        names = {
            "name": config.name,
            "operator": config.operator,
            "place": config.place,
            "helper_name": config.helper_name,
            "helper_phone": config.helper_phone,
        }
        accounts.create_installation(conn, values | names)
        create_root(conn, keys.installation_id, config.name)
    else:
        require_keys(conn, config)
        name_unnamed_root(conn, config.name)


def first_administrator_link(
    conn: Connection, config: Config, keys: Keyring, now: datetime
) -> str | None:
    """Returns a new one-time setup link if there is no administrator yet, else None."""
    if accounts.count_administrators(conn):
        return None
    token = keys.token()
    values = {
        "id": keys.token()[:20],
        "token_hash": token_hash(token),
        "purpose": "first_administrator",
        "account_id": None,
        "created_at": now,
        "expires_at": now + FIRST_LINK_LASTS,
    }
    accounts.create_link(conn, values)
    return one_time_link_url(config, token, "?dau-tien")  # the page then asks who it is


def one_time_link_url(config: Config, token: str, query: str = "") -> str:
    """Builds a one-time link. The token is in the fragment, hidden from proxies and logs."""
    return f"{config.public_url}/mot-lan{query}#{token}"


@dataclass(frozen=True, slots=True)
class Countersigner:
    """The committee that countersigns session logs, with its key and other committees' key ids."""

    key: models.SigningKey | None = None
    name: str = ""
    count: int = 0
    others: Sequence[str] = ()


def countersigner_of(
    conn: Connection, today: date, cell_id: str | None, session_id: str = ""
) -> Countersigner:
    """Returns the committee that countersigns the logs of the session or, failing that, the cell.

    Given neither, returns the first paired committee.
    """
    paired_committees = peers.committees(conn)
    known_session = bool(session_id) and sessions.stage(conn, session_id) is not None
    if not paired_committees:
        return Countersigner()
    if known_session:
        committee = routing.committee_of_session(conn, session_id, today)
    else:
        committee = (
            routing.committee_of_cell(conn, cell_id, today) if cell_id else paired_committees[0]
        )
    if committee is None:
        return Countersigner(count=len(paired_committees))
    other_key_ids = peer_keys.ids_of_other_committees(conn, committee.id) if known_session else ()
    name = committee.name if known_session else ""
    return Countersigner(_key_of(conn, committee), name, len(paired_committees), other_key_ids)


def _key_of(conn: Connection, committee: PeerRow) -> models.SigningKey:
    changes = peer_keys.rotations(conn, committee.id)
    acceptances = peer_keys.acceptances(conn, committee.id)
    return models.SigningKey(
        key_id=committee.key_id,
        spki=committee.spki,
        rotations=[models.KeyRotation.model_validate_json(text) for text in changes],
        acceptances=[models.KeyAcceptance.model_validate_json(text) for text in acceptances],
    )


def describe_installation(
    services: Services, committee: Countersigner, passkey_alone: bool
) -> models.Installation:
    config = services.config
    keys = services.keys
    signing_key = models.SigningKey(
        key_id=keys.seal.key_id,
        spki=to_base64url(keys.seal.public.spki),
        rotations=[models.KeyRotation(**asdict(rotation)) for rotation in keys.rotations],
    )
    return models.Installation(
        id=keys.installation_id,
        name=config.name,
        kind="committee" if config.installation_kind == "committee" else "cell",
        operator=config.operator,
        place=config.place,
        helper_name=config.helper_name,
        helper_phone=config.helper_phone,
        demo=config.demo,
        sso_label=config.sso.label if config.sso else None,
        passkey_alone=passkey_alone,
        compact_audio=config.own_engine,
        gateway=config.gateway.enabled,
        web_bundle=services.web_bundle,
        seal=signing_key,
        witness=committee.key,
        witness_name=committee.name,
        witness_count=committee.count,
        other_witnesses=list(committee.others),
    )
