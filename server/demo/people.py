"""The demo's fictional people: identities, host names and current one-time codes."""

from dataclasses import dataclass
from datetime import datetime
from urllib.parse import urlsplit

import httpx
import pyotp

from server.accounts.identity import codes
from server.accounts.identity.queries import factors
from server.accounts.identity.sign_in import secret_of
from server.accounts.messages import wording
from server.accounts.messages.queries import messages
from server.accounts.messages.sender import link_to
from server.base.texts import say
from server.demo import models
from server.http.services import Services
from server.store.accounts import people
from server.store.database import Connection


@dataclass(frozen=True, slots=True)
class FictionalPerson:
    """A person in the demo, who uses the host name `<slug>.localhost`."""

    slug: str
    name: str
    phone: str
    title: str  # a key of the catalogue's `demo.title`
    kind: str = "official"  # probationary; outside: not a member of the cell
    roles: tuple[str, ...] = ()
    circumstance: str = "none"
    honour: str = ""
    installation: str = "cell"

    @property
    def password(self) -> str:
        return f"demo-{self.slug}-2026"


def _member(n: int, slug: str, name: str, circumstance: str = "none") -> FictionalPerson:
    return FictionalPerson(slug, name, f"0900000{100 + n}", "member", circumstance=circumstance)


PEOPLE: tuple[FictionalPerson, ...] = (
    FictionalPerson(
        "chung", "Lò Văn Chung", "0900000101", "secretary", roles=("secretary",)
    ),
    FictionalPerson("men", "Hà Thị Mến", "0900000102", "deputy", roles=("deputy",)),
    FictionalPerson("duyen", "Vi Thị Duyên", "0900000103", "session_secretary"),
    FictionalPerson(
        "sen",
        "Lường Thị Sen",
        "0900000104",
        "oldest",
        honour="Huy hiệu 50 năm tuổi Đảng",
    ),
    _member(5, "thinh", "Quàng Văn Thịnh", "work_far_from_home"),
    _member(6, "ngoc", "Trần Thị Bích Ngọc"),
    _member(7, "minh", "Bạc Cầm Minh"),
    _member(8, "loi", "Cầm Bá Lợi", "work_far_from_home"),
    _member(9, "xuan", "Tòng Thị Xuân", "work_far_from_home"),
    _member(10, "tua", "Sùng A Tủa", "forest_ranger_duty"),
    _member(11, "phuc", "Nguyễn Hữu Phúc", "work_far_from_home"),
    _member(12, "hoan", "Lò Thị Hoan", "work_far_from_home"),
    _member(13, "pao", "Giàng A Páo", "armed_forces_duty"),
    _member(14, "binh", "Cà Văn Bình"),
    _member(15, "thu", "Quàng Thị Thu", "work_far_from_home"),
    _member(16, "dung", "Lường Văn Dũng", "work_far_from_home"),
    _member(17, "hien", "Vì Thị Hiền", "abroad"),
    _member(18, "son", "Hoàng Văn Sơn"),
    _member(19, "mai", "Tòng Thị Mai", "work_far_from_home"),
    _member(20, "tam", "Lò Văn Tâm", "health_duty"),
    FictionalPerson(
        "lan", "Hà Thị Lan", "0900000121", "probationary", "probationary",
        circumstance="work_far_from_home",
    ),
    FictionalPerson(
        "kien", "Bạc Văn Kiên", "0900000122", "probationary", "probationary",
        circumstance="work_far_from_home",
    ),
    FictionalPerson(
        "van", "Đinh Thị Vân", "0900000131", "cell_administrator", "outside",
        roles=("administrator",),
    ),
    FictionalPerson(
        "quyet", "Điêu Chính Quyết", "0900000141", "officer",
        "outside", roles=("officer",), installation="committee",
    ),
    FictionalPerson(
        "phong", "Mùa A Phong", "0900000142", "committee_administrator", "outside",
        roles=("administrator",), installation="committee",
    ),
)  # fmt: skip
BY_SLUG = {person.slug: person for person in PEOPLE}
CHAIR = BY_SLUG["chung"]
MINUTE_TAKER = BY_SLUG["men"]
OFFICER = BY_SLUG["quyet"]
# Whom the visitor plays in each tour.
VISITORS: dict[models.TourRole, FictionalPerson] = {
    "chair": CHAIR,
    "member": BY_SLUG["sen"],
    "officer": OFFICER,
}
TOUR_CAST = PEOPLE[:14]  # attend the short session
EXTRAS = PEOPLE[4:20]  # may be simulated in other sessions; the first four are left to visitors


def other_installation_url(host: str, kind: str, other_url: str) -> str | None:
    """Returns the other installation's URL if `host` belongs to one of its demo people."""
    slug = host.partition(".")[0]
    elsewhere = any(person.slug == slug and person.installation != kind for person in PEOPLE)
    return address(slug, other_url) + "/" if elsewhere and other_url else None


def address(slug: str, base_url: str) -> str:
    """Returns a demo person's URL, like `http://chung.localhost:8000`; --lan has only one."""
    parts = urlsplit(base_url)
    if parts.hostname != "localhost":
        return base_url
    return f"{parts.scheme}://{slug}.{parts.netloc}"


async def demo_people_now(services: Services, now: datetime, only_here: bool) -> models.DemoPeople:
    """Lists the demo's people, each with their next usable one-time code."""
    shown = await services.database.read(_local_people, services, now)
    if not only_here:
        shown += await _peer_people(services.config.demo_other_url)
    return models.DemoPeople(people=shown)


def _local_people(conn: Connection, services: Services, now: datetime) -> list[models.DemoPerson]:
    config = services.config
    shown = []
    for person in PEOPLE:
        if person.installation == config.installation_kind:
            code, left = _next_code(conn, services, person.phone, now)
            shown.append(
                models.DemoPerson(
                    name=person.name,
                    title=say(f"demo.title.{person.title}"),
                    url=address(person.slug, config.public_url),
                    phone=person.phone,
                    password=person.password,
                    code=code,
                    code_seconds_left=left,
                    messages=_messages(conn, person, config.public_url),
                    tour=next((role for role in VISITORS if VISITORS[role] == person), None),
                )
            )
    return shown


def _messages(conn: Connection, person: FictionalPerson, public_url: str) -> list[str]:
    """Returns a demo person's latest SMS and e-mail texts, with links to their own host."""
    texts = []
    base = address(person.slug, public_url)
    for message in messages.sent_lately(conn, person.phone):
        render = wording.sms_text if message.way == "sms" else wording.email_body
        texts.append(render(message.kind, message.starts_at, link_to(base, message)))
    return texts


async def _peer_people(other_url: str) -> list[models.DemoPerson]:
    """Fetches the other demo installation's people; returns none while it is down."""
    if not other_url:
        return []
    try:
        async with httpx.AsyncClient(timeout=10, verify=False, trust_env=False) as client:
            answer = await client.get(f"{other_url}/api/demo/people", params={"only": "here"})
        return models.DemoPeople.model_validate_json(answer.content).people
    except httpx.HTTPError, ValueError:
        return []


def _next_code(conn: Connection, services: Services, phone: str, now: datetime) -> tuple[str, int]:
    """Returns a person's next usable one-time code and the seconds that it stays valid."""
    account = people.account_by_phone(conn, phone)
    confirmed = factors.confirmed(conn, account.id) if account else []
    row = next((factor for factor in confirmed if factor.kind == "totp"), None)
    if row is None:
        return "", 0
    step = max(codes.totp_step(now), row.counter + 1)
    until = (step + 2) * codes.STEP  # one step late is still taken
    return pyotp.HOTP(secret_of(services.keys, row)).at(step), int(until - now.timestamp())
