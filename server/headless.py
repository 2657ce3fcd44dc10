"""The headless member under its first public name; `server.demo.headless` defines it."""

from server.demo.headless import Account, HeadlessMember, ServerRefused

__all__ = ["Account", "HeadlessMember", "ServerRefused"]
