/** The route table of all pages that a first visit does not need. */
import type { Page } from '$lib/router.svelte';
import { SECTIONS } from './session/sections';

const guide = () => import('./guide/Guide.svelte');
const writeDraft = () => import('./resolution/before/WriteDraft.svelte');
const session = () => import('./session/SessionPage.svelte');
const sessions = () => import('./cell/Sessions.svelte');
const roster = () => import('./cell/Roster.svelte');
const importing = () => import('./convene/Import.svelte');
const admin = () => import('./admin/Admin.svelte');
const bodies = () => import('./bodies/Bodies.svelte');
const moved = () => import('./cell/Moved.svelte');
const notices = () => import('./notices/Notices.svelte');
const overview = () => import('./monthly/Overview.svelte');
const summary = { place: 'summary', guide: 'can-bo#bao-cao-thang' } as const;

export const leaderPages: readonly Page[] = [
  { path: '/mot-lan', load: () => import('./sign-in/OneTimeLink.svelte'), open: true },
  { path: '/dang-nhap/sso', load: () => import('./sign-in/SsoReturn.svelte'), open: true },
  { path: '/trinh-dien', load: () => import('./demo/StartPage.svelte'), open: true },
  { path: '/trinh-dien/:phone', load: () => import('./demo/Enter.svelte'), open: true },
  { path: '/tai-khoan', load: () => import('./member/Account.svelte'), place: 'any' },
  {
    path: '/hop-thu',
    load: () => import('./rehearsal/Rehearsal.svelte'),
    place: 'sessions',
    guide: 'bi-thu#hop-thu',
  },
  {
    path: '/tong-ket',
    load: () => import('./review/Review.svelte'),
    place: 'documents',
    guide: 'bi-thu#tong-ket-nam',
  },
  { path: '/tu-kiem-diem', load: () => import('./review/SelfAssessment.svelte'), place: 'month' },
  { path: '/buoi-hop', load: sessions, place: 'sessions' },
  { path: '/buoi-hop/lich', load: sessions, place: 'sessions' },
  { path: '/buoi-hop/truc-tuyen', load: sessions, place: 'sessions' },
  {
    path: '/buoi-hop/moi',
    load: () => import('./convene/NewDraft.svelte'),
    place: 'sessions',
    guide: 'bi-thu#chuan-bi-va-trieu-tap',
  },
  { path: '/van-ban', load: () => import('./cell/Library.svelte'), place: 'documents' },
  { path: '/dang-vien', load: roster, place: 'members', guide: 'bi-thu#danh-sach-dang-vien' },
  { path: '/dang-vien/nhap', load: importing, place: 'members' },
  {
    path: '/dang-vien/ban-giao',
    load: () => import('./roster/Handover.svelte'),
    place: 'members',
    guide: 'bi-thu#danh-sach-dang-vien',
  },
  {
    path: '/dang-vien/to-dang',
    load: () => import('./roster/Groups.svelte'),
    place: 'members',
    guide: 'bi-thu#danh-sach-dang-vien',
  },
  { path: '/quan-tri/chi-bo/:cell', load: roster, place: 'accounts' },
  { path: '/quan-tri/chi-bo/:cell/nhap', load: importing, place: 'accounts' },
  { path: '/chi-bo/:cell', load: moved, place: 'any' },
  { path: '/chi-bo/:cell/:part', load: moved, place: 'any' },
  { path: '/phien/:id', load: session, place: 'sessions' },
  ...Object.values(SECTIONS).map((word): Page => ({
    path: `/phien/:id/${word}`,
    load: session,
    place: 'sessions',
  })),
  { path: '/phien/:id/van-ban/:name', load: session, place: 'sessions' },
  { path: '/phien/:id/tai-lieu/:document', load: () => import('./member/DocumentPage.svelte') },
  { path: '/phien/:id/du-thao/:item', load: () => import('./resolution/before/ReadDraft.svelte') },
  {
    path: '/phien/:id/xin-vang',
    load: () => import('./month/Absences.svelte'),
    place: 'month',
    guide: 'bi-thu#xin-vang',
  },
  { path: '/phien/:id/chu-tri', load: () => import('./chair/Chair.svelte') },
  { path: '/phien/:id/thu-ky', load: () => import('./secretary/Secretary.svelte') },
  { path: '/phien/:id/ky', load: () => import('./issuing/SignAll.svelte'), place: 'sessions' },
  {
    path: '/phien/:id/cham-diem',
    load: () => import('./course/ScorePage.svelte'),
    place: 'sessions',
    guide: 'bi-thu#cham-diem-truoc',
  },
  {
    path: '/dang-phi',
    load: () => import('./dues/Dues.svelte'),
    place: 'members',
    guide: 'bi-thu#dang-phi',
  },
  { path: '/phien/:id/may-chieu', load: () => import('./hall/Projector.svelte') },
  { path: '/phien/:id/chuan-bi/nghi-quyet', load: writeDraft, place: 'sessions' },
  { path: '/phien/:id/chuan-bi/nghi-quyet/:item', load: writeDraft, place: 'sessions' },
  { path: '/cong-viec', load: () => import('./work/Work.svelte'), place: 'tasks' },
  { path: '/ho-so-cua-toi', load: () => import('./record/OwnRecord.svelte'), place: 'any' },
  { path: '/tim-kiem', load: () => import('./search/Search.svelte'), place: 'any' },
  { path: '/cap-tren/so-lieu', load: () => import('./officer/Period.svelte'), place: 'figures' },
  {
    path: '/cap-tren/so-dang-ky',
    load: () => import('./register/Cells.svelte'),
    place: 'register',
  },
  {
    path: '/cap-tren/so-dang-ky/:peer/:cell',
    load: () => import('./register/Register.svelte'),
    place: 'register',
    guide: 'can-bo#dang-ky-may-cua-dang-vien',
  },
  {
    path: '/cap-tren/chi-bo/:peer/:cell',
    load: () => import('./officer/CellHistory.svelte'),
    place: 'cells',
  },
  { path: '/cap-tren', load: () => import('./officer/Board.svelte'), place: 'cells' },
  { path: '/cap-tren/tong-hop', load: overview, ...summary },
  { path: '/cap-tren/tong-hop/:body', load: overview, ...summary },
  {
    path: '/cap-tren/tong-hop/:body/:figure',
    load: () => import('./monthly/Behind.svelte'),
    ...summary,
  },
  { path: '/cap-tren/bao-cao/:body', load: () => import('./monthly/Draft.svelte'), ...summary },
  { path: '/cap-tren/lich', load: () => import('./course/Calendars.svelte'), place: 'calendar' },
  { path: '/huong-dan', load: guide, open: true },
  { path: '/huong-dan/:page', load: guide, open: true },
  { path: '/quy-dinh', load: () => import('./rules/Rules.svelte'), place: 'any' },
  { path: '/quan-tri', load: admin, place: 'accounts' },
  { path: '/quan-tri/cap-uy', load: bodies, place: 'bodies' },
  { path: '/quan-tri/cap-uy/:id', load: bodies, place: 'bodies' },
  { path: '/quan-tri/theo-doi', load: admin, place: 'followers' },
  { path: '/quan-tri/ket-noi', load: admin, place: 'peers' },
  { path: '/quan-tri/quy-dinh', load: admin, place: 'rules' },
  { path: '/quan-tri/nhat-ky', load: admin, place: 'audit' },
  { path: '/quan-tri/may-chu', load: admin, place: 'server' },
  { path: '/de-nghi', load: () => import('./admin/Approvals.svelte') },
  { path: '/thong-bao', load: notices, place: 'month' },
  { path: '/thong-bao/gui', load: notices, place: 'month', guide: 'bi-thu#thong-bao-va-y-kien' },
  { path: '/thong-bao/cap-tren', load: notices, place: 'month' },
  { path: '/thong-bao/:notice', load: () => import('./notices/Notice.svelte'), place: 'month' },
  { path: '/y-kien', load: () => import('./opinions/Opinions.svelte'), place: 'month' },
  {
    path: '/cap-tren/y-kien',
    load: () => import('./opinions/OfficerOpinions.svelte'),
    place: 'opinions',
    guide: 'can-bo#thong-bao-va-y-kien',
  },
  { path: '/gop-y', load: () => import('./opinions/ToCommittee.svelte'), open: true },
  { path: '/dang-ky', load: () => import('./witness/Enrol.svelte'), open: true },
  { path: '/xac-nhan', load: () => import('./witness/Confirm.svelte'), open: true },
  { path: '/xac-nhan/:token', load: () => import('./witness/Confirm.svelte'), open: true },
  { path: '/du-hop', load: () => import('./guest/Guest.svelte'), open: true },
  { path: '/phong-hop', load: () => import('./hall/Hall.svelte'), open: true },
  {
    path: '/ho-so/:id',
    load: () => import('./dossier/Dossier.svelte'),
    place: 'cells',
    guide: 'can-bo#xet-mot-ho-so',
  },
  // Last: its parameter would match the other pages under /dang-vien.
  { path: '/dang-vien/:member', load: () => import('./record/RecordOf.svelte'), place: 'members' },
];
