/** Telephone numbers, and those made for signing in. */

/** `0900000172` → `0900 000 172`, never broken across lines */
export const phone = (digits: string) =>
  digits.replace(/[^\d+]/g, '').replace(/^(\d{4})(\d{3})(\d{3,4})$/, '$1\u00a0$2\u00a0$3') ||
  digits;

/** Whether what was typed is part of that number: `+84 912…` is `0912…`. */
export function matchesPhone(number: string, typed: string): boolean {
  const digits = typed.replace(/[\s.()-]/g, '').replace(/^(\+|00)84/, '0');
  return /^\d+$/.test(digits) && number.includes(digits);
}

/** Given to whoever has no telephone of their own, to sign in with: nobody can be called there. */
export const isGeneratedNumber = (number: string) => /^[1-9]\d{5}$/.test(number);
