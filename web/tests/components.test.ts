// @vitest-environment happy-dom
/** What single components show and send. */
import { mount, unmount, type Component } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import DateField from '../src/lib/ui/DateField.svelte';
import Roles from '../src/features/accounts/people/Roles.svelte';
import Changes from '../src/features/meeting/convening/Changes.svelte';
import DraftForm from '../src/features/meeting/convening/DraftForm.svelte';
import { earlierTitle } from '../src/features/meeting/convening/month-marks';
import { detail } from '../mock/convene';
import SummonsList from '../src/features/meeting/convening/SummonsList.svelte';
import Outcome from '../src/features/meeting/summons/Outcome.svelte';
import { settle, stubServer } from './server';

let shown: object[] = [];

afterEach(async () => {
  for (const one of shown) await unmount(one);
  shown = [];
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

async function show(component: Component<any>, props: object) {
  shown.push(mount(component, { target: document.body, props }));
  await settle();
}
const text = () => document.body.textContent ?? '';
const field = (at: number) => document.querySelectorAll('input')[at]!;

function type(at: number, value: string) {
  field(at).value = value;
  field(at).dispatchEvent(new Event('input', { bubbles: true }));
  return settle();
}
function press(selector: string) {
  document.querySelector<HTMLElement>(selector)!.click();
  return settle();
}
function submit() {
  document.querySelector('form')!.dispatchEvent(new Event('submit', { bubbles: true }));
  return settle();
}

test('a time field abroad says which clock it means, and follows the typing', async () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  await show(DateField, { label: 'Giờ họp', value: '', hour: true });
  expect(text()).toContain('Giờ Việt Nam');
  await type(0, '03/12/2026 19:30');
  expect(text()).toContain('Giờ Việt Nam (21:30 theo máy này)');
  await type(0, '03/12/2026 23:00');
  expect(text()).toContain('(01:00, thứ Sáu 04/12/2026 theo máy này)');
});

test.each([
  ['Asia/Ho_Chi_Minh', { value: '2026-12-03T19:30', hour: true }],
  ['Asia/Tokyo', { value: '2026-12-03' }],
])('a field in %s with %o needs no such note', async (timeZone, props) => {
  vi.stubEnv('TZ', timeZone);
  await show(DateField, { label: 'Ngày', ...props });
  expect(text()).not.toContain('Giờ Việt Nam');
});

test.each([
  ['closed', false, 1],
  ['closed', true, 0],
  ['items', false, 0],
])('stage %s, storage kept already %s: the browser is asked %i times', async (stage, kept, n) => {
  const persist = vi.fn(async () => true);
  vi.stubGlobal('navigator', { storage: { persisted: async () => kept, persist } });
  await show(Outcome, { view: { stage, motions: [] } });
  expect(persist).toHaveBeenCalledTimes(n);
});

test('a browser that cannot keep storage shows the outcome all the same', async () => {
  vi.stubGlobal('navigator', {});
  await show(Outcome, { view: { stage: 'closed', motions: [], minutes_draft: 'Biên bản số 1' } });
  expect(text()).toContain('Biên bản số 1');
});

const SESSION = {
  id: 's',
  stage: 'convened',
  starts_at: '2026-12-03T19:30:00+07:00',
  place: 'Nhà văn hóa',
  title: 'Họp tháng 12 năm 2026',
  revision: 'r1',
  rescheduled: [],
  not_summoned: [],
};

test('a new place keeps the time that another leader has set meanwhile', async () => {
  const requests = stubServer();
  await show(Changes, { session: SESSION, onchange() {} });
  await press('.acts button');
  await type(1, 'Trường học');
  await type(2, 'Mất điện');
  await submit();
  expect(requests[0]!.body).toMatchObject({ revision: 'r1', starts_at: SESSION.starts_at });
  await requests[0]!.refuse('stale_revision', '', 409);
  const newer = { starts_at: '2026-12-05T19:30:00+07:00', revision: 'r2' };
  await requests[1]!.answer({ ...SESSION, ...newer });
  expect(requests[2]!.body).toEqual({ ...newer, place: 'Trường học', reason: 'Mất điện' });
});

test('a session moved into January still counts for December, and can be renamed', async () => {
  const requests = stubServer();
  await show(Changes, { session: SESSION, onchange() {} });
  await press('.acts button');
  await type(0, '02/01/2027 19:30');
  expect(text()).toContain('Tháng 12/2026');
  await type(2, 'Họp bù tháng 12');
  await type(3, 'Mất điện');
  await submit();
  expect(requests[0]!.body).toMatchObject({ month: '2026-12', title: 'Họp bù tháng 12' });
});

test('a changed month is marked until its text is edited', async () => {
  stubServer();
  await show(DraftForm, { cell: 'c1', from: detail(), save: vi.fn() });
  expect(document.querySelector('#line-i5 mark')?.textContent).toBe('tháng 12');
  expect(text()).toContain('1 chỗ tô vàng');
  expect(text()).toContain('Tổng 97 phút');
  const title = document.querySelector<HTMLTextAreaElement>('#line-i5 textarea')!;
  title.value = 'Nghị quyết cuối năm';
  title.dispatchEvent(new Event('input', { bubbles: true }));
  await settle();
  expect(document.querySelector('mark')).toBeNull();
});

test.each([
  ['Nghị quyết tháng 1 năm 2027', 'Nghị quyết tháng 12 năm 2026'],
  ['Nghị quyết tháng 12 năm 2026', undefined],
  ['Nghị quyết về nước sạch', undefined],
])('the resolution “%s” repeats %s with another month', (title, was) => {
  expect(earlierTitle(title, ['Nghị quyết tháng 12 năm 2026'])).toBe(was);
});

test.each([
  ['2026-12', '02/01/2027', '2027-01', 'Họp tháng 1 năm 2027'],
  ['2026-11', '05/12/2026', '2026-11', 'Họp tháng 11 năm 2026'],
])('a draft of 3 December for %s, set to %s, counts for %s', async (was, day, month, title) => {
  stubServer();
  const save = vi.fn();
  const from = { ...detail(), ...SESSION, month: was, title: `Họp tháng ${was.slice(5)} năm 2026` };
  await show(DraftForm, { cell: 'c1', from, save });
  await type(0, '0');
  await type(0, `${day} 19:30`);
  await submit();
  expect(save.mock.calls[0]![0]).toMatchObject({ month, title });
});

test.each([
  ['a cancellation', { stage: 'abandoned', cancelled: true }, SESSION.starts_at],
  ['a new place', {}, null],
])('%s of unknown outcome can be resent to who had answered', async (_, session, seen_at) => {
  const requests = stubServer();
  const doubt = 'Chưa rõ tin nhắn đã đi chưa.';
  const one = { member_id: 'm', reply: 'coming', seen_at, unconfirmed: doubt, not_reached: doubt };
  await show(SummonsList, { session: { ...SESSION, ...session, summons: [one] }, onchange() {} });
  expect(text()).toContain(doubt);
  await press('li button');
  expect(requests[0]!.body).toEqual({ member_ids: ['m'] });
});

test('a change of roles is saved only after its effect on a session was shown', async () => {
  const requests = stubServer();
  await show(Roles, { cell: { id: 'c', name: 'Chi bộ 1' }, onclose() {} });
  await requests[0]!.answer({ members: [{ id: 'm', name: 'An', roles: ['secretary'] }] });
  await press('li button');
  await press('input:checked');
  const affected = { ...SESSION, title: 'Họp tháng 12', changes: ['đổi chủ trì'], obstacle: '' };
  for (const at of [1, 2]) {
    await submit();
    expect(requests[at]!.body).toEqual({ member_id: 'm', roles: [] });
    await requests[at]!.answer({ sessions: [affected] });
    expect(text()).toContain('Họp tháng 12');
  }
  expect(requests.map(({ method }) => method)).toEqual(['GET', 'POST', 'POST', 'PUT']);
});
