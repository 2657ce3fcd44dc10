// A real OpenID provider on loopback: node provider.mjs PORT SECRET REDIRECT_URI...
// Any name signs in. POST /test sets claims that later ID tokens get wrong, or rotates the key.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { createServer } from 'node:http';
import { json, text } from 'node:stream/consumers';
import Provider from '../../web/node_modules/oidc-provider/lib/index.js';

const [port, secret, ...redirects] = process.argv.slice(2);
const FORM = `<!doctype html><meta charset="utf-8"><title>Provider</title><form method="post">
<label>Login <input name="login"></label><label>OTP <input type="checkbox" name="otp"></label>
<button>Continue</button><button name="cancel" value="1">Cancel</button></form>`;
let claims = {};
let keyRequests = 0;
let running = start();

function start() {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const provider = new Provider(`http://127.0.0.1:${port}`, {
    clients: [{ client_id: 'chibo', client_secret: secret, redirect_uris: redirects }],
    jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), kid: randomUUID() }] },
    cookies: { keys: [secret] },
    claims: { openid: ['sub', 'amr', 'acr'] },
    acrValues: ['one', 'two'],
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } }, // its pages load an outside font
  });
  provider.use(async (context, next) => {
    await next();
    if (!context.body?.id_token || !Object.keys(claims).length) return;
    const [header, payload] = context.body.id_token.split('.');
    const changed = { ...JSON.parse(Buffer.from(payload, 'base64url')), ...claims };
    const signed = `${header}.${Buffer.from(JSON.stringify(changed)).toString('base64url')}`;
    const signature = sign('sha256', Buffer.from(signed), privateKey).toString('base64url');
    context.body.id_token = `${signed}.${signature}`;
  });
  return { provider, handle: provider.callback() };
}

async function interact(request, response) {
  const { provider } = running;
  const finish = (result) => provider.interactionFinished(request, response, result);
  const { prompt, session } = await provider.interactionDetails(request, response);
  if (prompt.name === 'consent') {
    const grant = new provider.Grant({ accountId: session.accountId, clientId: 'chibo' });
    grant.addOIDCScope('openid');
    return finish({ consent: { grantId: await grant.save() } });
  }
  if (request.method === 'GET') return response.setHeader('content-type', 'text/html').end(FORM);
  const form = new URLSearchParams(await text(request));
  if (form.has('cancel')) return finish({ error: 'access_denied' });
  const way = form.has('otp') ? { acr: 'two', amr: ['pwd', 'otp'] } : { acr: 'one', amr: ['pwd'] };
  return finish({ login: { accountId: form.get('login'), ...way } });
}

createServer(async (request, response) => {
  if (request.url === '/test') {
    const wanted = await json(request);
    claims = wanted.claims ?? claims;
    if (wanted.rotate) running = start();
    return response.end(JSON.stringify({ key_requests: keyRequests }));
  }
  if (request.url === '/jwks') keyRequests += 1;
  if (!request.url.startsWith('/interaction/')) return running.handle(request, response);
  await interact(request, response).catch((error) => response.writeHead(400).end(String(error)));
}).listen(Number(port), '127.0.0.1', () => console.log('ready'));
