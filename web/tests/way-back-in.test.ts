// @vitest-environment happy-dom
/** What the pages tell the people who take part in an officer's password reset. */
import { mount, unmount } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import Approvals from '../src/features/accounts/access/Approvals.svelte';
import NoCode from '../src/features/accounts/identity/NoCode.svelte';
import ResetsPart from '../src/features/accounts/identity/ResetsPart.svelte';
import { settle, stubServer, type Pending } from './server';

const TIME = '2026-03-02T03:00:00Z';
const target = document.body;
let shown: object;

afterEach(async () => {
  await unmount(shown);
  vi.unstubAllGlobals();
});

async function answer(requests: Pending[], url: string, body: object) {
  await settle();
  await requests.find((request) => request.url === url)?.answer(body);
}

test('the list of resets names who requested, agreed and approved', async () => {
  const requests = stubServer();
  shown = mount(ResetsPart, { target });
  const reset = {
    id: 'r',
    name: 'Quyết',
    reason: 'Mất máy',
    requested_at: TIME,
    requested_by: 'Phong',
    agreed_by: 'Mến',
    approved_by_secretary: 'Mến',
    approved_by_administrator: 'Vân',
  };
  await answer(requests, '/api/admin/resets', { resets: [reset] });
  expect(target.textContent).toContain('Người đề nghị: Phong');
  expect(target.textContent).toContain('Người đồng ý: Mến');
  expect(target.textContent).toContain('Người duyệt: Vân');
});

test('a colleague is told to check that the officer asked for the reset', async () => {
  const requests = stubServer();
  shown = mount(Approvals, { target });
  const approval = {
    id: 'a',
    subject: 'Đặt lại mật khẩu',
    asked_by: 'Phong',
    asked_at: TIME,
    is_reset: true,
    may_decide: true,
  };
  await answer(requests, '/api/me/approvals', { approvals: [approval] });
  expect(target.textContent).toContain('đã xin cấp lại mật khẩu');
  expect(target.textContent).not.toContain('phân công');
});

test.each([true, false])('only an officer is sent to an administrator: %s', async (officer) => {
  const props = { kind: 'totp' as const, ways: [], step: { officer }, onuse: vi.fn() };
  shown = mount(NoCode, { target, props });
  await settle();
  expect(target.textContent.includes('nhờ người quản trị')).toBe(officer);
});
