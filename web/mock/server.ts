/**
 * `npm run mock`: the built pages with fictional answers, to look at them without a server.
 * The session's id in an address names its scene: /phien/dang-bieu-quyet/chu-tri.
 */
import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Plugin } from 'vite';
import { answer } from './answers.ts';
import { report } from './paper.ts';
import { scenes } from './scenes.ts';

const BEAT_MS = 4000;
const MAGIC = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11'; // RFC 6455, 1.3

/** One unmasked text frame (RFC 6455, 5.2: the length in as few bytes as hold it). */
function frame(text: string): Buffer {
  const data = Buffer.from(text);
  const n = data.length;
  const length = Buffer.alloc(8);
  length.writeBigUInt64BE(BigInt(n));
  const head = n < 126 ? [n] : n <= 0xffff ? [126, ...length.subarray(6)] : [127, ...length];
  return Buffer.concat([Buffer.from([0x81, ...head]), data]);
}

/** Accepts the socket, tells the scene once, and stays alive. What it hears it ignores. */
function live(request: IncomingMessage, socket: Duplex) {
  const session = /^\/api\/sessions\/([^/]+)\/live/.exec(request.url ?? '')?.[1];
  const view = session && scenes.views[session];
  if (!session || !view) return socket.destroy();
  const key = createHash('sha1').update(`${request.headers['sec-websocket-key']}${MAGIC}`);
  socket.write(
    'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n' +
      `Sec-WebSocket-Accept: ${key.digest('base64')}\r\n\r\n`,
  );
  const headers = scenes.logs[session] ?? [];
  socket.write(frame(JSON.stringify({ kind: 'snapshot', view, headers })));
  const beat = setInterval(() => socket.write(frame('{"kind":"beat"}')), BEAT_MS);
  socket.on('close', () => clearInterval(beat)).on('error', () => clearInterval(beat));
  socket.resume();
}

export const mock: Plugin = {
  name: 'fictional-answers',
  configurePreviewServer(server) {
    server.httpServer.on('upgrade', live);
    server.middlewares.use((request, response, next) => {
      const path = (request.url ?? '').split('?')[0]!;
      if (!path.startsWith('/api/') && path !== '/readyz') return next();
      if (path.endsWith('.html')) return void response.end(report);
      const page = new URL(request.headers.referer ?? 'http://x/').pathname;
      const found = answer(path, page);
      response.setHeader('content-type', 'application/json');
      // Media are away, not refused: the room itself works.
      const missing = path.endsWith('/media-token') ? 503 : 404;
      response.statusCode = found === undefined ? missing : found === null ? 401 : 200;
      const refusal = { code: 'not_found', message: 'Máy thử không có điều này.', params: {} };
      response.end(JSON.stringify(found ?? refusal));
    });
  },
};
