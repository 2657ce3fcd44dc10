"""Secret ballots on members' devices: the cell's and the committee's work as trustees.

A ballot box holds the encrypted ballots of one vote. The pure parts are in their layers: the
cryptography in `voting/belenios`, the rules in `session/law`, and the checks in `verify`.
"""
