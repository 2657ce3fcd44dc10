// @vitest-environment happy-dom
/** The consoles in a secret ballot on devices, and the ruling that allows one. */
import { createRawSnippet, mount, unmount, type Component } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { rules } from '../mock/officer';
import { scenes, viewOf } from '../mock/scenes';
import type { SessionView } from '../src/lib/api/types';
import RulesPart from '../src/features/accounts/rules/RulesPart.svelte';
import { BAR_RULES, barSettings, liftedBy } from '../src/features/accounts/rules/secret-ruling';
import { promptFor } from '../src/features/session/console/acts';
import AskDialog from '../src/features/meeting/console/AskDialog.svelte';
import { barOf } from '../src/features/meeting/console/bar';
import { ConsoleController } from '../src/features/session/console/controller.svelte';
import { groupPeople } from '../src/features/meeting/console/groups';
import { labelsOf } from '../src/features/meeting/console/labels';
import LeaveSheet from '../src/features/meeting/room/LeaveSheet.svelte';
import PaperPanel from '../src/features/secret_ballots/paper/PaperPanel.svelte';
import { settle, stubServer } from './server';

let shown: object[] = [];
afterEach(async () => {
  for (const one of shown) await unmount(one);
  shown = [];
  vi.unstubAllGlobals();
});

const STAGES = Object.keys(scenes.views).filter((name) => name.startsWith('hom-'));
/** One phone of the board has not answered. */
const boxStatus = { round: 'cert', waiting: ['p12'], problem: null };
const election = (view: SessionView) => view.motions[0]!;
const text = () => document.body.textContent ?? '';
const button = (words: string) =>
  [...document.querySelectorAll('button')].find((one) => one.textContent?.includes(words));

/** While the election is the current motion, a change of it shows in both places. */
function scene(name: string): SessionView {
  const view = viewOf(name);
  return { ...view, motion: view.motions.find(({ id }) => id === view.motion?.id) ?? null };
}

function consoleOf(view: SessionView) {
  const give = vi.fn(async () => undefined);
  const controller = new ConsoleController({ view, give, now: () => Date.parse(view.now) });
  const live = { view, name: (id: string) => controller.name(id), may: () => true };
  return { controller, live, give };
}

async function panel(view: SessionView, status: object = boxStatus) {
  const requests = stubServer();
  const { give, ...props } = consoleOf(view);
  shown.push(mount(PaperPanel as Component<any>, { target: document.body, props }));
  await settle();
  await requests[0]?.answer(status);
  return give;
}

function withSilentPhone(view: SessionView) {
  view.people.find((one) => one.id === 'p12')!.connected = false;
  return view;
}

test.each(STAGES)('%s speaks of no paper, and has figures only once counted', async (name) => {
  const view = scene(name);
  await panel(view);
  const said = text() + Object.values(labelsOf(consoleOf(view).controller, view.next.act!)).join();
  expect(said).toContain('Bầu 3 chi ủy viên');
  expect(said).not.toMatch(/giấy|phòng họp|Phát ra|Thu về|phát phiếu|biên bản|In \d/i);
  expect(said.includes('Được bầu')).toBe(name === 'hom-da-kiem');
});

test('the chair goes on without a phone that is gone', async () => {
  const give = await panel(withSilentPhone(scene('hom-chuan-bi')));
  button('Không chờ đồng chí Giàng Thị Mỷ')!.click();
  await settle();
  expect(give).toHaveBeenCalledWith('request-box', { motion: 'm1', without: ['p12'], warn: true });
});

test('a phone that is merely at work is not named', async () => {
  await panel(scene('hom-chuan-bi'));
  expect(text()).not.toContain('Đang chờ');
});

test('a board of two cannot lose one: another is elected', async () => {
  const view = withSilentPhone(scene('hom-chuan-bi'));
  election(view).box!.board = ['p08', 'p12'];
  await panel(view);
  expect(button('Không chờ')).toBeUndefined();
  expect(button('Bầu lại ban kiểm phiếu')).toBeDefined();
});

test('the chair reads why the committee does not take part', async () => {
  const problem = 'Máy chủ của cấp trên không trả lời.';
  await panel(scene('hom-chuan-bi'), { ...boxStatus, waiting: ['committee'], problem });
  expect(text()).toContain(problem);
});

test.each(['hom-san-sang', 'hom-dang-mo'])('%s: the chair reads of a lost key', async (name) => {
  const problem = 'Máy chủ không còn giữ khóa của hòm phiếu này.';
  await panel(scene(name), { ...boxStatus, waiting: [], problem });
  expect(text()).toContain(problem);
  // A vote that is not open cannot be voided, so the chair needs a new key.
  expect(!!button('Chuẩn bị lại hòm phiếu')).toBe(name === 'hom-san-sang');
});

test('panel, bar and people column agree on who has not voted', async () => {
  const view = scene('hom-dang-mo');
  await panel(view);
  expect(text()).toContain('Cầm Bá Lợi, Sùng A Tủa (đang ghi phiếu), Mùa Thị Dua, Đinh Thị Thắm.');
  expect(labelsOf(consoleOf(view).controller, view.next.act!).line).toBe(
    'Chưa bỏ phiếu: đồng chí Lợi, đồng chí Tủa, đồng chí Dua, đồng chí Thắm.',
  );
  expect(groupPeople(view).find((one) => one.key === 'not_voted')?.people).toHaveLength(4);
});

test.each([
  ['open_box', 'open-vote', {}, 'nothing'],
  ['open_box', 'open-vote', { without_device: 'Mùa Thị Dua' }, 'seconds'],
  ['repeat_box', 'repeat-vote', { exposure: 'Có thể lộ.' }, 'nothing'],
  ['close_box', 'close-vote', { not_voted: 0, disconnected: 0 }, 'nothing'],
  ['close_box', 'close-vote', { not_voted: 0, disconnected: 0, exposure: 'Lộ.' }, 'confirm'],
])('%s (%s) with %o asks for %s', (code, command, params, asked) => {
  expect(promptFor({ code, command, params, body: { motion: 'm1' } })).toBe(asked);
});

test('below the minimum the bar offers to void the vote', () => {
  const view = scene('hom-dang-mo');
  const beside = () => barOf(view).places.map((act) => act?.command);
  expect(beside()).not.toContain('void-vote');
  view.next.blocked = { code: 'box_too_few', reason: '', arithmetic: '', remedy: '' };
  expect(beside()).toContain('void-vote');
});

test('a ruling lifts the ticked kinds, and is cited only for rules that it changes', () => {
  const bars = rules().rules.filter((one) => BAR_RULES.includes(one.key));
  expect(liftedBy(bars)).toEqual([]);
  expect(barSettings(bars, [])).toEqual([]);
  expect(barSettings(bars, [], true).map((one) => one.key)).toEqual(bars.map((one) => one.key));
  expect(barSettings(bars, ['election'])).toEqual([
    { key: 'online.barred_contents', value: 'congress,discipline,personnel' },
  ]);
  expect(barSettings(bars, ['classify_member'])).toEqual([{ key: 'online.paper_only', value: '' }]);
});

test('a rule is found by the key that the manual gives, and a search without a match says so', async () => {
  const requests = stubServer();
  shown.push(mount(RulesPart, { target: document.body }));
  await settle();
  await requests[0]!.answer(rules());
  button('Mọi quy định')!.click();
  await settle();
  async function search(words: string) {
    const field = document.querySelector('input')!;
    field.value = words;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    await settle();
    return [...document.querySelectorAll('li b')].map((one) => one.textContent);
  }
  expect(await search('online.secret_ballot_allowed')).toEqual([
    expect.stringContaining('Có được bỏ phiếu kín'),
  ]);
  expect(text()).not.toContain('Không có quy định nào khớp');
  expect(await search('trồng lúa')).toEqual([]);
  expect(text()).toContain('Không có quy định nào khớp “trồng lúa”.');
});

const labelled = (words: string) =>
  [...document.querySelectorAll('label')].find((one) => one.textContent?.includes(words))!
    .control as HTMLInputElement;
async function fill(words: string, value: string) {
  labelled(words).value = value;
  for (const type of ['input', 'change'])
    labelled(words).dispatchEvent(new Event(type, { bubbles: true }));
  await settle();
}

test('one form sends the method and the lifted kinds with one document', async () => {
  const requests = stubServer();
  shown.push(mount(RulesPart, { target: document.body }));
  await settle();
  await requests[0]!.answer(rules());
  button('Mọi quy định')!.click();
  await settle();
  button('Có được bỏ phiếu kín')!.click();
  await settle();
  await fill('Bỏ phiếu kín trên máy', 'true');
  expect(text()).toContain('chưa được chuyên gia mật mã thẩm định');
  labelled('Bầu cử').click();
  labelled('Xếp loại đảng viên').click();
  await fill('Số văn bản', '12-QĐ/ĐU');
  await fill('Cơ quan ban hành', 'Đảng ủy xã');
  await fill('Ngày ban hành', '05/12/2026');
  document.querySelector('form')!.dispatchEvent(new Event('submit', { bubbles: true }));
  await settle();
  expect(requests[1]?.body).toMatchObject({
    number: '12-QĐ/ĐU',
    settings: [
      { key: 'online.secret_ballot_allowed', value: 'true' },
      { key: 'online.paper_only', value: '' },
      { key: 'online.barred_contents', value: 'congress,discipline,personnel' },
    ],
  });
});

test('the questions go under one document, with no other rule and no unreadable first day', async () => {
  const requests = stubServer();
  shown.push(mount(RulesPart, { target: document.body }));
  await settle();
  await requests[0]!.answer(rules());
  labelled('có').click();
  await fill('Số văn bản', '47-QĐ/ĐU');
  await fill('Cơ quan ban hành', 'Đảng ủy xã');
  await fill('Ngày ban hành', '18/12/2026');
  expect(text()).toContain('Giữ 1 câu trả lời, đổi 1');
  expect(text()).toContain('chưa được chuyên gia mật mã thẩm định');
  for (const since of ['32/01/2027', '01/01/2027']) {
    await fill('Áp dụng từ ngày', since);
    button('Xác nhận cả 2 câu')!.click();
    await settle();
  }
  expect(requests[1]?.body).toMatchObject({
    number: '47-QĐ/ĐU',
    effective_from: '2027-01-01',
    settings: [
      { key: 'online.secret_ballot_allowed', value: 'true' },
      { key: 'quorum.attendance_floor', value: '' },
    ],
  });
});

test('withdrawing the method also withdraws what its document lifted', async () => {
  const requests = stubServer();
  const ruled = rules();
  const ruling = (id: string, source: string) => ({
    id,
    source,
    words: '',
    effective_from: '2026-12-05',
    body_name: '',
    binding: false,
    inherited: false,
    yields: false,
    coming: false,
  });
  const rule = (key: string) => ruled.rules.find((one) => one.key === `online.${key}`)!;
  rule('secret_ballot_allowed').rulings = [ruling('method', '12-QĐ/ĐU')];
  rule('barred_contents').rulings = [ruling('other', '7-QĐ/ĐU'), ruling('lifted', '12-QĐ/ĐU')];
  shown.push(mount(RulesPart, { target: document.body }));
  await settle();
  await requests[0]!.answer(ruled);
  for (const words of ['Mọi quy định', 'Có được bỏ phiếu kín', 'Ghi nhầm, rút lại']) {
    button(words)!.click();
    await settle();
  }
  document.querySelector('form')!.dispatchEvent(new Event('submit', { bubbles: true }));
  await settle();
  await requests[1]!.answer(ruled);
  expect(requests.slice(1).map((one) => one.url)).toEqual([
    '/api/admin/rulings/lifted/withdraw',
    '/api/admin/rulings/method/withdraw',
  ]);
});

test('the opening dialog proposes the time that the slip needs', async () => {
  const view = scene('hom-san-sang');
  const act = view.next.act!;
  act.body.seconds = 300;
  const props = { controller: consoleOf(view).controller, asking: { act, kind: 'seconds' } };
  shown.push(mount(AskDialog as Component<any>, { target: document.body, props }));
  await settle();
  expect(document.querySelector('select')!.value).toBe('300');
});

test.each([
  ['in_room', false, true],
  ['in_room', true, false],
  ['remote', false, false],
] as const)('passing a phone on: %s, on the board %s', async (place, onBoard, offered) => {
  const view = scene('hom-dang-mo');
  const { board } = election(view).box!;
  const me = view.people.find((one) => board.includes(one.id) === onBoard)!;
  Object.assign(me, { place, attendance: 'present' });
  view.me = me.id;
  const requests = stubServer();
  const onleave = vi.fn();
  const above = createRawSnippet(() => ({ render: () => '<p></p>' }));
  const props = { view, above, busy: false, onleave, onclose: () => {} };
  shown.push(mount(LeaveSheet as Component<any>, { target: document.body, props }));
  await settle();
  button('Chuyển máy cho người khác')?.click();
  await settle();
  expect(requests.map((one) => one.url)).toEqual(offered ? ['/api/sign-out'] : []);
  expect(onleave).not.toHaveBeenCalled();
});

test('a secret vote on a draft is asked for with one confirmation, outside the bar', async () => {
  const view = scene('hom-san-sang');
  const matter = { item: 'i1', purpose: 'secret', of: 'm9' };
  const ask = { code: 'propose_secret', command: 'propose-matter', body: matter, params: {} };
  const body = { item: 'i1', version: 1, open: false };
  const act = { code: 'secret_draft', command: 'put-draft', body, params: {}, then: [ask] };
  view.next.others = [act];
  expect(barOf(view).places).toEqual([undefined, undefined, view.next.act]);
  const { controller, give } = consoleOf(view);
  controller.press(act);
  expect(controller.asking?.kind).toBe('confirm');
  await controller.answer(body);
  expect(give.mock.calls).toEqual([
    ['put-draft', { ...body, warn: true }],
    ['propose-matter', { ...matter, warn: true }],
  ]);
});

test.each([
  ['hom-san-sang', [], 'vẫn đủ người mở hòm'],
  ['hom-san-sang', ['p08'], 'chuẩn bị lại hòm phiếu'],
  ['hom-dang-mo', ['p08'], 'hủy rồi cho bỏ phiếu lại'],
])('%s with a lost part and %o away: %s', async (name, board_away, words) => {
  const view = scene(name);
  Object.assign(election(view).box!, { without_part: ['p12'], board_away });
  await panel(view);
  expect(text()).toContain('Máy đồng chí Giàng Thị Mỷ đang dùng không mở được');
  expect(text()).toContain(words);
  expect(barOf(view).places.some((act) => act?.code === 'void_vote')).toBe(name === 'hom-dang-mo');
});

test('after the close the board’s list says who cannot open, and why', async () => {
  await panel(scene('hom-mat-khoa'));
  expect(text()).toMatch(/: máy không mở được.*: chưa mở.*Giàng Thị Mỷ: đang vắng/s);
});

test('a board member without a phone is named with the board', async () => {
  const view = scene('hom-san-sang');
  election(view).paper!.elected_board = [...election(view).paper!.board, 'p14'];
  await panel(view);
  expect(text()).toMatch(/Ban kiểm phiếu: .*Mỷ, Mùa Thị Dua\. Không mở hòm lần này: Mùa Thị Dua/);
});

test.each(['open_vote', 'repeat_vote', 'open_box', 'repeat_box'])(
  '%s names its motion if the stage shows another',
  (code) => {
    const view = scene('hom-san-sang');
    const shown = election(view);
    view.motions = [{ ...shown, id: 'earlier', text: 'Mua loa 50 triệu' }, shown];
    view.motion = shown;
    const line = (motion: string) =>
      labelsOf(consoleOf(view).controller, { ...view.next.act!, code, body: { motion } }).line;
    expect(line('earlier')).toContain('Về “Mua loa 50 triệu”.');
    expect(line(shown.id)).not.toContain('Về “');
  },
);
