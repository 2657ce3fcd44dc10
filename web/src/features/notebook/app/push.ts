/** This browser's push subscription. */
import { startWorker } from './install.svelte';

export const canPush = () =>
  'serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window;

/** Without a connection to its push service, a browser may never answer. */
const PATIENCE_MS = 20_000;

const bytesOf = (base64url: string) =>
  Uint8Array.from(atob(base64url.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0));

export async function currentSubscription(): Promise<PushSubscription | null> {
  const registration = await navigator.serviceWorker.getRegistration();
  return (await registration?.pushManager?.getSubscription()) ?? null;
}

/** Whether it was made for this key, which changes when an installation has lost its keys. */
export const isFor = (subscription: PushSubscription, serverKey: string) =>
  String(new Uint8Array(subscription.options.applicationServerKey ?? new ArrayBuffer(0))) ===
  String(bytesOf(serverKey));

export async function unsubscribe() {
  await (await currentSubscription())?.unsubscribe();
  const registration = await navigator.serviceWorker.getRegistration();
  for (const shown of (await registration?.getNotifications?.()) ?? []) shown.close();
}

export async function subscribe(serverKey: string): Promise<PushSubscription> {
  const { pushManager } = await startWorker();
  await (await pushManager.getSubscription())?.unsubscribe();
  return Promise.race([
    pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytesOf(serverKey) }),
    new Promise<never>((_, reject) => setTimeout(reject, PATIENCE_MS, new Error('no answer'))),
  ]);
}

/** As the server takes it. */
export function addressOf(subscription: PushSubscription) {
  const { p256dh = '', auth = '' } = subscription.toJSON().keys ?? {};
  const bare = (key: string) => key.replace(/=+$/, '');
  return { endpoint: subscription.endpoint, p256dh: bare(p256dh), auth: bare(auth) };
}
