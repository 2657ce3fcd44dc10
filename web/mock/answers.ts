/** What the fictional server answers to each question of the pages. */
import type { SessionView, Stage } from '../src/lib/api/types.ts';
import { alarms, followers, grants, health, jobs, readings } from './admin.ts';
import { cells, detail, listed, members } from './convene.ts';
import { month } from './month.ts';
import * as told from './notices.ts';
import { installation, me, notices } from './me.ts';
import { amendingView, draft, draftVoteView, preparedDrafts } from './draft.ts';
import { guestScreen } from './guest.ts';
import { issued, library } from './issued.ts';
import { checks, keeping } from './archive.ts';
import * as notebook from './member.ts';
import * as desk from './desk.ts';
import { boxStatus } from './box-console.ts';
import { board, dossier, rules } from './officer.ts';
import { brokenVerdict, disputedVerdict, openVerdict, verdict } from './verdicts.ts';
import { disputedWitnesses, linkedStatement, witnesses } from './witnesses.ts';
import { attendance } from './attendance.ts';
import { chapters, openVote, recording } from './recording.ts';
import { listedPaper, paperText, showing, showings } from './papers.ts';
import { privacyNotices } from './privacy.ts';
import * as review from './review.ts';
import { asTeller, crowdedView, resultView } from './room.ts';
import { callableSystems } from './room-systems.ts';
import { slipScene, withCommittee } from './secret.ts';
import { baseView } from './session.ts';
import {
  awayView,
  closedView,
  inRecess,
  endingView,
  leaderlessView,
  minutesView,
  onlineRollCallView,
  rollCallView,
  votingView,
  waitingView,
} from './stages.ts';
import { scoringView } from './course.ts';
import {
  discussionView,
  oneRoomView,
  lostLinkView,
  onlineVoteView,
  readingView,
  scoreItemView,
  writingView,
} from './sequence.ts';
import { words } from './transcription.ts';
import { telephoneView } from './telephone.ts';

/** As a member without office sees it. */
const member = (view: SessionView): SessionView => ({
  ...view,
  me: 'p03',
  my_roles: ['official'],
  next: { act: null, blocked: null, first: null, others: [] },
  may: ['check-in', 'ask-floor', 'cast-ballot', 'leave'],
  motion: view.motion && { ...view.motion, my_choice: null, my_ballot_hash: null },
});

function memberAtMinutes(agreed: boolean): SessionView {
  const view = minutesView(agreed);
  return { ...member(view), next: view.next };
}

/** Came after the roll call. */
const late = (view: SessionView): SessionView => ({
  ...view,
  people: view.people.map((person) =>
    person.id === view.me ? { ...person, attendance: 'expected', checked_in: false } : person,
  ),
});

/** Counted in the meeting room, and in the session over the line now. */
const wentHome = (view: SessionView): SessionView => ({
  ...view,
  people: view.people.map((person) =>
    person.id === view.me ? { ...person, place: 'in_room', checked_in: true } : person,
  ),
  may: [...view.may, 'check-in'],
});

const longMotion = (view: SessionView): SessionView => ({
  ...view,
  motion: view.motion && {
    ...view.motion,
    text: 'Chi bộ thống nhất ưu tiên kinh phí xây dựng nông thôn mới năm 2027 cho đường liên bản, giao đồng chí Bí thư phụ trách và báo cáo chi bộ trước ngày 15/01',
  },
});

const voted = (view: SessionView): SessionView => ({
  ...view,
  motion: view.motion && {
    ...view.motion,
    my_choice: 'approve',
    my_ballot_hash: 'c'.repeat(64),
    my_ballot_seq: 191,
    my_ballot_at: view.now,
  },
});

/** The vote is over, and everybody reads the ballots by name. */
const counted = (view: SessionView): SessionView => {
  const motion = view.motion && { ...view.motion, state: 'closed' as const };
  const may = ['object', 'reserve-opinion', 'leave'];
  return { ...view, may, motion, motions: motion ? [motion] : [] };
};

const rejected = (view: SessionView): SessionView => {
  const motion = view.motion && {
    ...view.motion,
    state: 'announced' as const,
    passed: false,
    approve: 10,
    disapprove: 3,
    arithmetic: '10/20, cần 11: không thông qua',
  };
  return { ...view, may: ['ask-floor', 'leave'], motion, motions: motion ? [motion] : [] };
};

/** By the session's id in the address. */
const scenes: Record<string, () => SessionView> = {
  'cho-khai-mac': waitingView,
  'diem-danh': rollCallView,
  'diem-danh-truc-tuyen': onlineRollCallView,
  'thao-luan': baseView,
  'dang-bieu-quyet': votingView,
  'bieu-quyet-truc-tuyen': onlineVoteView,
  'bieu-quyet-mat-ket-noi': lostLinkView,
  'phat-bieu': discussionView,
  'goi-dien': telephoneView,
  'dang-vien-goi-dien': () => member(telephoneView()),
  'mot-phong': oneRoomView,
  'ghi-chep': writingView,
  'nghe-bien-ban': readingView,
  'cham-diem': scoreItemView,
  'dang-vien-cham-diem': () => member(scoringView()),
  'da-be-mac': closedView,
  'chu-tri-vang': awayView,
  'khong-ai-chu-tri': leaderlessView,
  'sap-tu-ket-thuc': endingView,
  'dang-vien-cho': () => member(waitingView()),
  'dang-vien-diem-danh': () => member(rollCallView()),
  'dang-vien-vao-muon': () => late(member(baseView())),
  'dang-vien-vao-muon-bieu-quyet': () => late(member(votingView())),
  'doc-bien-ban': () => minutesView(false),
  'da-nhat-tri': () => minutesView(true),
  'dang-vien-doc-bien-ban': () => memberAtMinutes(false),
  'dang-vien-da-nhat-tri': () => memberAtMinutes(true),
  'giai-lao': () => inRecess(amendingView()),
  'dang-vien-giai-lao': () => member(inRecess(amendingView())),
  'dang-vien-hop': () => member(baseView()),
  'chieu-tai-lieu': () => showing({ ...baseView(), floor: null }, 'show-paper', 'put-paper-away'),
  'dang-vien-xem-tai-lieu': () => showing(member(baseView())),
  'dang-vien-sau-ket-qua': () => member(resultView()),
  'dang-vien-thao-luan-tiep': () => ({
    ...member(crowdedView()),
    may: ['ask-floor', 'reserve-opinion', 'leave'],
  }),
  'dang-vien-vua-noi-lai': () => member(baseView()),
  'dang-vien-ve-nha': () => wentHome(member(baseView())),
  'dang-vien-bieu-quyet': () => member(votingView()),
  'dang-vien-da-bieu-quyet': () => voted(member(votingView())),
  'dang-vien-ghi-gio-tay': () => asTeller(member(votingView())),
  'dang-vien-phieu-theo-ten': () => counted(member(votingView())),
  'dang-vien-ket-qua': () => rejected(voted(member(votingView()))),
  'sua-du-thao': amendingView,
  'dang-vien-du-thao': () => ({
    ...member(amendingView()),
    may: ['propose-amendment', 'ask-floor', 'leave'],
  }),
  'dang-vien-phieu-du-thao': () => member(draftVoteView()),
  'dang-vien-du-thao-khac': () => member(draftVoteView('Nghị quyết khác')),
  'dang-vien-viec-dai': () => longMotion(member(votingView())),
  'dang-vien-chu-tri-vang': awayView,
  'dang-vien-xong': () => member(closedView()),
};

const plain: Record<string, () => unknown> = {
  '/readyz': health,
  '/api/installation': () => installation,
  '/api/me/notices': notices,
  '/api/me/recoveries': () => ({ recoveries: [] }),
  '/api/me/documents': library,
  '/api/me/app': () => ({ push_key: 'mock' }),
  ...notebook.answers,
  ...review.answers,
  '/api/guest': guestScreen,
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
  '/api/officer/board': board,
  '/api/officer/grants': grants,
  '/api/admin/grants': grants,
  '/api/admin/followers': followers,
  '/api/confirmations/open': linkedStatement,
  '/api/admin/archive': checks,
  '/api/admin/readings': readings,
};

const stages: Record<string, Stage> = { 'soan-thao': 'draft', 'da-be-mac': 'closed' };

const verdicts: Record<string, () => unknown> = {
  'khong-toan-ven': brokenVerdict,
  'bao-sai': disputedVerdict,
  'chua-kiem-het': openVerdict,
};

const bySession: Record<string, (id: string) => unknown> = {
  guests: () => ({ guests: [], items: [], mode: 'online', may_invite: true }),
  drafts: preparedDrafts,
  'resolutions/m5/versions/1': () => ({ ...draft(), version: 1 }),
  '': (id) => ({ ...detail(stages[id] ?? 'convened'), i_lead: !id.startsWith('dang-vien') }),
  confirming: () => ({
    page: { committee: 'Đảng ủy xã Mường Tha', url: 'https://cap-tren.example/xac-nhan' },
  }),
  'task-reports': notebook.taskReports,
  'draft-points': () => ({ points: { p4: { person: null, due: null, untracked: true } } }),
  'draft-sources': () => ({ sources: [] }),
  view: (id) => scenes[id]?.(),
  recording: (id) =>
    id in verdicts
      ? { ...recording(), marks: [] }
      : {
          ...recording(),
          showings: id === 'da-chieu' ? showings : [],
          counts: id === 'xem-bieu-quyet' ? [openVote()] : [],
        },
  attendance,
  chapters,
  films: () => ({ films: [] }),
  verdict: (id) => (verdicts[id] ?? verdict)(),
  answers: () => ({ ...verdict().answers, from_committee: true }),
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
  const slip = slipScene(
    /^\/(?:api\/sessions|phien)\/([^/]+)/.exec(path === '/api/me' ? page : path)?.[1] ?? '',
  );
  if (slip && path === '/api/me') return { ...me(), installation: withCommittee() };
  if (slip && path.endsWith('/view')) return slip.view;
  if (slip && path.endsWith('/projection')) return { seq: 1, view: slip.view };
  if (slip && /\/(boxes\/\w+|chain)$/.test(path))
    return { ...boxStatus, entries: slip.entries, headers: slip.entries };
  if (path === '/api/me') return open ? null : room ? { ...me(), installation: null } : me();
  const fixed = plain[path];
  if (fixed) return fixed();
  const [, area, id = '', what = ''] =
    /^\/api\/(officer\/sessions|sessions|cells)\/([^/]+)\/?(.*)$/.exec(path) ?? [];
  if (area === 'cells') return byCell[what]?.();
  if (area === 'officer/sessions' && !what) return dossier();
  return area ? bySession[what]?.(id) : undefined;
}
