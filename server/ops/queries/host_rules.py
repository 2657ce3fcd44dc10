"""Reads PostgreSQL's rules for who may connect (`pg_hba.conf`)."""

from sqlalchemy import Connection, column, func, select, table

_RULES = table("pg_hba_file_rules", column("type"), column("auth_method"))


def trusts_any_host(conn: Connection) -> bool:
    """Returns whether a rule admits TCP connections unasked. Only a superuser can see that."""
    if conn.scalar(select(func.current_setting("is_superuser"))) != "on":
        return False
    if not conn.scalar(select(func.current_setting("listen_addresses"))):
        return False
    trusting = select(_RULES).where(_RULES.c.type != "local", _RULES.c.auth_method == "trust")
    return conn.execute(trusting).first() is not None
