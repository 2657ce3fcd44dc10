/**
 * IndexedDB storage on this device: keys, unsent commands, receipts, the last heads seen, and the
 * public keys it trusts.
 */

import { ApiError } from '$lib/api/client';
import { texts } from '$lib/i18n';
import { errors } from '$texts/vi/errors';

const t = texts(errors);
const STORES = ['keys', 'outbox', 'receipts', 'heads', 'pins'] as const;
type Store = (typeof STORES)[number];

/** A browser that neither opens nor refuses, as some do after sleep, is asked again. */
const GIVE_UP_MS = 5000;

let opened: Promise<IDBDatabase> | null = null;

function open(): Promise<IDBDatabase> {
  const mine = (opened ??= new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open('chibo', 2);
    const timer = setTimeout(() => reject(new Error('no answer')), GIVE_UP_MS);
    request.onupgradeneeded = () => {
      const there = request.result.objectStoreNames;
      for (const store of STORES) {
        if (!there.contains(store)) request.result.createObjectStore(store);
      }
    };
    request.onsuccess = () => {
      clearTimeout(timer);
      // Another tab may want to upgrade; let it, and open again when needed.
      request.result.onversionchange = () => {
        request.result.close();
        forget(mine);
      };
      // iPhones drop the connection of a page in the background.
      request.result.onclose = () => forget(mine);
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  }));
  return mine;
}

function forget(lost: Promise<IDBDatabase>) {
  if (opened === lost) opened = null;
}

type Act<T> = (store: (name: Store) => IDBObjectStore) => IDBRequest<T>;

async function once<T>(
  connection: Promise<IDBDatabase>,
  stores: Store[],
  mode: IDBTransactionMode,
  act: Act<T>,
): Promise<T> {
  const database = await connection;
  return new Promise((resolve, reject) => {
    // "strict": the browser reports success only when the bytes are on the disk.
    const transaction = database.transaction(stores, mode, { durability: 'strict' });
    transaction.onerror = transaction.onabort = () => reject(transaction.error);
    try {
      const request = act((name) => transaction.objectStore(name));
      transaction.oncomplete = () => resolve(request.result);
    } catch (fault) {
      transaction.abort();
      reject(fault);
    }
  });
}

/** Whatever failed is done once more over a new connection: each act may be repeated. */
export async function run<T>(stores: Store[], mode: IDBTransactionMode, act: Act<T>): Promise<T> {
  const connection = open();
  try {
    return await once(connection, stores, mode, act);
  } catch {
    forget(connection);
  }
  const again = open();
  try {
    return await once(again, stores, mode, act);
  } catch {
    forget(again);
    throw new ApiError('storage', t('storage'), 400);
  }
}

export const read = <T>(store: Store, key: string): Promise<T | undefined> =>
  run([store], 'readonly', (at) => at(store).get(key) as IDBRequest<T | undefined>);

export const readAll = <T>(store: Store): Promise<T[]> =>
  run([store], 'readonly', (at) => at(store).getAll() as IDBRequest<T[]>);

export interface Entry {
  store: Store;
  key: string;
  value: unknown;
}

/** All of it is kept, or nothing. */
export async function writeTogether(first: Entry, ...more: Entry[]): Promise<void> {
  const stores = [first, ...more].map((entry) => entry.store);
  await run(stores, 'readwrite', (at) => {
    for (const { store, key, value } of more) at(store).put(value, key);
    return at(first.store).put(first.value, first.key);
  });
}

export const write = (store: Store, key: string, value: unknown): Promise<void> =>
  writeTogether({ store, key, value });

export async function removeWhere<T>(store: Store, matches: (value: T) => boolean): Promise<void> {
  await run([store], 'readwrite', (at) => {
    const request = at(store).openCursor();
    request.onsuccess = () => {
      const cursor = request.result;
      if (cursor && matches(cursor.value as T)) cursor.delete();
      cursor?.continue();
    };
    return request;
  });
}

export const remove = async (store: Store, key: string): Promise<void> => {
  await run([store], 'readwrite', (at) => at(store).delete(key));
};
