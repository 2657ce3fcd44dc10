/** What the documents that the upper committee waits for still need, as the reader sees it. */
import type { IssuedDocument, IssuedDocuments } from '$lib/api/types';

interface SigningStep {
  kind: 'sign' | 'write' | 'others' | 'signed';
  titles: string;
  /** The name of the first of those documents, and who signs it next. */
  first: string;
  signer: string;
}

/** Null while it is not known: before the report is sealed, or for a reader who sees only some. */
export function signingStep(all: IssuedDocuments | null): SigningStep | null {
  if (!all || all.sealing) return null;
  const owed = all.documents.filter((one) => one.owed);
  const signer = owed.find((one) => one.versions[0]?.waits_for)?.versions[0]?.waits_for;
  const steps: [SigningStep['kind'], IssuedDocument[]][] = [
    ['sign', all.documents.filter((one) => one.versions[0]?.mine || one.draft_sha256)],
    ['write', owed.filter((one) => !one.versions.length)],
    ['others', owed.filter((one) => signer && one.versions[0]?.waits_for === signer)],
  ];
  for (const [kind, documents] of steps) {
    const titles = [...new Set(documents.map(({ title }) => title.toLowerCase()))].join(', ');
    if (documents[0]) return { kind, titles, first: documents[0].name, signer: signer ?? '' };
  }
  const seesAll = owed.some(({ name }) => name === 'minutes');
  return seesAll ? { kind: 'signed', titles: '', first: '', signer: '' } : null;
}
