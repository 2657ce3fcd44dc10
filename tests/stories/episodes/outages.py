"""The recorder, the hall's link, the members' network or the server fails for a while."""

from tests.stories.random_writer import RandomWriter


def change_media(w: RandomWriter) -> None:
    w.record([source for source in ("microphone", "camera") if w.chance(0.8)], w.hall)


def stop_recorder(w: RandomWriter) -> None:
    if w.story.one_room:
        return
    w.story.media.append((w.happen("stop-recorder"), []))
    w.pause()
    change_media(w)


def cut_hall(w: RandomWriter) -> None:
    """The only hall loses its link. One of several is cut off by `cut_site`."""
    is_empty = not w.story.at_place("hall", w.ordinary())
    if w.story.sites or w.story.one_room or is_empty:  # an empty hall needs no link
        return
    w.record(["microphone"], hall=False)
    start = w.now
    w.wait(300)
    change_media(w)
    w.story.hall_outages.append(range(start, w.now))


def cut_network(w: RandomWriter) -> None:
    w.drop(*w.remote(w.ordinary()))
    w.pause()
    w.restore_quorum()


def stop_server(w: RandomWriter) -> None:
    """The pages reconnect soon after the restart, except perhaps one. Calls are not cut."""
    story, start = w.story, w.now
    w.wait(w.random.choice((40, 300)))
    restarted = w.happen("restart", since=start)
    if story.one_room:  # the session has gone on without the server
        pages = w.with_page(story.present(w.now))
        w.drop(*pages)
        w.happen("connect", people=pages)
        return
    story.outages.append(range(start, restarted))
    browsers = story.at_place("browser", story.present(w.now))
    slow = w.one_of(story.at_place("browser", w.ordinary())) if w.chance(0.3) else []
    visitors = [person for person in story.members if w.is_waiting(person, "page")]
    w.drop(*browsers, uncounted=visitors)
    absences = story.absences[-len(browsers) :]
    w.wait(10)
    w.happen("connect", people=[person for person in (*browsers, *visitors) if person not in slow])
    for absence in absences:
        if absence.person not in slow:
            absence.end = w.now
