"""An officer's answers to the first questions, which are the only rulings an officer may enter.

Each question is answered once, with an answer on offer. Only an administrator can change it later.
"""

from datetime import date

from server.accounts.people import rulings
from server.accounts.people.models import FirstAnswersBody, RulesInForce, RulingBody
from server.accounts.people.rules_view import rules_in_force
from server.base.errors import BadInput, Conflict
from server.store.bodies.tree import lock_tree, tree_on
from server.store.caller import Actor
from server.store.database import Connection


def unanswered(conn: Connection, day: date, body_id: str) -> RulesInForce:
    """Returns the questions on which neither this body nor one above has ruled, and their rules."""
    in_force = rules_in_force(conn, day, body_id)
    question_keys = {question.key for question in in_force.questions}
    rules = [rule for rule in in_force.rules if rule.key in question_keys and not rule.rulings]
    keys = {rule.key for rule in rules}
    questions = tuple(question for question in in_force.questions if question.key in keys)
    return in_force.model_copy(update={"rules": rules, "questions": questions})


def record(
    conn: Connection, actor: Actor, body_id: str, issuer: str, answers: FirstAnswersBody
) -> None:
    """Records the answers as one binding ruling. Raises Refused and records none otherwise."""
    lock_tree(conn)
    tree = tree_on(conn, actor.today)
    if tree.heir(body_id) != body_id:
        raise Conflict("body_has_ended", name=tree.bodies[body_id].name)
    remaining = unanswered(conn, actor.today, body_id)
    choices = {question.key: question.choices for question in remaining.questions}
    lists = {rule.key for rule in remaining.rules if rule.open_to == "several"}
    for setting in answers.settings:
        if setting.key not in choices:
            raise Conflict("question_not_open")
        offered_values = {choice.value for choice in choices.pop(setting.key)}
        if setting.key not in lists and setting.value not in offered_values:
            raise BadInput("rule_value_unfit")
    ruling = RulingBody(**dict(answers), issuer=issuer, binding=True)
    rulings.record(conn, actor, tree, body_id, ruling)
