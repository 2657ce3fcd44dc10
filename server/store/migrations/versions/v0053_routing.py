"""Reserved."""

revision = "0053"
down_revision = "0052"


def upgrade() -> None:
    pass
