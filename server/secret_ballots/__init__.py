"""Secret ballots on members' devices: the cell's and the committee's work as trustees.

A ballot box holds the encrypted ballots of one vote. The cryptography is in `voting/belenios`. The
pure layers `session/` and `verify/` have their parts in modules named `secret_ballots` or with
`box` in the name, as have `oversight/verdict` and `store/meeting`.
"""
