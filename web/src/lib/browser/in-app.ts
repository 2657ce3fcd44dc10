/** Recognises browsers inside other apps, where cameras often fail, and the way out of them. */
import { inEnglish } from '$lib/i18n/language';

interface InApp {
  app: string;
  system: 'android' | 'ios' | 'other';
}

const APPS: readonly [RegExp, string][] = [
  [/\bZalo/i, 'Zalo'],
  [/FBAN|FBAV|FB_IAB/, 'Facebook'],
  [/Messenger/i, 'Messenger'],
  [/Instagram/, 'Instagram'],
  [/musical_ly|BytedanceWebview|TikTok/i, 'TikTok'],
  [/\bViber\b/i, 'Viber'],
  [/TelegramBot|Telegram-Android/i, 'Telegram'],
  [/\bLine\//, 'LINE'],
];

export const systemOf = (agent: string): InApp['system'] =>
  /Android/.test(agent) ? 'android' : /iPhone|iPad/.test(agent) ? 'ios' : 'other';

export function inApp(agent: string): InApp | null {
  const system = systemOf(agent);
  for (const [sign, app] of APPS) if (sign.test(agent)) return { app, system };
  // Android's bare web view says so itself.
  if (/; wv\)/.test(agent)) return { app: inEnglish ? 'another app' : 'một ứng dụng khác', system };
  return null;
}

/** An address that Android hands to Chrome. Android reads its own part from the last `#`. */
export function chromeIntent(address: string): string {
  const url = new URL(address);
  const scheme = url.protocol.replace(':', '');
  return `intent://${url.host}${url.pathname}${url.search}${url.hash}#Intent;scheme=${scheme};package=com.android.chrome;end`;
}

/** An address that iOS 17 and later hand to Safari. Earlier ones ignore it. */
export const safariAddress = (address: string) => `x-safari-${address}`;
