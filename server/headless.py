"""Re-exports the scripted member client of `server.demo.headless` at its old import path."""

from server.demo.headless import Account, HeadlessMember, ServerRefused

__all__ = ["Account", "HeadlessMember", "ServerRefused"]
