// The service worker: shows push messages, and the offline page when a page cannot be loaded.
// It keeps no other page, so it can never show an old build, and it leaves all other requests alone.
// scripts/offline.js puts FILES (those of the offline page) and VERSION before this code.

const PREFIX = 'chibo-offline-';
const CACHE = PREFIX + VERSION;
const PAGE = '/offline.html';
const PATIENCE_MS = 15_000; // for a connection that neither answers nor fails
const NOT_A_PAGE = /^\/(api\/|healthz|readyz|metrics)|\.[^/]*$/;

addEventListener('install', (event) => {
  // Where the browser knows routes, it does not even start the worker for these.
  const api = { condition: { urlPattern: '/api/*' }, source: 'network' };
  event.addRoutes?.(api)?.catch(() => {});
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(FILES)));
  skipWaiting();
});

addEventListener('activate', (event) => {
  const dropOthers = (names) =>
    Promise.all(
      names.filter((n) => n.startsWith(PREFIX) && n !== CACHE).map((n) => caches.delete(n)),
    );
  event.waitUntil(caches.keys().then(dropOthers));
});

const stored = (path) => caches.match(path, { cacheName: CACHE, ignoreVary: true });

async function pageOrOffline(request) {
  const answer = fetch(request);
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  const response = await Promise.race([answer, late]).catch(() => null);
  // A proxy answers these for a server that is down.
  if (response && ![502, 503, 504].includes(response.status)) return response;
  return (await stored(PAGE)) ?? answer;
}

addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== 'GET' || url.origin !== location.origin) return;
  if (request.destination === 'document' && !NOT_A_PAGE.test(url.pathname)) {
    event.respondWith(pageOrOffline(request));
  } else if (url.pathname.startsWith('/assets/offline/')) {
    event.respondWith(stored(url.pathname).then((found) => found ?? fetch(request)));
  }
});

addEventListener('push', (event) => {
  const { title, text, page } = event.data.json();
  // A later message about the same session replaces the earlier one.
  const tag = page.split('/').slice(0, 3).join('/');
  const options = { body: text, tag, renotify: true, data: page, icon: '/icon-192.png' };
  event.waitUntil(registration.showNotification(title, { ...options, lang: 'vi' }));
});

addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(show(event.notification.data));
});

/** An installed app has one window: a new address would take its owner out of a session. */
async function show(page) {
  const windows = await clients.matchAll({ type: 'window', includeUncontrolled: true });
  const there = windows.find(({ url }) => /\/(phong|chu-tri|thu-ky)$/.test(new URL(url).pathname));
  return there ? there.focus() : clients.openWindow(page);
}
