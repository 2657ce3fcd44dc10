/** A stand-in for `fetch` whose requests a test answers in any order. */
import { vi } from 'vitest';

export interface Pending {
  method: string;
  url: string;
  body: unknown;
  answer(body: unknown, status?: number): Promise<void>;
  refuse(code: string, message: string, status: number): Promise<void>;
}

const turn = globalThis.setImmediate;

/** Lets promises and effects run, also under fake timers. */
export async function settle() {
  for (let n = 0; n < 3; n++) await new Promise((resume) => turn(resume));
}

export function stubServer(): Pending[] {
  const requests: Pending[] = [];
  vi.stubGlobal('fetch', (url: string, { method = 'GET', body }: RequestInit) => {
    return new Promise<Response>((resolve) => {
      const answer = (data: unknown, status = 200) => {
        resolve(new Response(JSON.stringify(data), { status }));
        return settle();
      };
      requests.push({
        method,
        url,
        body: typeof body === 'string' ? JSON.parse(body) : body,
        answer,
        refuse: (code, message, status) => answer({ code, message, params: {} }, status),
      });
    });
  });
  return requests;
}
