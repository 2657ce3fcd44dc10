"""Words about a state secret stay out of the log."""

from tests.server.session.law.voters import cell


def at_secret():
    return cell(contents=("state_secret",))


def test_member_reserves_an_opinion_on_a_secret_without_its_words():
    m = at_secret().give("p04", "reserve-opinion", text="Kho ở bản trên")
    assert m.entries[-1].logged().event.text == "Nội dung ghi trong biên bản mật trên giấy"


def test_note_is_refused_during_a_secret_item_and_about_it_afterwards():
    m = at_secret()
    assert m.refused("p03", "note", item="i2", text="Kho").code == "secret_words"
    m.postpone().item("i2")
    assert m.refused("p03", "note", item="i1", text="Kho").params == {"number": 1}
    assert m.give("p03", "note", text="Sửa cầu").entries[-1].logged().event.text == "Sửa cầu"
