/** Lines and databases that fail half way: what somebody did is kept, sent again and acknowledged. */
import { forceCloseDatabase } from 'fake-indexeddb';
import { afterEach, expect, test, vi } from 'vitest';
import { get, ApiError, errorMessage } from '../src/lib/api/client';
import type { Ack, Motion } from '../src/lib/api/types';
import * as storage from '../src/features/session/protocol/storage';
import { Outbox, type Item } from '../src/features/session/protocol/outbox.svelte';
import {
  entryOf,
  receiptOf,
  sentElsewhere,
  type Receipt,
} from '../src/features/session/protocol/receipts';

const ack = { seq: 7, hash: 'x', time: '2026-12-03T12:30:00Z', key_id: 'k' } as Ack;

/** The headers came, then the connection broke: `fetch` has resolved, the body fails. */
const broken = () =>
  new Response(new ReadableStream({ pull: (to) => to.error(new TypeError('network error')) }));

function answers(...first: (() => Response)[]) {
  const asked = vi.fn(async (..._: unknown[]) => (first.shift() ?? (() => Response.json(ack)))());
  vi.stubGlobal('fetch', asked);
  return asked;
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('a ballot whose answer breaks off is sent again, and its receipt arrives', async () => {
  const asked = answers(broken, () => new Response('<html>Wifi: đăng nhập'));
  const ends: [string, number | undefined][] = [];
  const outbox = new Outbox('s1', 'a1', undefined, async (item, answer) => {
    ends.push([item.name, answer?.seq]);
  });
  const answer = outbox.give('cast-ballot', { ballot: 1 });
  for (const tries of [1, 2]) {
    await vi.waitFor(() => expect(asked).toHaveBeenCalledTimes(tries));
    await vi.waitFor(() => expect(outbox.held).toBe(true));
    outbox.wake();
  }
  expect((await answer).seq).toBe(7);
  expect(ends).toEqual([['cast-ballot', 7]]);
  expect(await storage.readAll<Item>('outbox')).toEqual([]);
});

test('a question whose answer breaks off is asked again', async () => {
  const asked = answers(broken);
  expect(await get('/api/me')).toEqual(ack);
  expect(asked).toHaveBeenCalledTimes(2);
});

test('a database connection that the phone has dropped is opened again', async () => {
  const connections: IDBDatabase[] = [];
  const open = indexedDB.open.bind(indexedDB);
  vi.spyOn(indexedDB, 'open').mockImplementation((...which) => {
    const request = open(...which);
    request.addEventListener('success', () => connections.push(request.result));
    return request;
  });
  vi.resetModules();
  const fresh = await import('../src/features/session/protocol/storage');
  await fresh.write('heads', 'a', 1);
  // Without a word, as when the page slept.
  connections[0]!.close();
  await fresh.write('heads', 'a', 2);
  // And told.
  forceCloseDatabase(connections[1] as never);
  await fresh.write('heads', 'a', 3);
  expect(await fresh.read('heads', 'a')).toBe(3);
});

test('without a database an act is sent all the same, and its answer counts', async () => {
  answers();
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(() => {
    throw new DOMException('lost', 'InvalidStateError');
  });
  const ends: (number | undefined)[] = [];
  const outbox = new Outbox('s1', 'a1', undefined, async (_, answer) => {
    ends.push(answer?.seq);
  });
  expect((await outbox.give('ask-floor')).seq).toBe(7);
  expect((await outbox.give('withdraw-floor')).seq).toBe(7);
  expect(ends).toEqual([7, 7]);
  const why = await storage.read('keys', 'a').catch((error: unknown) => error);
  expect(why).toBeInstanceOf(ApiError);
  expect(errorMessage(why)).toContain('Trình duyệt không giữ được');
});

test('a fault of this page is not blamed on the server', () => {
  expect(errorMessage(new TypeError('x.toSorted is not a function'))).not.toContain('Máy chủ');
});

test('of two devices of one member, each shows the ballot that counts', () => {
  const told = {
    id: 'm1',
    attempt: 1,
    text: 'Nghị quyết',
    my_choice: 'disapprove',
    my_ballot_hash: 'ab',
    my_ballot_seq: 9,
    my_ballot_at: ack.time,
  } as Motion;
  const sent = { choice: 'approve', ack, refused: '' } as Receipt;
  expect(sentElsewhere(told, null)?.choice).toBe('disapprove');
  expect(sentElsewhere(told, sent)?.choice).toBe('disapprove');
  expect(sentElsewhere(told, { ...sent, ack: { ...ack, seq: 9 } })).toBeNull();
  expect(sentElsewhere(told, { ...sent, ack: null }), 'still on its way').toBeNull();
  expect(sentElsewhere({ ...told, my_choice: null }, null)).toBeNull();
});

test('a page that ends while a ballot is kept leaves no receipt without its ballot', async () => {
  const outbox = new Outbox('s1', 'a1');
  const put = IDBObjectStore.prototype.put;
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
    ...what
  ) {
    if (this.name === 'outbox') throw new DOMException('gone', 'AbortError');
    return put.apply(this, what);
  });
  const item = outbox.item('cast-ballot', { ballot: 1 });
  const receipt = { account: 'a1', session: 's1', motion: 'm9', attempt: 1 } as Receipt;
  await expect(outbox.keep(item, entryOf(receipt))).rejects.toBeInstanceOf(ApiError);
  expect(await receiptOf('a1', 's1', { id: 'm9', attempt: 1 })).toBeUndefined();
  vi.restoreAllMocks();
  await outbox.keep(item, entryOf(receipt));
  expect(await storage.readAll<Item>('outbox')).toEqual([item]);
  expect(await receiptOf('a1', 's1', { id: 'm9', attempt: 1 })).toEqual(receipt);
});
