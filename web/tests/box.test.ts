/** What a voter's phone and a board member's phone accept of a box, and what they refuse. */
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { makeElection } from '$features/secret_ballots/belenios/election';
import { addUp } from '$features/secret_ballots/belenios/tally';
import { checkElection, countedBallots, fetchBox } from '$features/secret_ballots/protocol/check';
import { PartElsewhere, answerRound } from '$features/secret_ballots/protocol/key-rounds';
import { eraseAtSignOut, eraseAtVisit } from '$features/secret_ballots/protocol/left-behind';
import { addUpBox, decryptOnce } from '$features/secret_ballots/protocol/opening';
import * as parts from '$features/secret_ballots/protocol/parts';
import { BoardPhone } from '$features/secret_ballots/protocol/trustee.svelte';
import { saveKey, storedKey } from '$features/session/protocol/keys';
import { BOX, Cell, TERMS } from './box-cell';

vi.mock('$features/secret_ballots/protocol/worker?worker', async () => {
  const { answer } = await import('$features/secret_ballots/protocol/jobs');
  return {
    default: class {
      onmessage = (_: { data: unknown }) => {};
      postMessage = (question: never) => answer(question, (data) => this.onmessage({ data }));
    },
  };
});

const local = new Map<string, string>();
vi.stubGlobal('localStorage', { getItem: local.get.bind(local), setItem: local.set.bind(local) });

const PLACE = { account: 'p01', session: 's1', box: BOX };
const refusal = (check: string) => ({ code: 'box_untrusted', check });

async function round(cell: Cell) {
  const live = await cell.phone();
  const { requested, status } = await fetchBox(live, 'm1');
  return answerRound(live, requested, status);
}

async function started(cell: Cell, stage: string) {
  const phone = new BoardPhone(await cell.phone(stage), 'm1', BOX, stage);
  await phone.start();
  return phone;
}

/** With the key made and not yet logged; the same with four ballots; the phone's part. */
let [signed, voted] = [] as unknown as [Cell, Cell];
let part: parts.Part;
let cell: Cell;

beforeAll(async () => {
  signed = await Cell.requesting();
  await started(signed, 'keying');
  part = (await parts.readPart(PLACE))!;
  voted = signed.fork();
  await voted.keyed();
  await voted.open();
  for (const member of ['p01', 'p02', 'p03', 'p04']) await voted.vote(member);
});

beforeEach(async () => {
  await parts.changePart(PLACE, () => part);
  await saveKey({ ...signed.keys.p01!, certified: true });
});

describe('before the slip is shown', () => {
  beforeEach(() => void (cell = signed.fork()));
  const check = async () => checkElection(await cell.phone(), 'm1');

  test('the election that all trustees signed is taken, with the slip of the log', async () => {
    await cell.keyed();
    expect(await check()).toMatchObject({ election: cell.status.election, slip: TERMS.slip });
  });

  test.each([
    ['committee', 'cell'],
    ['committee', null],
    ['cell', 'stranger'],
    ['p02', 'stranger'],
    ['p02', null],
  ])('a key is refused for which %s signs as %s', async (trustee, signer) => {
    await cell.keyed({ [trustee]: signer });
    await expect(check()).rejects.toMatchObject(refusal(`signature of ${trustee}`));
  });

  test('an election with another key than its parts give is refused', async () => {
    const { trustees } = cell.status;
    cell.substituteKey();
    cell.status.trustees = trustees;
    await cell.keyed();
    await expect(check()).rejects.toMatchObject(refusal('election'));
  });

  test('an election about another slip is refused', async () => {
    const slip = { form: 'classes', names: ['p03'], seats: 0 } as const;
    cell.status.election = makeElection({ ...TERMS, slip }, cell.status.trustees!);
    await cell.keyed();
    await expect(check()).rejects.toMatchObject(refusal('election'));
  });

  test('an entry that differs from its header is refused', async () => {
    await cell.keyed();
    const line = cell.lines.pop()!;
    cell.lines.push({ ...line, body: `${line.body} ` });
    await expect(check()).rejects.toMatchObject(refusal('entry'));
  });

  test('a view that is ahead of the verified log is a matter of the connection', async () => {
    const live = await cell.phone();
    live.view!.head.seq = await cell.keyed();
    await expect(checkElection(live, 'm1')).rejects.toMatchObject({ retryable: true });
  });

  test('another log than the one seen is refused', async () => {
    await cell.keyed();
    const live = await cell.phone();
    await signed.fork().keyed();
    await expect(checkElection(live, 'm1')).rejects.toMatchObject(refusal('chain'));
  });
});

describe('making the key', () => {
  beforeEach(async () => {
    await parts.eraseAllParts();
    cell = await Cell.requesting();
  });

  test('two tabs, and a page reloaded after a lost message, send the same in each round', async () => {
    for (const name of ['cert', 'polynomial', 'verification_key']) {
      cell.deaf = true;
      await Promise.allSettled([round(cell), round(cell)]);
      cell.deaf = false;
      await round(cell);
      const sent = cell.posted.filter((one) => one.round === name).map((one) => one.payload);
      expect(sent).toEqual([sent[0], sent[0], sent[0]]);
    }
    expect((await round(cell))?.round).toBe('done');
  });

  test('a second key for the same box is not signed', async () => {
    await started(cell, 'keying');
    cell.substituteKey();
    cell.status.round = 'signature';
    await expect(round(cell)).rejects.toMatchObject(refusal('second election'));
  });

  test('a phone gives way to the device that took the seat, and says so', async () => {
    cell.deaf = true;
    await round(cell).catch(() => {});
    cell.deaf = false;
    Object.assign(cell.status, { round: 'polynomial', certs: signed.status.certs });
    expect((await started(cell, 'keying')).elsewhere).toBe(true);
    expect(await parts.readPart(PLACE)).toBeUndefined();
    expect((await started(cell, 'closed')).elsewhere).toBe(true);
  });
});

describe('opening the box', () => {
  beforeEach(() => void (cell = voted.fork()));
  const sum = async () => addUpBox(await cell.phone('closed'), 'm1');

  test('a device says that it lacks the part, and only one with the part takes that back', async () => {
    await (await started(cell, 'open')).claimPart();
    await parts.eraseAllParts();
    await (await started(cell, 'open')).claimPart();
    expect(cell.posted).toEqual([{ held: true }, { held: false }]);
  });

  test('the last ballots are added up unasked, and decrypted at the press', async () => {
    await cell.vote('p02');
    await cell.close();
    const voters = ['p01', 'p03', 'p04', 'p02'];
    const phone = await started(cell, 'closed');
    const tally = addUp(cell.status.election!, voters.map(cell.ballotOf));
    expect(phone.sum).toMatchObject({ voters, silent: ['p05'], tally });
    expect([...(await countedBallots(await cell.phone(), 'm1'))]).toEqual(cell.counted);
    expect(cell.posted).toEqual([]);

    await phone.open();
    const kept = JSON.stringify(await parts.readPart(PLACE));
    expect(kept).not.toContain(part.rounds!.key!.secret);
    expect(kept).not.toContain(part.rounds!.seat.seed);
    await started(cell, 'closed');
    const [first, afterReload] = cell.posted;
    expect(first!.share).toContain('decryption_factors');
    expect(afterReload!.share).toBe(first!.share);
  });

  test.each<[string, string, () => Promise<unknown>]>([
    ['a subset of the ballots', 'counted', () => cell.close(cell.counted.slice(1))],
    [
      'a subset whose other entries are withheld',
      'missing box-ballot',
      async () => {
        cell.withheld = [await cell.vote('p05')];
        await cell.close(cell.counted.slice(0, -1));
      },
    ],
    [
      'a ballot that its voter replaced',
      'counted',
      () => cell.vote('p04').then(() => cell.close(voted.counted)),
    ],
    [
      'a ballot changed after it was signed',
      'ballot',
      async () => {
        cell.ballots[cell.counted[0]![1]] = cell.ballotOf('p02');
        await cell.close();
      },
    ],
    [
      'a voter outside the base',
      'eligibility',
      () => cell.vote('stranger').then(() => cell.close()),
    ],
    [
      'a ballot signed by somebody else',
      'signature',
      () => cell.vote('p05', { signer: 'p04' }).then(() => cell.close()),
    ],
    [
      'a ballot signed with a revoked key',
      'signature',
      async () => {
        await cell.write('device-key-revoked', { key_id: cell.keys.p05!.keyId });
        await cell.vote('p05');
        await cell.close();
      },
    ],
    [
      'a copy of a ballot, though that was replaced',
      'credential',
      async () => {
        const text = cell.ballotOf('p04');
        await cell.vote('p04');
        await cell.vote('p05', { text });
        await cell.close();
      },
    ],
    [
      'a void vote',
      'void',
      () => cell.close().then(() => cell.write('vote-voided', { motion: 'm1' })),
    ],
  ])('it refuses %s', async (_, check, cheat) => {
    await cheat();
    await expect(sum()).rejects.toMatchObject(refusal(check));
  });

  test.each([
    [2, 2],
    [3, 4],
  ])('it refuses %i ballots where %i are a majority', async (ballots, needed) => {
    cell = signed.fork();
    await cell.keyed();
    await cell.open(needed);
    for (const member of ['p01', 'p02', 'p03'].slice(0, ballots)) await cell.vote(member);
    await cell.close();
    await expect(sum()).rejects.toMatchObject(refusal('minimum'));
  });

  test('it refuses a second sum, also from another tab at the same moment', async () => {
    await cell.close();
    const first = await sum();
    cell = voted.fork();
    await cell.vote('p05');
    await cell.close();
    const second = await sum();
    const live = await cell.phone();
    const sums = [first, second];
    const outcomes = await Promise.allSettled(sums.map((added) => decryptOnce(live, added)));
    // Either tab may be the first to store its share.
    const refused = sums.filter((_, tab) => outcomes[tab]!.status === 'rejected');
    expect(refused).toHaveLength(1);
    await expect(decryptOnce(live, refused[0]!)).rejects.toMatchObject(refusal('second sum'));
  });

  test('it refuses a key that it did not sign in the rounds', async () => {
    cell = signed.fork();
    cell.substituteKey();
    await cell.keyed();
    await cell.open();
    for (const member of ['p01', 'p02', 'p03']) await cell.vote(member);
    await cell.close();
    const refused = decryptOnce(await cell.phone(), await sum());
    await expect(refused).rejects.toMatchObject(refusal('another election'));
  });

  test('a part erased after the adding up is not used', async () => {
    await cell.close();
    const added = await sum();
    await parts.eraseAllParts();
    await expect(decryptOnce(await cell.phone(), added)).rejects.toThrow(PartElsewhere);
  });
});

describe('the part is erased', () => {
  const viewWith = async (box: object, motion: object = {}, session: object = {}) => {
    const view = (await voted.phone('open', 'open')).view!;
    Object.assign(view.motions[0]!.box!, box);
    Object.assign(view.motions[0]!, motion);
    return Object.assign(view, session);
  };

  test.each<[string, boolean, ...Parameters<typeof viewWith>]>([
    ['not while the vote is open', false, {}],
    [
      'not by a tab that has yet to hear of its box',
      false,
      { id: 'old' },
      {},
      { head: { seq: 1 } },
    ],
    ['at a void', true, {}, { state: 'void' }],
    ['at a new key', true, { id: 'new', stage: 'keying' }, { state: 'proposed' }],
    [
      'once its share is logged',
      true,
      { stage: 'closed', opened_by: ['p01'] },
      { state: 'closed' },
    ],
    ['once others have opened the box', true, { stage: 'counting' }, { state: 'closed' }],
    ['when the list is amended', true, {}, { state: 'proposed', paper: { replaced: true } }],
    ['when the session ends', true, {}, {}, { stage: 'abandoned' }],
  ])('%s', async (_, erased, ...changes) => {
    await parts.eraseUnneeded('p01', await viewWith(...changes));
    expect(!(await parts.readPart(PLACE))).toBe(erased);
  });

  test('at a later visit, by the session or else by its age', async () => {
    const view = await viewWith({}, { state: 'void' });
    vi.stubGlobal('fetch', async () => Response.json(view));
    await eraseAtVisit('somebody else');
    expect(await parts.readPart(PLACE)).toBeDefined();
    await eraseAtVisit('p01');
    expect(await parts.readPart(PLACE)).toBeUndefined();

    await parts.changePart(PLACE, () => ({ ...part, made: part.made - 25 * 3600_000 }));
    await eraseAtVisit(undefined);
    expect(await parts.readPart(PLACE)).toBeUndefined();
  });

  test('sign-out is warned of only while the box needs the part, or that is unknown', async () => {
    const [open, voided] = [await viewWith({}, {}), await viewWith({}, { state: 'void' })];
    vi.stubGlobal('fetch', async () => Response.json(open));
    expect(await parts.holdsPart('p01')).toBe(true);
    vi.stubGlobal('fetch', async () => Response.json({}, { status: 403 }));
    expect(await parts.holdsPart('p01')).toBe(true);
    vi.stubGlobal('fetch', async () => Response.json(voided));
    expect(await parts.holdsPart('p01')).toBe(false);
  });

  test('at sign-out, which leaves the device keys', async () => {
    await eraseAtSignOut();
    expect(await parts.readPart(PLACE)).toBeUndefined();
    expect(await storedKey('s1', 'p01')).toBeDefined();
  });
});
