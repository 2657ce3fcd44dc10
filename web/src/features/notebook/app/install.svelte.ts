/** Installation on the home screen. */

interface InstallPrompt extends Event {
  prompt(): Promise<unknown>;
}

const isInstalled = () => matchMedia('(display-mode: standalone)').matches;

class Installation {
  /** The browser's own dialog, where it has one. */
  prompt = $state.raw<InstallPrompt | null>(null);
  done = $state(isInstalled());

  /** The manifest is linked from here, so that a first visit does not wait for it. */
  announce() {
    addEventListener('beforeinstallprompt', (event) => {
      event.preventDefault(); // or Chrome covers the foot of the page, where the ballot is
      this.prompt = event as InstallPrompt;
    });
    addEventListener('appinstalled', () => (this.done = true));
    // Without credentials, the browser would open another connection for it.
    const link = { rel: 'manifest', href: '/manifest.webmanifest', crossOrigin: 'use-credentials' };
    document.head.append(Object.assign(document.createElement('link'), link));
  }

  async ask() {
    const prompt = this.prompt;
    this.prompt = null; // it works once
    await prompt?.prompt();
  }
}

export const installation = new Installation();

/** Only for somebody who installed the app, or chose push messages or offline reading. */
export async function startWorker(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register('/worker.js');
  const coming = registration.active ? null : (registration.installing ?? registration.waiting);
  if (coming) {
    await new Promise((resolve, reject) =>
      coming.addEventListener('statechange', () => {
        if (coming.state === 'activated') resolve(null);
        if (coming.state === 'redundant') reject(new Error('the worker was not installed'));
      }),
    );
  }
  return registration;
}
