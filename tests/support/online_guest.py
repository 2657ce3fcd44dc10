"""An invited guest who polls their screen over HTTP."""

from tests.support.live_session import Person


class OnlineGuest:
    def __init__(self, chair: Person, invitation: dict[str, str]) -> None:
        self.chair = chair
        self.origin = f"http://{chair.address}"
        self.id = invitation["guest"]
        self.key = invitation["link"].partition("#")[2]

    async def screen(self, wish: str = "look") -> dict:
        body = {"key": self.key, "wish": wish}
        headers = {"Origin": self.origin}
        answer = await self.chair.http.post(f"{self.origin}/api/guest", json=body, headers=headers)
        return answer.raise_for_status().json()
