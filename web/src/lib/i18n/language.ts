/** The reader's language: a cookie, which the server reads too. scripts/english.js applies it. */

export type Language = 'vi' | 'en';

/** Whether this page shows English. It changes only when the page is loaded again. */
export const inEnglish = 'english' in globalThis;

export function rememberLanguage(language: Language) {
  document.cookie = `chibo_language=${language};path=/;max-age=31536000;samesite=lax`;
}

export function switchLanguage(language: Language) {
  rememberLanguage(language);
  location.reload();
}
