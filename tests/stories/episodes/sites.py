"""A session meets at several sites, and one of them loses its link."""

from tests.stories.random_writer import RandomWriter
from tests.stories.story import Absence


def name_sites(w: RandomWriter) -> None:
    members = w.story.members
    for site in w.story.sites:
        people = [person for person in members if members[person].site == site]
        w.command("name-site", site_name=site, people=people, teller=people[0])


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
