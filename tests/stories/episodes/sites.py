"""A session meets at several sites, and one of them loses its link."""

from tests.stories.random_writer import RandomWriter
from tests.stories.story import NEVER, Absence


def name_sites(w: RandomWriter) -> None:
    members = w.story.members
    for site in w.story.sites:
        people = [person for person in members if members[person].site == site]
        w.command("name-site", site_name=site, people=people, teller=people[0])


def seat_out_of_reach(w: RandomWriter, people: list[str]) -> None:
    """Lists members at a site that will have no link at the roll call."""
    story = w.story
    site = f"Bản xa {len(story.sittings)}"
    for person in people:
        member = story.members[person]
        if member.standing in ("official", "probationary"):
            member.place, member.site = "hall", site
            w.cut_sites.add(site)


def report_sites_without_link(w: RandomWriter) -> None:
    for site in w.cut_sites:
        w.record(["microphone"], hall=True)
        w.story.site_outages.append(Absence(site, "unreached", w.now))


def reach_site(w: RandomWriter) -> None:
    """A site that the roll call missed gets its link, and perhaps somebody is checked in there."""
    members = w.story.members
    missed = [gap.person for gap in w.story.unreached]
    for person in w.one_of([person for person in missed if members[person].came == NEVER]):
        if members[person].site in w.cut_sites:
            w.restore_site(members[person].site)
            w.pause()
        if w.chance(0.6):
            w.come_late(person)


def cut_site(w: RandomWriter) -> None:
    """The link stays down until somebody of that site comes back."""
    story = w.story
    present = story.at_place("hall", story.present(w.now))
    sites = sorted({story.members[person].site for person in present} - {""})
    for site in w.one_of(sites):
        w.cut_sites.add(site)
        w.record(story.media[-1][1], hall=True)
        story.site_outages.append(Absence(site, "disconnected", w.now))
        seated = [person for person in present if story.members[person].site == site]
        story.absences += [Absence(person, "disconnected", w.now) for person in seated]
