"""Breaks between ballots that have the same counter."""

from voting.chain import Break, ChainBreak, chain_breaks


def test_counter_must_rise_along_the_chain(room):
    first = room.ballot("m1")
    second = room.ballot("m1", previous=first.ballot_hash)
    assert chain_breaks([first, second]) == (ChainBreak("m1", second.ballot_hash, Break.ORDER),)


def test_fork_is_found_at_the_same_ballot_in_any_order(room):
    twins = [room.ballot("m1", "approve"), room.ballot("m1", "abstain")]
    [fork] = chain_breaks(twins)
    assert (fork.kind, chain_breaks(twins[::-1])) == (Break.FORKED, (fork,))
