/** What the fictional server answers to each question of the pages. */
import type { Stage } from '../src/lib/api/types.ts';
import { alarms, followers, grants, health, jobs, readings } from './admin.ts';
import { cells, detail, listed, members } from './convene.ts';
import { month } from './month.ts';
import * as told from './notices.ts';
import { installation, me, notices, withCommittee } from './me.ts';
import { draft, preparedDrafts } from './draft.ts';
import { issued, library } from './issued.ts';
import { checks, keeping } from './archive.ts';
import * as notebook from './member.ts';
import * as desk from './desk.ts';
import { dossier, rules } from './officer.ts';
import { disputedWitnesses, linkedStatement, witnesses } from './witnesses.ts';
import { chapters, openVote, recording } from './recording.ts';
import { listedPaper, paperText, showings } from './papers.ts';
import { privacyNotices } from './privacy.ts';
import * as review from './review.ts';
import { callableSystems } from './room-systems.ts';
import { scenes } from './scenes.ts';
import { words } from './transcription.ts';

const plain: Record<string, () => unknown> = {
  '/readyz': health,
  '/api/installation': () => installation,
  '/api/me/notices': notices,
  '/api/me/recoveries': () => ({ recoveries: [] }),
  '/api/me/documents': library,
  '/api/me/app': () => ({ push_key: 'mock' }),
  ...notebook.answers,
  ...review.answers,
  '/api/guest': () => scenes.guest,
  '/api/sessions': listed,
  '/api/cells': () => ({ cells }),
  '/api/decision-kind': () => ({ decision: null, words: '' }),
  '/api/rules': rules,
  '/api/admin/alarms': alarms,
  '/api/admin/resets': () => ({ resets: [] }),
  '/api/admin/first-steps': () => ({ state: null }),
  '/api/admin/jobs': jobs,
  '/api/admin/peers': () => ({ ours: '', bodies: [], peers: [] }),
  ...desk.answers,
  ...told.answers,
  '/api/me/privacy': privacyNotices,
  '/api/officer/board': () => scenes.board,
  '/api/officer/grants': grants,
  '/api/admin/grants': grants,
  '/api/admin/followers': followers,
  '/api/confirmations/open': linkedStatement,
  '/api/admin/archive': checks,
  '/api/admin/readings': readings,
};

const stages: Record<string, Stage> = { 'soan-thao': 'draft', 'da-be-mac': 'closed' };

const bySession: Record<string, (id: string) => unknown> = {
  guests: () => ({ guests: [], items: [], mode: 'online', may_invite: true }),
  drafts: preparedDrafts,
  'resolutions/i5/versions/1': () => ({ ...draft(), version: 1 }),
  '': (id) => ({ ...detail(stages[id] ?? 'convened'), i_lead: !id.startsWith('dang-vien') }),
  'catch-up': () => ({ is_due: false, decisions: [], tasks: [] }),
  absentees: () => ({ readers: [{ name: 'Lò Văn Tâm', read_at: null }] }),
  confirming: () => ({
    page: { committee: 'Đảng ủy xã Mường Tha', url: 'https://cap-tren.example/xac-nhan' },
  }),
  'task-reports': notebook.taskReports,
  'draft-points': () => ({ points: { p4: { person: null, due: null, untracked: true } } }),
  'draft-sources': () => ({ sources: [] }),
  view: (id) => scenes.views[id],
  recording: (id) =>
    id in scenes.verdicts
      ? { ...recording(), marks: [] }
      : {
          ...recording(),
          showings: id === 'da-chieu' ? showings : [],
          counts: id === 'xem-bieu-quyet' ? [openVote()] : [],
        },
  attendance: (id) => scenes.charts[id] ?? scenes.charts.usual,
  chapters,
  films: () => ({ films: [] }),
  verdict: (id) => scenes.verdicts[id] ?? scenes.verdicts.usual,
  answers: () => ({ ...scenes.verdicts.usual.answers, from_committee: true }),
  explanations: () => ({ threads: [], petitions: [] }),
  witnesses: (id) => (id === 'bao-sai' ? disputedWitnesses() : witnesses()),
  figures: () => desk.history(1),
  dispatches: () => ({ threads: [], petitions: [] }),
  keeping,
  telephone: () => ({
    offered: true,
    number: '0212 3000 000',
    has_code: false,
  }),
  'telephone/my-code': () => ({ code: '402 918 7735' }),
  space: () => ({ warning: '' }),
  issued,
  resolutions: () => ({ resolutions: [] }),
  papers: (id) => ({ papers: id === 'da-chieu' ? [{ ...listedPaper, state: 'here' }] : [] }),
  [`papers/${listedPaper.sha256}/text`]: () => paperText(),
  'documents/d1/text': () => paperText(),
  'documents/d1/read': () => ({ done: true }),
  'room-systems': callableSystems,
  'tally-sheets': () => ({ sheets: [] }),
  purpose: () => ({ done: true }),
  recognition: () => ({ recognised: true, captions: true, stopped: false }),
  missed: (id) => ({ dropped: true, lines: id === 'dang-vien-vua-noi-lai' ? words().lines : [] }),
  'late-speech': () => ({
    missing: [],
    received: [],
    recorder_gaps: [],
    unheard: [],
    now_ms: Date.now(),
    settled_ms: Date.now(),
    deadline_ms: null,
  }),
  heard: words,
  words,
  access: () => ({ cell: dossier().access, committee: dossier().access, handover: null }),
};
const byCell: Record<string, () => unknown> = {
  members: () => ({ members: members() }),
  'roster-changes': () => ({ issuer: '', proposals: [], answered: [] }),
  'members/effects': () => ({ sessions: [] }),
  month,
};

/** The answer; `null` to who is not signed in, `undefined` where there is none. */
export function answer(path: string, page: string): unknown {
  const open = /^\/(dang-nhap|mot-lan|trinh-dien|phong-hop)/.test(page);
  // Only the scenes of secret slips have a signed log; in other rooms no keys are held against it.
  const room = /^\/phien\/(da-be-mac$|[^/]+\/(chu-tri|thu-ky|phong|sau-hop))/.test(page);
  const scene = /^\/(?:api\/sessions|phien)\/([^/]+)/.exec(path === '/api/me' ? page : path)?.[1];
  const log = scenes.logs[scene ?? ''];
  if (log && path === '/api/me') return { ...me(), installation: withCommittee() };
  if (log && /\/(boxes\/[^/]+|chain)$/.test(path))
    return { round: 'cert', waiting: [], problem: null, entries: log, headers: log };
  if (path === '/api/me') return open ? null : room ? { ...me(), installation: null } : me();
  const fixed = plain[path];
  if (fixed) return fixed();
  const [, area, id = '', what = ''] =
    /^\/api\/(officer\/sessions|sessions|cells)\/([^/]+)\/?(.*)$/.exec(path) ?? [];
  if (area === 'cells') return byCell[what]?.();
  if (area === 'officer/sessions' && !what) return dossier();
  return area ? bySession[what]?.(id) : undefined;
}
