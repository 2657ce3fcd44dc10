"""Recognises Vietnamese syllables, to tell a legacy font encoding from Unicode."""

import re
import unicodedata

_TONES = "\u0300\u0309\u0303\u0301\u0323"  # huyền, hỏi, ngã, sắc, nặng
_STOPPED = "\u0301\u0323"  # the tones of a syllable that ends in c, ch, p or t
_INITIAL = re.compile(r"ngh?|nh|ch|gh|gi|kh|ph|qu|th|tr|[bcdđghklmnprstvx]|")
_RIMES = """
    a ac ach ai am an ang anh ao ap at au ay ăc ăm ăn ăng ăp ăt âc âm ân âng âp ât âu ây
    e ec em en eng eo ep et ê êch êm ên êng ênh êp êt êu
    i ia ich iêc iêm iên iêng iêp iêt iêu im in inh ip it iu
    o oa oac oach oai oam oan oang oanh oao oap oat oay oăc oăm oăn oăng oăt oc oe oen oeo oet oi
    om on ong ooc oong op ot ô ôc ôi ôm ôn ông ôp ôt ơ ơi ơm ơn ơp ơt
    u ua uân uâng uât uây uc uê uêch uênh ui um un ung uôc uôi uôm uôn uông uôt uơ up ut
    uy uya uych uyên uyêt uynh uyt uyu ư ưa ưc ưi ưm ưn ưng ươc ươi ươm ươn ương ươp ươt ươu ưt ưu
    y yêm yên yêng yêt yêu ynh yt
"""
_KNOWN_RIMES = frozenset(_RIMES.split())


def is_syllable(word: str) -> bool:
    """Returns whether the word is a valid Vietnamese syllable. Minority names may not be."""
    parts = unicodedata.normalize("NFD", word.casefold())
    tones = [c for c in parts if c in _TONES]
    letters = unicodedata.normalize("NFC", "".join(c for c in parts if c not in _TONES))
    if len(tones) > 1 or not letters:
        return False
    initial = _INITIAL.match(letters)
    rime = letters[initial.end() if initial else 0 :]
    if rime not in _KNOWN_RIMES and letters not in ("gi", "gin", "gi\u00eang"):
        return False
    ends_in_stop = rime.endswith(("c", "ch", "p", "t"))
    return not ends_in_stop or (bool(tones) and tones[0] in _STOPPED)
