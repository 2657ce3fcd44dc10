"""Notices to members from their secretary and from the upper committee, with read receipts.

`accounts/messages/member_notices.py` stores, announces and withdraws a notice, because the lower
layer that receives the committee's dispatches does that too.
"""
