/** Fictional secret votes on devices, one for each kind of slip. Development and tests only. */
import type { Motion, SessionView } from '../src/lib/api/types.ts';
import type { Slip } from '../src/lib/secret/slip.ts';
import { at } from './clock.ts';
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
      exposure_warning: '',
      my_ballot: null,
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
