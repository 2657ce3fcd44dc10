/** A fictional draft resolution while it is amended and voted on. Development and tests only. */
import { createHash } from 'node:crypto';
import type { components } from '../src/lib/api/schema.ts';
import type { Motion, SessionView } from '../src/lib/api/types.ts';
import { canonical } from '../src/lib/api/canonical.ts';
import { at } from './clock.ts';
import { votingView } from './stages.ts';

type S = components['schemas'];

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');
const run = (kind: S['WordRun']['kind'], text: string) => ({ kind, text });
const title = 'Nghị quyết tháng 12';
const parts = [
  'Lắp xong 400 m ống nước cho khu Nà Lúa trước ngày 31/01/2027.',
  'Mỗi đảng viên góp 2 ngày công làm đường ống.',
  'Sửa xong mương đầu bản, bảo đảm nước tưới trước khi cấy vụ xuân.',
  'Thăm hỏi, giúp đỡ 6 hộ khó khăn trước Tết Nguyên đán.',
].map((text, place) => ({ id: `p${place + 1}`, kind: 'point' as const, text }));
const tasks = [{ id: 't1', person: 'p04', text: 'Phụ trách lắp ống nước.', due: '2027-01-31' }];
const hash = sha256(canonical({ title, parts, tasks }));
const kept = { change: 'kept' as const, moved: false, runs: [] };
const taken = [
  run('kept', 'Mỗi đảng viên góp '),
  run('deleted', '500.000 đồng'),
  run('inserted', '2 ngày công'),
  run('kept', ' làm đường ống.'),
];
const made = { hash, by: 'Lò Văn Chung', asked_by: '', reason: '', amendment: null };
const proposed = {
  action: 'change' as const,
  after: null,
  outdated: false,
  label: '',
  rows: null,
  old_rows: null,
};

export const draft = (): S['DraftShown'] => ({
  id: 'm5',
  version: 2,
  hash,
  since: 1,
  tree: false,
  state: 'open',
  motion: null,
  title,
  title_runs: [],
  parts: parts.map((part, place) => ({
    ...part,
    ...kept,
    label: `${place + 1}.`,
    parent: null,
    rows: null,
    old_label: null,
    old_rows: null,
    changed_in: null,
    settled: false,
    ...(part.id === 'p2' && { change: 'changed', runs: taken, changed_in: 2 }),
  })),
  tasks: tasks.map((task) => {
    const name = 'Hà Thị Mến';
    const own = { part: null, place: '', unsettled: false };
    return { ...task, ...kept, ...own, name, old_name: name, old_due: task.due };
  }),
  versions: [
    { ...made, number: 1, cause: 'circulated', at: at('08:00:00') },
    {
      ...made,
      number: 2,
      cause: 'amended',
      at: at('20:23:00'),
      asked_by: 'Lường Thị Sen',
      amendment: 'a1',
    },
  ],
  amendments: [
    {
      ...proposed,
      id: 'a1',
      person: 'p03',
      entered_by: 'p03',
      name: 'Lường Thị Sen',
      at: at('20:22:00'),
      part: 'p2',
      text: parts[1]!.text,
      runs: taken,
      fate: 'taken',
    },
  ],
});

const waiting: S['AmendmentShown'] = {
  ...proposed,
  id: 'a2',
  person: 'p05',
  entered_by: 'p05',
  name: 'Quàng Văn Thịnh',
  at: at('20:26:00'),
  part: 'p4',
  text: 'Thăm hỏi, giúp đỡ 8 hộ khó khăn trước Tết Nguyên đán.',
  runs: [
    run('kept', 'Thăm hỏi, giúp đỡ '),
    run('deleted', '6'),
    run('inserted', '8'),
    run('kept', ' hộ khó khăn trước Tết Nguyên đán.'),
  ],
  fate: 'open',
};

/** One amendment was taken in, and another waits. */
export function amendingView(): SessionView {
  const shown = draft();
  const params = { name: waiting.name, place: 'điểm 4', count: 1 };
  const act = (command: string) => ({
    code: command.replaceAll('-', '_'),
    command,
    body: { amendment: waiting.id },
    params,
  });
  const decisions = ['take-amendment', 'set-aside-amendment', 'put-amendment'];
  return {
    ...votingView(),
    motion: null,
    motions: [],
    drafts: [{ ...shown, amendments: [...shown.amendments, waiting] }],
    next: {
      act: act(decisions[0]!),
      first: null,
      blocked: null,
      others: decisions.slice(1).map(act),
    },
    may: [...decisions, 'edit-draft', 'restore-part', 'put-point', 'propose-amendment', 'note'],
  };
}

/** With `shown`, the view carries another text than the one that the motion names. */
export function draftVoteView(shown = title): SessionView {
  const view = votingView();
  const text = `Thông qua ${title}, bản số 2`;
  const motion: Motion = {
    ...view.motion!,
    text,
    hash: sha256(`${text}\n${hash}`),
    draft: { version: 2, hash, amendment: null, part: null },
  };
  const drafts = [{ ...draft(), title: shown, state: 'voting' as const }];
  return { ...view, motion, motions: [motion], drafts };
}

/** With a comment that a member sent before the session. */
export const preparedDrafts = (): S['PreparedDrafts'] => ({
  drafts: [
    {
      item_id: 'm5',
      item_number: 5,
      version: 2,
      revision: '2',
      text: { title, parts: draft().parts, tasks: draft().tasks },
      labels: Object.fromEntries(draft().parts.map(({ id, label }) => [id, label])),
      comments: [
        {
          id: 'c1',
          person: null,
          part_id: 'p3',
          name: 'Cầm Bá Lợi',
          mine: false,
          text: 'Nên ghi rõ ngày xong.',
          at: at('09:00:00'),
          quote: parts[2]!.text,
          since: 'same',
        },
      ],
    },
  ],
  people: [],
  free_items: [],
  may_edit: false,
  may_comment: false,
});
