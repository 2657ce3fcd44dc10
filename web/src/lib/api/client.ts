/**
 * The HTTP client for the JSON API. The URL decides the types of request and response (routes.ts).
 * Every failure becomes an `ApiError` with a message to show.
 */
import { isDownloadingCode } from '$lib/browser/lazy-load';
import { texts } from '$lib/i18n';
import { errors } from '$texts/vi/errors';
import type { BodyArguments, IfRoute, ResponseOf } from './routes';
import type { Ack, Problem } from './types';

const t = texts(errors);

/** The backoff between tries of a GET. Other methods are never retried here. */
const BACKOFF_MS = [400, 1200];
/** A connection with 1 s round trips at 64 kbit/s still answers in this time. */
const TIMEOUT_MS = 20_000;

export class ApiError extends Error {
  constructor(
    /** `network`, `slow` and `storage` are this page's own; others come from the server. */
    readonly code: string,
    message: string,
    readonly status = 0,
    readonly params: Problem['params'] = {},
  ) {
    super(message);
  }

  /** The connection failed, not the request. */
  get retryable(): boolean {
    return this.status === 0 || this.status === 502 || this.status === 503 || this.status === 504;
  }
}

/** The message to show for anything thrown: what is no `ApiError` is a fault of this page. */
export const errorMessage = (error: unknown): string =>
  error instanceof ApiError ? error.message : t('own');

export const errorCode = (error: unknown): string => (error instanceof ApiError ? error.code : '');

/** The request is to be repeated once the second factor has been given again. */
export const needsStepUp = (error: unknown) =>
  /^(step_up_needed|factor_stale)$/.test(errorCode(error));

export const connectionError = (code: 'network' | 'slow') => new ApiError(code, t(code));

export let csrf = '';
let signedOut: () => void = () => {};

/** For the idle lock: the number of running file transfers, and whether to repeat a request. */
export const traffic: { files: number; repeat?: (error: unknown) => Promise<boolean> } = {
  files: 0,
};

export function useCsrf(token: string) {
  csrf = token;
}

/** Called when the server no longer knows this sign-in. */
export function whenSignedOut(handler: () => void) {
  signedOut = handler;
}

/** The error for a response that is not OK. */
export async function responseError(response: Response): Promise<ApiError> {
  let problem: Partial<Problem> = {};
  try {
    problem = (await response.json()) as Partial<Problem>;
  } catch {
    // A proxy's page, or nothing: the status alone must do.
  }
  const code = problem.code ?? `http_${response.status}`;
  if (response.status === 401) signedOut();
  return new ApiError(code, problem.message ?? t('server'), response.status, problem.params);
}

/**
 * One request. The timeout covers `read` too: a connection can break after the headers, and a
 * captive portal can answer in the server's place.
 */
export async function request<T>(
  url: string,
  init: RequestInit,
  read: (response: Response) => Promise<T>,
  timeout = TIMEOUT_MS,
): Promise<T> {
  const abort = new AbortController();
  const { signal } = abort;
  init.signal?.addEventListener('abort', () => abort.abort());
  const timer = setTimeout(() => abort.abort(), timeout);
  try {
    return await read(await fetch(url, { ...init, signal, credentials: 'same-origin' }));
  } catch (error) {
    if (traffic.repeat && (await traffic.repeat(error))) return request(url, init, read, timeout);
    throw error instanceof ApiError ? error : connectionError(signal.aborted ? 'slow' : 'network');
  } finally {
    clearTimeout(timer);
  }
}

function json<T>(method: string, url: string, data?: unknown, timeout = TIMEOUT_MS): Promise<T> {
  const headers: Record<string, string> = { accept: 'application/json' };
  const body = data === undefined ? undefined : JSON.stringify(data);
  if (method !== 'GET' && csrf) headers['x-csrf'] = csrf;
  if (body) headers['content-type'] = 'application/json';
  const read = async (response: Response) => {
    if (!response.ok) throw await responseError(response);
    const text = await response.text();
    return (text ? JSON.parse(text) : undefined) as T;
  };
  // A list of members may be megabytes, and the connection 64 kbit/s: eight bytes in a millisecond.
  return request(url, { method, headers, body }, read, timeout + (body?.length ?? 0) / 8);
}

export async function get<Url extends string>(
  url: Url,
  ..._: IfRoute<'get', Url, []>
): Promise<ResponseOf<'get', Url>> {
  for (const wait of BACKOFF_MS) {
    try {
      return await json('GET', url);
    } catch (error) {
      if (!(error instanceof ApiError) || !error.retryable) throw error;
      await new Promise((resume) => setTimeout(resume, wait));
    }
  }
  return json('GET', url);
}

/** Nothing repeats a POST, and on a thin line its answer may wait long behind a download. */
const postTimeout = () => (isDownloadingCode() ? 3 * TIMEOUT_MS : TIMEOUT_MS);

export const post = <Url extends string>(url: Url, ...body: BodyArguments<'post', Url>) =>
  json<ResponseOf<'post', Url>>('POST', url, body[0], postTimeout());

/** For work that may take the server minutes, such as several signatures with time stamps. */
export const postLong = <Url extends string>(url: Url, ...body: BodyArguments<'post', Url>) =>
  json<ResponseOf<'post', Url>>('POST', url, body[0], 9 * TIMEOUT_MS);

export const put = <Url extends string>(url: Url, ...body: BodyArguments<'put', Url>) =>
  json<ResponseOf<'put', Url>>('PUT', url, body[0]);

export const del = <Url extends string>(url: Url, ..._: IfRoute<'delete', Url, []>) =>
  json<ResponseOf<'delete', Url>>('DELETE', url);

/** A session command. The server's view names commands and their bodies at run time. */
export const postCommand = (session: string, path: string, body: Record<string, unknown>) =>
  json<Ack>('POST', `/api/sessions/${session}/${path}`, body);
