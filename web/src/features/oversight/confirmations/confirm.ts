/** Loads what a member is to confirm, through a link or an enrolled device, and sends the answer. */
import { ApiError, get, post } from '$lib/api/client';
import type { MemberStatement, OwnStatement, Testimony } from '$lib/api/types';
import { statementHash, type Json } from '$lib/api/canonical';
import { enrolledDevice, enrolledMembers, prove, type Device } from '../enrolment/device';

/** With `device` the statement is whole, and that device signs the answer. */
export interface Asked extends OwnStatement {
  device: Device | null;
}

interface Opened {
  committee: string;
  asked: Asked[];
  enrolled: boolean;
  /** A passkey that would show more, after a press. */
  locked: Device | null;
}

const refused = (error: unknown) => error instanceof ApiError && [403, 404].includes(error.status);

/** Null if the committee no longer knows the device. */
async function ownStatements(device: Device, challenge: string): Promise<Asked[] | null> {
  const proof = await prove(device, 'read', challenge);
  try {
    const body = { member_id: device.memberId, challenge, proof };
    const { statements } = await post('/api/confirmations/own', body);
    return statements.map((one) => ({ ...one, device }));
  } catch (error) {
    if (error instanceof ApiError && error.code === 'device_unknown') return null;
    throw error;
  }
}

/** What waits for the members who enrolled this browser, the unanswered first. */
async function openWithoutLink(): Promise<Opened> {
  const { committee, challenge } = await get('/api/confirmations/challenge');
  const lists = await Promise.all(
    (await enrolledMembers()).map(async (id) => {
      const device = await enrolledDevice(id);
      return device && ownStatements(device, challenge);
    }),
  );
  const all = lists.flatMap((list) => list ?? []);
  const asked = [...all.filter((one) => !one.answer), ...all.filter((one) => one.answer)];
  return { committee, asked, enrolled: lists.some(Boolean), locked: null };
}

async function openLink(token: string, unlocked?: Device): Promise<Opened> {
  const link = await post('/api/confirmations/open', { token });
  const { committee, id, statement, member_id } = link;
  const device = unlocked ?? (member_id ? await enrolledDevice(member_id, link.passkeys) : null);
  const own =
    device && (device.silent || unlocked) && (await ownStatements(device, link.challenge));
  const linked = own && own.find((one) => one.id === id);
  if (linked) {
    const asked = [linked, ...own.filter((one) => one !== linked)];
    return { committee, asked, enrolled: true, locked: null };
  }
  const asked = [
    { id, statement, abridged: false, answer: null, device: null, session_id: '', cell_url: '' },
  ];
  return { committee, asked, enrolled: false, locked: device?.silent ? null : device };
}

/** An enrolled device needs no link, so an expired one leads to the device's own list. */
export async function open(token: string, unlocked?: Device): Promise<Opened> {
  if (!token) return openWithoutLink();
  try {
    return await openLink(token, unlocked);
  } catch (error) {
    const own = refused(error) && (await openWithoutLink());
    if (own && own.asked.length) return own;
    throw error;
  }
}

const hashOf = (statement: MemberStatement) => statementHash(statement as unknown as Json);

/** Why the member took no part: by a vote's `at`, or under `session` if they were absent. */
export type Missed = Record<string, 'by_choice' | 'unable' | ''>;

/** The answers that the log suggests. */
export function missedIn({ record, part, votes }: MemberStatement): Missed {
  if (record && (part === 'absent' || part === 'excused')) return { session: 'by_choice' };
  return Object.fromEntries(
    votes.flatMap(({ at, missed }) => (missed ? [[at, missed] as const] : [])),
  );
}

/** The hash is computed here, from what the page has shown. */
export async function send(
  asked: Asked,
  token: string,
  testimony: Required<Testimony>,
  missed: Missed,
) {
  const said = { ...testimony, shown: await hashOf(asked.statement) };
  if (!asked.device) return post('/api/confirmations/by-link', { ...said, token });
  const unable = Object.keys(missed).filter((name) => missed[name] === 'unable');
  const signed = { ...said, id: asked.id, unable };
  const proof = await prove(asked.device, 'answer', signed);
  return post('/api/confirmations/by-device', { ...signed, proof });
}
