// @vitest-environment happy-dom
/** A member's secret vote, with the real outbox, storage and signatures. The worker stands in. */
import { createRawSnippet, mount, unmount } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { installation } from '../mock/me';
import { viewOf } from '../mock/scenes';
import { ApiError } from '../src/lib/api/client';
import type { Motion } from '../src/lib/api/types';
import { self } from '../src/lib/state/me.svelte';
import type { MediaRoom } from '../src/lib/media/room.svelte';
import { checkElection, countedBallots } from '../src/features/secret_ballots/protocol/check';
import { makeBallot } from '../src/features/secret_ballots/protocol/client';
import { statementHash } from '../src/lib/api/canonical';
import { makeKey, saveKey } from '../src/features/session/protocol/keys';
import { LiveSession } from '../src/features/session/protocol/live.svelte';
import { receiptOf, saveReceipt, settle } from '../src/features/session/protocol/receipts';
import { castBallot } from '../src/features/session/protocol/signed-commands';
import * as storage from '../src/features/session/protocol/storage';
import SecretVote from '../src/features/secret_ballots/SecretVote.svelte';
import type { Boxed } from '../src/features/secret_ballots/voter.svelte';

vi.mock('../src/features/secret_ballots/protocol/check', () => ({
  checkElection: vi.fn(),
  countedBallots: vi.fn(),
}));
vi.mock('../src/features/secret_ballots/protocol/client', () => ({ makeBallot: vi.fn() }));

let live: LiveSession;
let page: object;
let account = 0;
let posts: { name: string; body: any; text: string }[];
let ballotsArrive: boolean;
let held: boolean;
const media = {
  publisher: { sharing: false, hold: async (on: boolean) => void (held = on) },
} as MediaRoom;
const above = createRawSnippet(() => ({ render: () => '<span></span>' }));

beforeEach(async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true, toFake: ['setTimeout', 'clearTimeout'] });
  [posts, ballotsArrive, held, media.publisher.sharing] = [[], true, false, false];
  account += 1;
  self.installation = installation;
  await saveKey({ ...(await makeKey('s1', `a${account}`)), certified: true });
  vi.stubGlobal('fetch', async (url: string, { body }: { body: string }) => {
    const name = url.split('/').at(-1)!;
    posts.push({ name, body: JSON.parse(body), text: body });
    if (name === 'ballots' && !ballotsArrive) throw new TypeError('offline');
    return Response.json({ seq: 300 + posts.length, time: live.view!.now });
  });
  vi.mocked(checkElection).mockImplementation(async () => {
    const { form, names, seats } = live.view!.motion!.paper!;
    return { box: 'b', election: '{}', slip: { form, names, seats }, motionHash: 'b'.repeat(64) };
  });
  let made = 0;
  vi.mocked(makeBallot).mockReset();
  vi.mocked(makeBallot).mockImplementation(async () => ({
    ballot: `b${++made}`,
    hash: `h${made}`,
  }));
});

afterEach(async () => {
  await leave();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function enter(kind: string, console?: object) {
  live = new LiveSession('s1', `a${account}`, settle);
  live.view = viewOf(`phieu-kin-${kind}`);
  live.seen = { seq: 217, hash: 'a'.repeat(64) };
  await live.outbox.resume();
  const props = {
    live,
    media,
    above,
    console: console as undefined,
    onfactor() {},
    ondoubt() {},
    get motion() {
      return live.view!.motion as Boxed;
    },
  };
  page = mount(SecretVote, { target: document.body, props });
}

async function leave() {
  live.outbox.stop();
  await unmount(page);
}

function change(more: Partial<Motion>, may = live.view!.may) {
  const motion = { ...live.view!.motion!, ...more };
  live.view = { ...live.view!, may, motion, motions: [motion] };
}

const until = (check: () => unknown) => vi.waitFor(check, { interval: 5 });
const text = () => document.body.textContent.replace(/\s+/g, ' ');
const sees = (words: string) => until(() => expect(text()).toContain(words));
const boxes = () => [...document.querySelectorAll<HTMLElement>('[aria-checked]')];
const marked = () => boxes().filter((box) => box.getAttribute('aria-checked') === 'true');
const sentNames = () => posts.map((post) => post.name);

async function press(label: string) {
  const find = () =>
    [...document.querySelectorAll('button')].find((one) => one.textContent.trim() === label);
  await until(() => expect(find(), label).toBeTruthy());
  find()!.click();
  await vi.advanceTimersByTimeAsync(0);
}

async function mark(...places: number[]) {
  await until(() => expect(boxes()).not.toHaveLength(0));
  for (const place of places) boxes()[place]!.click();
  await vi.advanceTimersByTimeAsync(0);
}

async function send(label = 'Gửi phiếu kín') {
  await press('Xem lại phiếu');
  await vi.advanceTimersByTimeAsync(700);
  await press(label);
}

test('too many names cannot be sent, nor a slip by a double tap; the camera waits meanwhile', async () => {
  const { form, names } = viewOf('phieu-kin-gach-ten').motion!.paper!;
  const slip = { form, names, seats: 2 };
  const motionHash = 'b'.repeat(64);
  vi.mocked(checkElection).mockResolvedValue({ box: 'b', election: '{}', slip, motionHash });
  await enter('gach-ten');
  await mark(2);
  expect(held).toBe(true);
  await press('Xem lại phiếu');
  expect(text()).toContain('Mời đồng chí gạch thêm 1 tên');
  await mark(0);
  await press('Xem lại phiếu');
  await press('Gửi phiếu kín');
  await vi.advanceTimersByTimeAsync(700);
  expect(sentNames()).not.toContain('ballots');
  await press('Gửi phiếu kín');
  await sees('Đã bỏ phiếu kín');
  expect(vi.mocked(makeBallot).mock.calls[0]![2]).toEqual([null, 0, null, 0]);
  await until(() => expect(sentNames()).toEqual(['show-slip', 'ballots', 'hide-slip']));
  expect(held).toBe(false);
  expect(text()).not.toContain(live.name('p05'));
});

test('empty rows are sent only after a warning', async () => {
  await enter('xep-loai');
  await mark(1, 4);
  await press('Xem lại phiếu');
  await sees('Còn 10 đồng chí để trống');
  await press('Sửa lại');
  expect(marked()).toHaveLength(2);
  await send('Vẫn gửi phiếu kín');
  await sees('Đã bỏ phiếu kín');
});

test('what is changed after the review is what is sent', async () => {
  await enter('cau-hoi');
  await mark(0);
  await press('Xem lại phiếu');
  await press('Sửa lại');
  await mark(1);
  await send();
  await sees('Đã bỏ phiếu kín');
  expect(vi.mocked(makeBallot).mock.calls.map((call) => call[2])).toEqual([[0], [1]]);
  expect(posts.find((post) => post.name === 'ballots')!.body.ballot).toBe('b2');
});

test('a reload sends the same bytes, keeps no choice, and later ballots continue the chain', async () => {
  ballotsArrive = false;
  await enter('cau-hoi');
  await mark(1);
  await send();
  await sees('Đang gửi, đã giữ trên máy này');
  await until(() => expect(sentNames()).toContain('ballots'));
  const stored = await Promise.all([storage.readAll('outbox'), storage.readAll('receipts')]);
  const kept = JSON.stringify([stored, { ...sessionStorage }, { ...localStorage }]);
  expect(kept).toContain('"b1"');
  expect(kept).not.toMatch(/approve|tán thành|\[1\]/i);
  await leave();
  ballotsArrive = true;
  await enter('cau-hoi');
  await sees('Đã bỏ phiếu kín');
  const tries = posts.filter((post) => post.name === 'ballots');
  expect(tries.length).toBeGreaterThan(1);
  expect(new Set(tries.map((one) => one.text)).size).toBe(1);

  await press('Bỏ phiếu lại');
  await mark();
  expect(marked()).toEqual([]);
  await mark(0);
  await send();
  await sees('Đã bỏ phiếu kín');
  const second = posts.findLast((post) => post.name === 'ballots')!.body.statement;
  expect([second.counter, second.previous]).toEqual([
    tries[0]!.body.statement.counter + 1,
    await statementHash(tries[0]!.body.statement),
  ]);
  const { sent } = await castBallot(live, 'i', { ...live.view!.motion!, id: 'next' }, 'approve');
  await sent;
  expect(posts.at(-1)!.body.ballot.previous).toBe(await statementHash(second));
});

test('no slip is shown under a key that fails its check', async () => {
  vi.mocked(checkElection).mockRejectedValue(new ApiError('box_untrusted', 'Không khớp.', 400));
  await enter('gach-ten');
  await sees('Không khớp.');
  expect(boxes()).toEqual([]);
  await press('Để sau');
  expect(held).toBe(false);
});

test.each<[Motion['state'], string]>([
  ['closed', 'chưa được gửi nên không được tính'],
  ['void', 'Cuộc bỏ phiếu đã hủy'],
])('a vote that is %s under the finger takes the marks away and says so', async (state, words) => {
  vi.mocked(countedBallots).mockResolvedValue(new Map());
  await enter('dong-y');
  await mark(0);
  change({ state }, []);
  await sees(words);
  expect([boxes(), held]).toEqual([[], false]);
  expect(sentNames()).not.toContain('ballots');
});

test.each<[string | undefined, string, boolean]>([
  ['h1', 'Phiếu của đồng chí có trong số phiếu được kiểm', false],
  [undefined, 'Phiếu của đồng chí không có trong số phiếu được kiểm', true],
  ['h9', 'không phải phiếu gửi từ máy này', true],
])('after the close, with %s counted: %s', async (hash, words, objects) => {
  vi.mocked(countedBallots).mockResolvedValue(new Map(hash ? [['p03', hash]] : []));
  await enter('dong-y');
  await mark(0);
  await send();
  await sees('Đã bỏ phiếu kín');
  change({ state: 'closed' }, ['object']);
  await sees(words);
  expect(text().includes('Báo với hội nghị')).toBe(objects);
  if (!objects) return;
  await press('Báo với hội nghị');
  await sees('đã được ghi');
  expect(posts.at(-1)).toMatchObject({ name: 'object', body: { motion: 'm1' } });
});

test('a slip that is open on another device pauses this one, until its owner ends that', async () => {
  await enter('dong-y', { asked: false, onopened() {} });
  change({ box: { ...live.view!.motion!.box!, my_slip_shown: true } });
  await sees('Hình và tiếng đang tạm dừng');
  expect(held).toBe(true);
  await press('Bật lại');
  await until(() => expect(sentNames()).toEqual(['hide-slip']));
  change({ box: { ...live.view!.motion!.box!, my_slip_shown: false } });
  await until(() => expect(held).toBe(false));
});

test('a ballot from another device closes the slip here', async () => {
  await enter('dong-y');
  await mark(0);
  change({ box: { ...live.view!.motion!.box!, my_ballot: 'h7' } });
  await sees('phiếu gửi từ máy khác');
  expect([boxes(), held]).toEqual([[], false]);
});

test('a ballot from another tab is this device’s own, and raises no alarm', async () => {
  vi.mocked(countedBallots).mockResolvedValue(new Map([['p03', 'h7']]));
  await enter('dong-y');
  await mark(0);
  await send();
  await sees('Đã bỏ phiếu kín');
  await until(() => expect([sentNames().at(-1), live.outbox.pending]).toEqual(['hide-slip', []]));
  const first = (await receiptOf(live.account, 's1', live.view!.motion!))!;
  await saveReceipt({ ...first, command_id: 'other', encrypted: { box: 'b', hash: 'h7' } });
  change({ state: 'closed', box: { ...live.view!.motion!.box!, my_ballot: 'h7' } }, ['object']);
  await sees('Phiếu của đồng chí có trong số phiếu được kiểm');
  expect(text()).not.toMatch(/máy khác|Báo với hội nghị/);
});

test.each(['a console', 'a shared screen'])('on %s no slip opens by itself', async (where) => {
  media.publisher.sharing = where === 'a shared screen';
  await enter('gach-ten', media.publisher.sharing ? undefined : { asked: false, onopened() {} });
  await vi.advanceTimersByTimeAsync(100);
  await storage.readAll('receipts');
  await vi.advanceTimersByTimeAsync(100);
  expect([document.querySelector('dialog'), posts]).toEqual([null, []]);
});

test.each([
  [null, 'chưa gửi kịp nên không được tính'],
  ['h1', 'Đã bỏ phiếu kín'],
])('an unanswered ballot after the close, with %s in the box: %s', async (my_ballot, words) => {
  vi.mocked(countedBallots).mockResolvedValue(new Map(my_ballot ? [['p03', my_ballot]] : []));
  ballotsArrive = false;
  await enter('cau-hoi');
  await mark(1);
  await send();
  await sees('Đang gửi');
  change({ state: 'closed', box: { ...live.view!.motion!.box!, my_ballot } }, []);
  await sees(words);
  expect(text()).not.toContain('Đang gửi');
});

test.each(['in the room', 'on the receipt'])(
  'a ballot that came too late is said to be lost %s, also beside the result',
  async (where) => {
    vi.mocked(countedBallots).mockResolvedValue(new Map());
    ballotsArrive = false;
    await enter('cau-hoi');
    await mark(1);
    await send();
    await sees('Đang gửi');
    if (where === 'in the room') await press('Về phòng họp');
    for (const state of ['closed', 'announced'] as const) {
      change({ state }, []);
      await vi.advanceTimersByTimeAsync(50);
      expect(text().match(/chưa gửi kịp/g), state).toHaveLength(1);
    }
  },
);

test('a change of mind that came too late is not said to be counted', async () => {
  vi.mocked(countedBallots).mockResolvedValue(new Map([['p03', 'h1']]));
  await enter('cau-hoi');
  await mark(0);
  await send();
  await sees('Đã bỏ phiếu kín');
  change({ box: { ...live.view!.motion!.box!, my_ballot: 'h1' } });
  ballotsArrive = false;
  await press('Bỏ phiếu lại');
  await mark(1);
  await send();
  await sees('Đang gửi');
  await press('Về phòng họp');
  change({ state: 'closed' }, []);
  await sees('không được tính. Phiếu đồng chí gửi trước đó vẫn được tính.');
  expect(text()).not.toContain('có trong số phiếu được kiểm');
});

test('a member in the room learns of a void, and the repeated slip says why it is there', async () => {
  await enter('cau-hoi');
  await mark();
  expect(text()).not.toContain('Lần trước đã hủy');
  change({ attempt: 2 });
  await sees('Lần trước đã hủy');
  await press('Để sau');
  await sees('Mở phiếu kín');
  expect(text()).toContain('Lần trước đã hủy');
  change({ state: 'void', void_reason: 'Mất mạng' }, []);
  await sees('Cuộc bỏ phiếu đã hủy. Lý do: Mất mạng');
});
