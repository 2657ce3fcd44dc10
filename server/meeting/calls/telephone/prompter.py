"""Sends prompts to one caller, and tracks which were played to their end."""

import secrets
import time

from server.base.gateway_protocol import HangUp, Said, Say
from server.meeting.calls.gateway_socket import GatewaySocket

# A `Say` interrupts the one before. These prompts are repeated until the caller has heard them.
REPEATED = ("recording",)
BALLOT_ANSWERS = ("ballot_recorded", "ballot_refused")
REMIND_SECONDS = 20.0  # without a prompt


class Prompter:
    def __init__(self, gateway: GatewaySocket) -> None:
        self._gateway = gateway
        # A `Said` that was meant for the call's previous socket must match nothing here.
        self._id = secrets.randbelow(2**30)
        self._playing: list[str] = []
        self._silent_since = time.monotonic()

    async def say(self, *prompts: str) -> None:
        if not prompts:
            return
        unheard = [p for p in self._playing if p in REPEATED and p not in prompts]
        self._id = self._id + 1
        self._playing = [*unheard, *prompts]
        await self._gateway.send(Say(id=self._id, prompts=self._playing))

    async def announce(self, *prompts: str) -> None:
        """Says what the caller did not ask for, without cutting off the answer to a ballot."""
        if prompts:
            await self.say(*(p for p in self._playing if p in BALLOT_ANSWERS), *prompts)

    async def remind(self, *prompts: str) -> None:
        if not self._playing and time.monotonic() - self._silent_since >= REMIND_SECONDS:
            await self.say(*prompts)

    def finished(self, said: Said) -> list[str]:
        """Returns the prompts that have ended; none if newer ones have replaced them."""
        if said.id != self._id:
            return []
        played = self._playing
        self._playing = []
        self._silent_since = time.monotonic()
        return played

    async def hang_up(self, prompt: str) -> None:
        await self._gateway.admit(None)
        await self.announce(prompt)
        await self._gateway.send(HangUp())
