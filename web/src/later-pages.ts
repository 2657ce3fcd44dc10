/** The route table of all pages that a first visit does not need. */
import type { Page } from '$lib/browser/router.svelte';
import { SECTIONS } from '$features/meeting/sessions/sections';
import type { officerPages } from '$features/oversight/pages';

const officer = (name: keyof typeof officerPages) => async () =>
  (await import('$features/oversight/pages')).officerPages[name]();
const guide = () => import('$features/guide/Guide.svelte');
const writeDraft = () => import('$features/meeting/resolution/before/WriteDraft.svelte');
const session = () => import('$features/meeting/sessions/SessionPage.svelte');
const sessions = () => import('$features/meeting/sessions/Sessions.svelte');
const library = () => import('$features/documents/Library.svelte');
const roster = () => import('$features/notebook/roster/Roster.svelte');
const importing = () => import('$features/ops/onboarding/LeadersList.svelte');
const admin = () => import('$features/ops/Admin.svelte');
const bodies = () => import('$features/accounts/bodies/Bodies.svelte');
const notices = () => import('$features/notebook/notices/Notices.svelte');
const overview = officer('overview');
const summary = { place: 'summary', guide: 'can-bo#bao-cao-thang' } as const;

export const laterPages: readonly Page[] = [
  {
    path: '/mot-lan',
    load: () => import('$features/accounts/identity/OneTimeLink.svelte'),
    open: true,
  },
  {
    path: '/khong-vao-duoc',
    load: () => import('$features/accounts/recovery/WaitForHelp.svelte'),
    open: true,
  },
  {
    path: '/dang-nhap/sso',
    load: () => import('$features/accounts/identity/SsoReturn.svelte'),
    open: true,
  },
  { path: '/trinh-dien', load: () => import('$features/demo/StartPage.svelte'), open: true },
  { path: '/thu-sua-ho-so', load: () => import('$features/demo/Alter.svelte'), open: true },
  { path: '/trinh-dien/:phone', load: () => import('$features/demo/Enter.svelte'), open: true },
  {
    path: '/ma-du-phong',
    load: () => import('$features/accounts/identity/RecoveryCodesPage.svelte'),
  },
  { path: '/tai-khoan', load: () => import('$features/home/Account.svelte'), place: 'any' },
  {
    path: '/hop-thu',
    load: () => import('$features/notebook/rehearsal/Rehearsal.svelte'),
    place: 'sessions',
    guide: 'bi-thu#hop-thu',
  },
  {
    path: '/tong-ket',
    load: () => import('$features/notebook/review/Review.svelte'),
    place: 'documents',
    guide: 'bi-thu#tong-ket-nam',
  },
  {
    path: '/tu-kiem-diem',
    load: () => import('$features/notebook/review/SelfAssessment.svelte'),
    place: 'month',
  },
  { path: '/buoi-hop', load: sessions, place: 'sessions' },
  { path: '/buoi-hop/lich', load: sessions, place: 'sessions' },
  { path: '/buoi-hop/truc-tuyen', load: sessions, place: 'sessions' },
  {
    path: '/buoi-hop/moi',
    load: () => import('$features/meeting/convening/NewDraft.svelte'),
    place: 'sessions',
    guide: 'bi-thu#chuan-bi-va-trieu-tap',
  },
  { path: '/van-ban', load: library, place: 'documents' },
  { path: '/van-ban/:part', load: library, place: 'documents' },
  {
    path: '/tai-lieu/:document',
    load: () => import('$features/documents/papers/DocumentPage.svelte'),
  },
  { path: '/dang-vien', load: roster, place: 'members', guide: 'bi-thu#danh-sach-dang-vien' },
  { path: '/dang-vien/nhap', load: importing, place: 'members' },
  {
    path: '/dang-vien/vao-duoc',
    load: () => import('$features/ops/onboarding/WhoIsIn.svelte'),
    place: 'members',
    guide: 'bi-thu#lan-dau',
  },
  {
    path: '/dang-vien/ban-giao',
    load: () => import('$features/notebook/roster/Handover.svelte'),
    place: 'members',
    guide: 'bi-thu#danh-sach-dang-vien',
  },
  {
    path: '/dang-vien/to-dang',
    load: () => import('$features/notebook/roster/Groups.svelte'),
    place: 'members',
    guide: 'bi-thu#danh-sach-dang-vien',
  },
  { path: '/quan-tri/chi-bo/:cell', load: roster, place: 'accounts' },
  { path: '/phien/:id', load: session, place: 'sessions' },
  ...Object.values(SECTIONS).map((word): Page => ({
    path: `/phien/:id/${word}`,
    load: session,
    place: 'sessions',
  })),
  { path: '/phien/:id/van-ban/:name', load: session, place: 'sessions' },
  {
    path: '/phien/:id/tai-lieu/:document',
    load: () => import('$features/documents/papers/DocumentPage.svelte'),
  },
  {
    path: '/phien/:id/du-thao/:item',
    load: () => import('$features/meeting/resolution/before/ReadDraft.svelte'),
  },
  {
    path: '/phien/:id/noi-dung/:item',
    load: () => import('$features/meeting/texts/ItemTextPage.svelte'),
  },
  {
    path: '/phien/:id/xin-vang',
    load: () => import('$features/notebook/checklist/Absences.svelte'),
    place: 'month',
    guide: 'bi-thu#xin-vang',
  },
  { path: '/phien/:id/chu-tri', load: () => import('$features/meeting/console/Chair.svelte') },
  { path: '/phien/:id/thu-ky', load: () => import('$features/meeting/secretary/Secretary.svelte') },
  {
    path: '/phien/:id/ky',
    load: () => import('$features/documents/issuing/SignAll.svelte'),
    place: 'sessions',
  },
  {
    path: '/phien/:id/cham-diem',
    load: () => import('$features/notebook/score/ScorePage.svelte'),
    place: 'sessions',
    guide: 'bi-thu#cham-diem-truoc',
  },
  {
    path: '/dang-phi',
    load: () => import('$features/notebook/dues/Dues.svelte'),
    place: 'members',
    guide: 'bi-thu#dang-phi',
  },
  { path: '/phien/:id/may-chieu', load: () => import('$features/meeting/hall/Projector.svelte') },
  { path: '/phien/:id/chuan-bi/nghi-quyet', load: writeDraft, place: 'sessions' },
  { path: '/phien/:id/chuan-bi/nghi-quyet/:item', load: writeDraft, place: 'sessions' },
  {
    path: '/cong-viec',
    load: () => import('$features/notebook/tasks/Work.svelte'),
    place: 'tasks',
  },
  {
    path: '/ho-so-cua-toi',
    load: () => import('$features/notebook/record/OwnRecord.svelte'),
    place: 'any',
  },
  { path: '/tim-kiem', load: () => import('$features/search/Search.svelte'), place: 'any' },
  {
    path: '/cap-tren/so-lieu',
    load: officer('period'),
    place: 'summary',
  },
  {
    path: '/cap-tren/chi-bo',
    load: officer('cells'),
    place: 'cells',
  },
  {
    path: '/cap-tren/chi-bo/:peer/:cell',
    load: officer('cell'),
    place: 'cells',
  },
  {
    path: '/cap-tren/chi-bo/:peer/:cell/dang-ky-may',
    load: officer('hall'),
    place: 'cells',
    guide: 'can-bo#dang-ky-may-cua-dang-vien',
  },
  {
    path: '/cap-tren/thang-dau/:peer/:cell',
    load: officer('firstMonth'),
    place: 'board',
    guide: 'can-bo#thang-dau-cua-mot-chi-bo',
  },
  {
    path: '/cap-tren/hop-thu',
    load: officer('inbox'),
    place: 'inbox',
  },
  {
    path: '/cap-tren',
    load: () => import('$features/oversight/portal/Board.svelte'),
    place: 'board',
  },
  { path: '/cap-tren/tong-hop', load: overview, ...summary },
  { path: '/cap-tren/tong-hop/:body', load: overview, ...summary },
  {
    path: '/cap-tren/tong-hop/:body/:figure',
    load: officer('behind'),
    ...summary,
  },
  {
    path: '/cap-tren/bao-cao/:body',
    load: officer('draft'),
    ...summary,
  },
  {
    path: '/cap-tren/lich',
    load: () => import('$features/meeting/followup/Calendars.svelte'),
    place: 'board',
  },
  { path: '/huong-dan', load: guide, open: true },
  { path: '/huong-dan/:page', load: guide, open: true },
  { path: '/quy-dinh', load: () => import('$features/accounts/rules/Rules.svelte'), place: 'any' },
  { path: '/quan-tri', load: admin, place: 'accounts' },
  { path: '/quan-tri/cap-uy', load: bodies, place: 'bodies' },
  { path: '/quan-tri/cap-uy/:id', load: bodies, place: 'bodies' },
  { path: '/quan-tri/theo-doi', load: admin, place: 'followers' },
  { path: '/quan-tri/ket-noi', load: admin, place: 'peers' },
  { path: '/quan-tri/quy-dinh', load: admin, place: 'rules' },
  { path: '/quan-tri/nhat-ky', load: admin, place: 'audit' },
  { path: '/quan-tri/may-chu', load: admin, place: 'server' },
  { path: '/de-nghi', load: () => import('$features/accounts/access/Approvals.svelte') },
  { path: '/thong-bao', load: notices, place: 'month' },
  { path: '/thong-bao/gui', load: notices, place: 'month', guide: 'bi-thu#thong-bao-va-y-kien' },
  { path: '/thong-bao/cap-tren', load: notices, place: 'month' },
  {
    path: '/thong-bao/:notice',
    load: () => import('$features/notebook/notices/Notice.svelte'),
    place: 'month',
  },
  {
    path: '/y-kien',
    load: () => import('$features/notebook/opinions/Opinions.svelte'),
    place: 'month',
  },
  {
    path: '/cap-tren/y-kien',
    load: () => import('$features/notebook/opinions/OfficerOpinions.svelte'),
    place: 'inbox',
    guide: 'can-bo#thong-bao-va-y-kien',
  },
  {
    path: '/gop-y',
    load: () => import('$features/notebook/opinions/ToCommittee.svelte'),
    open: true,
  },
  {
    path: '/dang-ky',
    load: () => import('$features/oversight/enrolment/Enrol.svelte'),
    open: true,
  },
  {
    path: '/xac-nhan',
    load: () => import('$features/oversight/confirmations/ConfirmLink.svelte'),
    open: true,
  },
  { path: '/du-hop', load: () => import('$features/meeting/guest/Guest.svelte'), open: true },
  { path: '/phong-hop', load: () => import('$features/meeting/hall/Hall.svelte'), open: true },
  {
    path: '/ho-so/:id',
    load: officer('dossier'),
  },
  // Last: its parameter would match the other pages under /dang-vien.
  {
    path: '/dang-vien/:member',
    load: () => import('$features/notebook/record/RecordOf.svelte'),
    place: 'members',
  },
];
