"""Members speak, and the minute-taker writes it down."""

from tests.stories.random_writer import RandomWriter
from tests.stories.writer import SECRETARY


def speak(w: RandomWriter) -> None:
    person = w.random.choice(w.story.present(w.now))
    w.command("give-floor", person=person)
    w.opine(person)
    w.pause()
    w.note(person, w.speech())
    w.command("end-floor")


def raise_hand(w: RandomWriter) -> None:
    """Only a hand that gets the floor is an opinion, although no words are noted."""
    person = w.in_browser()
    w.command("ask-floor", person)
    match w.random.choice(("withdrawn", "lowered", "heard")):
        case "withdrawn":
            w.command("withdraw-floor", person)
        case "lowered":
            w.command("lower-hand", person=person)
        case _:
            w.command("give-floor", person=person)
            w.opine(person)
            w.pause()
            w.command("leave-floor", person)


def correct_note(w: RandomWriter) -> None:
    """Words are noted wrongly, and then corrected or struck."""
    person, mistake = w.random.choice(w.story.present(w.now)), w.speech()
    noted = w.command("note", SECRETARY, item=w.item, person=person, text=mistake)
    words = w.random.choice((w.speech(), ""))
    w.command("correct-note", SECRETARY, text=words)
    w.story.withdrawn.append(mistake)
    if words:
        w.story.speeches.append((person, words))
        w.story.opinions.append((noted, person))


def reserve_opinion(w: RandomWriter) -> None:
    person, words = w.in_browser(), w.speech()
    w.command("reserve-opinion", person, text=words)
    w.story.reservations.append((person, words))
    w.opine(person)


def chat(w: RandomWriter) -> None:
    """A message is no opinion, and no document has it."""
    words = w.speech()
    w.command("allow-chat", allowed=True)
    w.command("say", w.in_browser(), text=words)
    w.command("allow-chat", allowed=False)
    w.story.withdrawn.append(words)


def present_paper(w: RandomWriter) -> None:
    if not w.story.papers:
        return
    has_microphones = not w.story.one_room
    if has_microphones:
        w.command("mute-all")
    w.command("show-paper", document="d1")
    w.story.shown_papers.add("Báo cáo d1")
    w.pause()
    if has_microphones:
        w.command("mute", person=w.in_browser(), source="microphone")
    w.command("put-paper-away")


def begin_self_criticism(w: RandomWriter) -> None:
    if w.label.isdigit() and w.label != "1":  # only the first item is taken up again
        w.command("begin-step", item=w.item, step="self_criticism")
        w.send_out_speakers()
