"""Reads the settings and the database, and assembles the description. Changes nothing."""

from collections.abc import Mapping, Sequence
from contextlib import closing
from datetime import date, datetime
from functools import partial

from server.base.release import VERSION
from server.base.texts import say
from server.base.times import vietnam_day
from server.config import ConfigError
from server.ops.assessment import network, retention
from server.ops.launch import media_config, plan_from_environment
from server.ops.setup.confinement import describe_confinement
from server.ops.setup.timeouts import run_with_timeout
from server.store.accounts.rulings import RuleBook
from server.store.bodies.tree import tree_on
from server.store.database import Database, is_missing_file
from server.store.federation.peers import peers
from server.store.schema import require_current
from server.store.tables.federation import PeerRow
from voting.ruleset import RuleSet
from voting.translatable import join

TIMEOUT = 60.0  # seconds


def describe_installation(environ: Mapping[str, str], now: datetime) -> str:
    """Raises ConfigError if the database is unreadable: default rules might not be in force."""
    plan = plan_from_environment(environ, at_work=False)
    day = vietnam_day(now)
    config = plan.config
    media = media_config(plan) if plan.media else None
    if is_missing_file(config.database_url):
        raise ConfigError([say("description.no_database")])
    try:
        paired, rules = run_with_timeout(TIMEOUT, partial(_read, config.database_url, day))
    except Exception as error:  # a driver's message may quote the database's address
        raise ConfigError([say("description.no_database")]) from error
    sections = {
        "ports": network.ports(config, media),
        "flows": network.flows(config, media, paired),
        "stores": network.stores(config, environ),
        "ruled": retention.by_rules(rules),
        "other": retention.by_program(config),
        "processes": describe_confinement(config),
    }
    lines = [say("description.head", name=config.name, version=VERSION, day=f"{day:%d/%m/%Y}")]
    if config.demo:
        lines.append(say("description.demo"))
    for name, items in sections.items():
        lines += [join(["\n", say(f"description.section.{name}")], "")]
        lines += [join(["- ", item], "") for item in items]
    return join(lines, "\n")


def _read(url: str, day: date) -> tuple[Sequence[PeerRow], list[tuple[str, RuleSet]]]:
    """Returns the peers, and each body's name and rules, the top body first."""
    with closing(Database(url)) as database, database.engine.connect() as conn:
        require_current(conn)
        tree = tree_on(conn, day)
        book = RuleBook(conn)
        lower = sorted((tree.bodies[body_id].name, body_id) for body_id in tree.parents)
        bodies = [(tree.bodies[tree.root].name, tree.root), *lower]
        return peers(conn), [(name, book.of_body(body_id, day)) for name, body_id in bodies]
