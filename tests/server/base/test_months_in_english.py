"""Months are numbers in Vietnamese texts and names in English ones."""

from server.base.months import month_of_year, month_vi
from server.base.texts import say
from voting.translatable import translate


def test_english_text_names_the_month():
    title = say("month.prepare.next", month=month_vi("2027-01"))
    assert title.endswith("01/2027")
    assert translate(title, "en") == "Prepare January 2027"

    period = say("desk.month", month=month_of_year(3), year=2027)
    assert period == "Tháng 3/2027"
    assert translate(period, "en") == "March 2027"
