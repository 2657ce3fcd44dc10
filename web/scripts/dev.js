// The pages of `make dev`. Vite listens at the demo's usual addresses, so that every link works, and
// passes API requests to the two installations, which use the same ports on CHIBO_HOST.
import { get } from 'node:http';
import { createLogger, createServer } from 'vite';

const { CHIBO_HOST, CHIBO_PORT, CHIBO_COMMITTEE_PORT } = process.env;

// An installation refuses connections during every restart.
const logger = createLogger('error', { allowClearScreen: false });
const customLogger = {
  ...logger,
  error(message, options) {
    if (options?.error?.code !== 'ECONNREFUSED') logger.error(message, options);
  },
};

/** Repeats the redirect with which an installation sends a person to the other one. */
const redirects = (target) => ({
  name: 'demo-redirects',
  configureServer({ middlewares }) {
    middlewares.use(({ url, headers }, response, next) => {
      if (headers['sec-fetch-dest'] !== 'document' || url.startsWith('/api/')) return next();
      get(target, { path: url, headers: { host: headers.host }, agent: false }, (answer) => {
        const { location } = answer.resume().headers;
        if (location) response.writeHead(307, { location }).end();
        else next();
      }).on('error', () => next()); // the installation is restarting
    });
  },
});

for (const port of [CHIBO_PORT || 8000, CHIBO_COMMITTEE_PORT || 8001].map(Number)) {
  const target = `http://${CHIBO_HOST}:${port}`;
  const proxy = { '/api': { target }, '/healthz': { target }, '/readyz': { target } };
  const server = await createServer({
    cacheDir: `node_modules/.vite/${port}`,
    customLogger,
    logLevel: 'error',
    plugins: [redirects(target)],
    server: { host: '127.0.0.1', port, strictPort: true, proxy },
  });
  await server.listen();
}
