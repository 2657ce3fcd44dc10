"""Failures of the headless client.

ClientError
├── ConnectionLost   the connection broke or was never established; trying again may help
└── Expelled         the server removed this client, which must not rejoin
"""


class ClientError(Exception):
    code = "client"


class ConnectionLost(ClientError):
    code = "connection-lost"


class Expelled(ClientError):
    code = "expelled"
