/** The page's side of the worker, which is started when first needed. */
import { ApiError } from '$lib/api/client';
import { texts } from '$lib/i18n';
import { board } from '$texts/vi/board';
import type { Answer, Jobs, Question } from './jobs';
import { Untrusted, textHash } from './trust';
import type { Marks, Slip } from './slip';
import SecretWorker from './worker?worker';

export type { Marks, Slip };

const t = texts(board);

let worker: Worker | null = null;
let asked = 0;
const waiting = new Map<number, (answer: Answer | null) => void>();

function started(): Worker {
  if (worker) return worker;
  const made = new SecretWorker();
  made.onmessage = ({ data }: MessageEvent<Answer>) => waiting.get(data.id)?.(data);
  // Its file did not arrive. The next job starts another.
  made.onerror = (event) => {
    event.preventDefault();
    made.terminate();
    worker = null;
    for (const settle of waiting.values()) settle(null);
  };
  return (worker = made);
}

/** Fetches the worker's code before there is work for it. */
export const preload = (): void => void started();

/** Rejects with `Untrusted` when the input is not what the protocol demands. */
export function work<Job extends keyof Jobs>(
  job: Job,
  input: Parameters<Jobs[Job]>,
  onProgress?: (done: number) => void,
): Promise<Awaited<ReturnType<Jobs[Job]>>> {
  const id = asked++;
  return new Promise((resolve, reject) => {
    waiting.set(id, (answer) => {
      if (answer && 'done' in answer) return onProgress?.(answer.done);
      waiting.delete(id);
      if (!answer) reject(new ApiError('network', t('notLoaded')));
      else if ('invalid' in answer) reject(new Untrusted('key', answer.invalid));
      else resolve(answer.result as Awaited<ReturnType<Jobs[Job]>>);
    });
    // Through JSON, since a reactive proxy cannot be posted.
    const plain = JSON.parse(JSON.stringify(input)) as unknown[];
    started().postMessage({ id, job, input: plain } satisfies Question);
  });
}

/** An encrypted ballot's text, and its hash for the signed statement. */
export interface Encrypted {
  ballot: string;
  hash: string;
}

/** Progress runs from 0 to 1. */
export async function makeBallot(
  election: string,
  slip: Slip,
  marks: Marks,
  onProgress?: (done: number) => void,
): Promise<Encrypted> {
  const ballot = await work('ballot', [election, slip, marks], onProgress);
  return { ballot, hash: await textHash(ballot) };
}
