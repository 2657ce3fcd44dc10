/** Requests for files: upload with progress, a document's HTML, and whether a file can be had. */
import { connectionError, csrf, request, responseError, traffic } from './client';
import type { IfRoute, ResponseOf } from './routes';

/** Phones buffer much of an upload and report its progress in steps. */
const STALLED_MS = 90_000;
/** For a long document on a slow connection. */
const LONG_MS = 10 * 60_000;
/** For the server to render a file and store it in a slow bucket; as long as nginx.conf waits. */
const PROCESSING_MS = 30 * 60_000;
const SEGMENT_MS = 15_000;

/** Asks for the first byte of a file and rejects with the reason if it cannot be had. */
export const checkFile = (url: string): Promise<void> =>
  request(url, { headers: { range: 'bytes=0-0' } }, async (response) => {
    if (!response.ok) throw await responseError(response);
    await response.body?.cancel();
  });

function download<T>(
  url: string,
  body: (response: Response) => Promise<T>,
  init: RequestInit = {},
  timeout = LONG_MS,
): Promise<T> {
  const read = async (response: Response) => {
    if (!response.ok) throw await responseError(response);
    return body(response);
  };
  traffic.files++;
  return request(url, init, read, timeout).finally(() => traffic.files--);
}

/** Loads a few seconds of a recording. `signal` cancels the download. */
export const getSegment = (url: string, signal: AbortSignal): Promise<ArrayBuffer> =>
  download(url, (response) => response.arrayBuffer(), { signal }, SEGMENT_MS);

export const getText = (url: string) => download(url, (response) => response.text());
export const getFile = (url: string) => download(url, (response) => response.blob());

/** Begins a download, once it is known that the server will give it. */
export const startDownload = (href: string) =>
  Object.assign(document.createElement('a'), { href, download: '' }).click();

/** Rejects with the server's reason, which a plain link could not show. `data` makes it a POST. */
export async function saveFile(url: string, name: string, data?: object) {
  const headers = { 'content-type': 'application/json', 'x-csrf': csrf };
  const init = data && { method: 'POST', headers, body: JSON.stringify(data) };
  const link = document.createElement('a');
  link.href = URL.createObjectURL(await download(url, (response) => response.blob(), init));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), STALLED_MS);
}

/** Reports progress from 0 to 1, which `fetch` cannot do. */
export function upload<Url extends string>(
  url: Url,
  ...args: IfRoute<'post', Url, [form: FormData, onprogress?: (part: number) => void]>
): Promise<ResponseOf<'post', Url>> {
  const [form, onprogress] = args;
  return new Promise((resolve, reject) => {
    const xhr = new XMLHttpRequest();
    const fail = (code: 'network' | 'slow') => reject(connectionError(code));
    // A connection can die without an event: no progress for this long ends the upload.
    let timer = 0;
    const within = (ms: number, code: 'network' | 'slow') => {
      clearTimeout(timer);
      timer = window.setTimeout(() => {
        fail(code);
        xhr.abort();
      }, ms);
    };
    xhr.open('POST', url);
    xhr.setRequestHeader('accept', 'application/json');
    if (csrf) xhr.setRequestHeader('x-csrf', csrf);
    xhr.upload.onprogress = (event) => {
      within(STALLED_MS, 'network');
      if (event.lengthComputable) onprogress?.(event.loaded / event.total);
    };
    xhr.upload.onload = () => within(PROCESSING_MS, 'slow');
    xhr.onloadend = () => {
      clearTimeout(timer);
      traffic.files--;
    };
    xhr.onerror = () => fail('network');
    xhr.onload = () => {
      const response = new Response(xhr.responseText, { status: xhr.status });
      if (!response.ok) void responseError(response).then(reject);
      else response.json().then(resolve, () => fail('network'));
    };
    within(STALLED_MS, 'network');
    traffic.files++;
    xhr.send(form);
  });
}
