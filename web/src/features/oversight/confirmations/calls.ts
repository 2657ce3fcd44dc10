/** Decides which of the drawn members are worth an officer's telephone call. */
import type { Answers, VoteWitnesses, Witness, Witnesses } from '$lib/api/types';

/** Absentees could have carried a rejected motion, or enlarged the base of an adopted one. */
const dependsOnAbsentees = (vote: VoteWitnesses) =>
  !vote.stands_on_confirmed && (vote.outcome === 'rejected' || vote.confirmed >= vote.needed);

function couldChangeAnswer(member: Witness, answers: Answers | null): boolean {
  if (member.is_call_required) return true;
  if (!answers || answers.witnesses.tone === 'good') return false;
  const wasAbsent = ['absent', 'excused', 'barred'].includes(member.statement.part);
  return !wasAbsent || !answers.votes_known || answers.votes.some(dependsOnAbsentees);
}

export function membersToCall(list: Witnesses, answers: Answers | null): Witness[] {
  if (list.read_only) return [];
  return list.members.filter((member) => member.to_call && couldChangeAnswer(member, answers));
}
