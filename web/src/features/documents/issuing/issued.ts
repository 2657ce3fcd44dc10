/** The state of an issued document in words, and whether it is lacking. */
import type { IssuedDocument, IssuedVersion } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { issuing } from '$texts/vi/issuing';

export const t = texts(issuing);

/** The server gives a number as the document prints it: `Số 01-BB/CB`. */
export const numberOf = (printed: string) => printed.replace(/^Số/, t('number.word'));

export const named = ({ title, number }: Pick<IssuedDocument, 'title' | 'number'>) =>
  `${title} ${numberOf(number).replace(/^./, (first) => first.toLowerCase())}`.trim();

export function standing(one: IssuedDocument): { kind: 'ok' | 'warn' | 'quiet'; words: string } {
  const last = one.versions[0];
  if (!last) return { kind: 'quiet', words: t(one.revision ? 'state.draft' : 'state.none') };
  if (one.outdated) return { kind: 'warn', words: t('state.outdated') };
  if (last.mine) return { kind: 'warn', words: t('state.mine') };
  if (one.impeded) return { kind: 'warn', words: one.impeded.sentence };
  if (last.waits_for) return { kind: 'quiet', words: t('state.waits', { name: last.waits_for }) };
  return { kind: 'ok', words: t(last.received_at ? 'state.received' : 'state.signed') };
}

/** At the committee: owed and not here, or here and not found sound. */
export function lacks({ owed, versions: [last] }: IssuedDocument): boolean {
  if (!last) return owed;
  return !last.findings.length || last.findings.some(({ level }) => !/^(ok|note)$/.test(level));
}

export const isSigned = (version: Pick<IssuedVersion, 'waits_for'>) => !version.waits_for;

/** The label of a version's PDF, which says whether the file has its signatures. */
export function pdfLabel(version: Pick<IssuedVersion, 'waits_for' | 'signatures'>): string {
  if (isSigned(version)) return t('pdf.signed');
  return t(version.signatures ? 'pdf.partly' : 'pdf.unsigned');
}
