"""The scenes by name: a moment of the session, and the person who sees it.

A page opens a scene as a session's id, as in /phien/dang-bieu-quyet/chu-tri. It can verify the
log only of a scene that was played under that id, as the secret slips are.
"""

from collections.abc import Callable

from tests.scenes import course, moments
from tests.scenes.cell import CHAIR, DEPUTY, LATECOMER, MEMBER, MINUTE_TAKER, Cell
from tests.scenes.secret_votes import request_box
from tests.support.hall import people

Scene = tuple[Callable[[], Cell], str]


def slip(name: str, purpose: str, names: list[str], seats: int = 0) -> dict[str, Scene]:
    return {name: (lambda: request_box(name, purpose, *names, seats=seats).opened(), MEMBER)}


SCENES: dict[str, Scene] = {
    "cho-khai-mac": (moments.waiting, CHAIR),
    "dang-vien-cho": (moments.waiting, MEMBER),
    "diem-danh": (moments.roll_call, CHAIR),
    "dang-vien-diem-danh": (moments.roll_call, MEMBER),
    "diem-danh-truc-tuyen": (moments.online_roll_call, CHAIR),
    "phat-bieu": (moments.speaking, CHAIR),
    "ghi-chep": (moments.without_committee, MINUTE_TAKER),
    "mot-phong": (lambda: moments.discussion("in_room"), CHAIR),
    "goi-dien": (moments.with_callers, CHAIR),
    "thao-luan": (moments.admission, CHAIR),
    "dang-vien-hop": (moments.admission, MEMBER),
    "dang-vien-vua-noi-lai": (moments.admission, MEMBER),
    "dang-vien-vao-muon": (moments.with_latecomer, LATECOMER),
    "dang-vien-ve-nha": (moments.gone_home, "p05"),
    "chieu-tai-lieu": (lambda: moments.showing_paper(moments.admission()), CHAIR),
    "dang-vien-xem-tai-lieu": (lambda: moments.showing_paper(moments.admission()), MEMBER),
    "chu-tri-vang": (moments.chair_away, DEPUTY),
    "khong-ai-chu-tri": (moments.leaderless, MINUTE_TAKER),
    "sap-tu-ket-thuc": (moments.ending_itself, MINUTE_TAKER),
    "dang-vien-bieu-quyet": (lambda: moments.vote_begun("hybrid"), MEMBER),
    "dang-vien-vao-muon-bieu-quyet": (lambda: moments.voting().connect("p17"), "p17"),
    "dang-bieu-quyet": (moments.voting, CHAIR),
    "dang-vien-da-bieu-quyet": (moments.voting, MEMBER),
    "bieu-quyet-truc-tuyen": (moments.online_voting, CHAIR),
    "bieu-quyet-mat-ket-noi": (moments.links_lost, CHAIR),
    "dang-vien-viec-dai": (moments.long_motion, MEMBER),
    "dang-vien-xong-viec-dai": (moments.long_motion_voted, MEMBER),
    "dang-vien-ghi-gio-tay": (moments.with_site, "p04"),
    "dang-vien-phieu-theo-ten": (lambda: course.close_vote(moments.voting()), MEMBER),
    "dang-vien-ket-qua": (moments.rejected, MEMBER),
    "dang-vien-sau-ket-qua": (moments.adopted, MEMBER),
    "dang-vien-thao-luan-tiep": (moments.crowded, MEMBER),
    "sua-du-thao": (moments.amending, CHAIR),
    "dang-vien-du-thao": (moments.amending, MEMBER),
    "dang-vien-giai-lao": (moments.recess, MEMBER),
    "dang-vien-phieu-du-thao": (lambda: course.open_vote(moments.amended()), MEMBER),
    "cham-diem": (moments.scoring, CHAIR),
    "dang-vien-cham-diem": (moments.scoring, MEMBER),
    "nghe-bien-ban": (moments.reading, CHAIR),
    "doc-bien-ban": (moments.reading, MINUTE_TAKER),
    "dang-vien-doc-bien-ban": (moments.reading, MEMBER),
    "da-nhat-tri": (moments.minutes_agreed, MINUTE_TAKER),
    "dang-vien-da-nhat-tri": (moments.minutes_agreed, MEMBER),
    "da-be-mac": (moments.delivered, CHAIR),
    "dang-vien-xong": (moments.delivered, MEMBER),
    "hom-chuan-bi": (moments.box_keying, CHAIR),
    "hom-san-sang": (moments.box_ready, CHAIR),
    "hom-dang-mo": (moments.box_open, CHAIR),
    "hom-cho-mo": (lambda: moments.box_closed().shared("cell", "p08"), CHAIR),
    "hom-mat-khoa": (moments.box_without_key, CHAIR),
    "hom-da-kiem": (lambda: moments.box_closed().counted(), CHAIR),
    "hom-da-huy": (moments.box_voided, CHAIR),
    **slip("phieu-kin-gach-ten", "delegates", ["p04", "p05", "p06", "p09"], seats=3),
    **slip("phieu-kin-dong-y", "delegates", ["p04"], seats=1),
    **slip("phieu-kin-xep-loai", "classify", people(4, 15)),
    **slip("phieu-kin-cau-hoi", "reprimand", ["p04"]),
}
