/** The entry point: loads polyfills where needed and mounts the application. */
import { mount } from 'svelte';
import './app.css';
import App from './App.svelte';
import { guardPageText } from '$lib/browser/text-guard';
import { texts } from '$lib/i18n';
import { inEnglish, rememberLanguage } from '$lib/i18n/language';
import { loadWithRetry, onSlowLoad } from '$lib/browser/lazy-load';
import { followLinks } from '$lib/browser/router.svelte';
import { isSlowLine } from '$lib/browser/slow-line';
import { ui } from '$texts/vi/ui';

const page = document.getElementById('app')!;
addEventListener('click', followLinks);
if (inEnglish) rememberLanguage('en'); // Safari keeps a script's cookie for only a week
const t = texts(ui);
onSlowLoad((why, kb) => (page.previousElementSibling!.textContent = why && t(why, { kb })));
// The typeface would take five seconds from the sound on the thinnest line.
const systemTypeface = isSlowLine();
document.body.classList.toggle('system-typeface', systemTypeface);
const begin = () => mount(App, { target: page });
if ('toSorted' in []) begin();
else void loadWithRetry(() => import('$lib/browser/polyfills')).then(begin);

guardPageText(page, () => {
  // Also what stands above the page, as the sheet of a vote does.
  page.style.display = 'none';
  void loadWithRetry(() => import('$lib/ui/Rewritten.svelte')).then(({ default: Rewritten }) =>
    mount(Rewritten, { target: document.body }),
  );
});

// The other weights of the typeface wait until the page is of use; the browser thickens 400.
addEventListener('load', () => {
  void loadWithRetry(() => import('./frame/start'));
  if (!systemTypeface) setTimeout(() => void import('./fonts/more.css'), 0);
});
