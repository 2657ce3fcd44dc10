/** Fictional secret votes on devices, one for each kind of slip. Development and tests only. */
import type { Motion, SessionView } from '../src/lib/api/types.ts';
import { boxId, makeElection } from '../src/features/secret_ballots/belenios/election.ts';
import { G, writePoint } from '../src/features/secret_ballots/belenios/group.ts';
import type { Slip } from '../src/features/secret_ballots/protocol/slip.ts';
import { boxScenes } from './box-console.ts';
import { at } from './clock.ts';
import { installation } from './me.ts';
import { sha256, signedLog, signer } from './signed-log.ts';
import { votingView } from './stages.ts';

const people = (count: number, from = 4) =>
  Array.from({ length: count }, (_, n) => `p${String(from + n).padStart(2, '0')}`);

export const slips = {
  'gach-ten': { text: 'Bầu bổ sung chi ủy', form: 'election', names: people(4), seats: 2 },
  'dong-y': { text: 'Bầu bí thư chi bộ', form: 'election', names: people(1), seats: 1 },
  'xep-loai': { text: 'Xếp loại đảng viên năm 2026', form: 'classes', names: people(12), seats: 0 },
  'cau-hoi': { text: 'Khiển trách đồng chí Cà Văn Bình', form: 'question', names: [], seats: 0 },
} satisfies Record<string, Slip & { text: string }>;

/** As a member sees it who has not voted yet. */
export function slipView(kind: keyof typeof slips): SessionView {
  const view = votingView();
  const { text, ...slip } = slips[kind];
  const board = people(3, 16);
  const motion: Motion = {
    ...view.motion!,
    text,
    closes_at: at('20:35:32'),
    announced_at: null,
    approve: 0,
    disapprove: 0,
    abstain: 0,
    ballots: [],
    my_choice: null,
    my_ballot_hash: null,
    my_ballot_seq: null,
    my_ballot_at: null,
    paper: {
      ...slip,
      method: 'devices',
      columns: [],
      voters: people(18, 1),
      without: [],
      board,
      elected_board: board,
      entered: false,
      photographed: false,
      confirmed_by: [],
      confirmations: 2,
      sheet: null,
      photo: '',
      rows: [],
      effect: '',
      replaced: false,
    },
    box: {
      id: 'hom-phieu',
      stage: 'open',
      board,
      threshold: 2,
      opened_by: [],
      voted: 14,
      voters: [],
      minimum: 11,
      marking: [],
      without_device: [],
      opens_when_ready: false,
      board_away: [],
      without_part: [],
      exposure_warning: '',
      my_ballot: null,
      my_slip_shown: false,
    },
  };
  const act = { code: 'mark_slip', command: 'show-slip', body: { motion: motion.id }, params: {} };
  return {
    ...view,
    me: 'p03',
    my_roles: ['official'],
    next: { act, blocked: null, first: null, others: [] },
    may: ['show-slip', 'hide-slip', 'ask-floor', 'leave'],
    motion,
    motions: [motion],
  };
}

export const withCommittee = () => ({
  ...installation,
  witness: { ...installation.seal, ...signer('committee').key },
});

/** The shape of trustees, which is all that a voter's phone reads of them. Nobody can count. */
function trusteesOf(board: string[]): string {
  const public_key = writePoint(G);
  const each = board.map(() => ({ message: JSON.stringify({ coefexps: [public_key] }) }));
  const lists = { certs: each, coefexps: each, signatures: each, verification_keys: each };
  const single = ['Single', { public_key }];
  return JSON.stringify([single, single, ['Pedersen', { threshold: 2, ...lists }]]);
}

/** The scene with a log in which every trustee has signed the box's key. */
function keyed(session: string, view: SessionView) {
  const { id: motion, hash: motionHash, box: shown } = view.motion!;
  const { form, names, seats } = view.motion!.paper!;
  const [slip, { board }] = [{ form, names, seats }, shown!];
  const place = { installation: installation.id, session, motion };
  const terms = { ...place, motionHash, attempt: 1, slip, size: board.length };
  const box = (shown!.id = boxId(terms));
  const trustees = trusteesOf(board);
  const election = makeElection(terms, trustees);
  const hashes = { election: sha256(election), trustees: sha256(trustees) };
  const signatures = ['cell', 'committee', ...board].map((trustee) => {
    const { key, sign } = signer(trustee);
    const by = { trustee, device: key.key_id };
    return { ...by, signature: sign({ purpose: 'box-key', ...place, box, ...hashes, ...by }) };
  });
  const closed = view.motion!.state === 'closed';
  const { entries, head } = signedLog(session, view.now, [
    ...board.map((person): [string, object] => [
      'device-certified',
      { person, ...signer(person).key },
    ]),
    ['box-requested', { motion, box, attempt: 1, format: 'belenios/1', slip, board }],
    ['box-keyed', { motion, box, election, trustees, signatures }],
    ...(closed ? [['box-closed', { motion, box, counted: [] }] as [string, object]] : []),
  ]);
  return { view: { ...view, id: session, head }, entries };
}

const made = new Map<string, ReturnType<typeof keyed>>();

/** The scenes `phieu-kin-<kind of slip>`, and those of the chair's console. */
export function slipScene(session: string) {
  const kind = /^phieu-kin-(.+)/.exec(session)?.[1] ?? '';
  const view = kind in slips ? () => slipView(kind as keyof typeof slips) : boxScenes[session];
  if (view && !made.has(session)) made.set(session, keyed(session, view()));
  return made.get(session);
}
