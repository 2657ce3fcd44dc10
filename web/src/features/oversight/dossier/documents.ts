/** Groups a report's files into documents, each with its formats and signed versions. */
import type { DossierDocument, IssuedDocument, IssuedVersion } from '$lib/api/types';

interface ReportDocument {
  kind: string;
  /** Số 05-BB/CB; empty if it bears none. */
  number: string;
  /** To read on the page, if it has that form. */
  page: DossierDocument | null;
  /** To open beside: PDF and data. */
  files: DossierDocument[];
}

/** One row of the officer's list. */
export interface DocumentEntry {
  kind: string;
  /** Its files in the sealed report, which bear no signatures. */
  sealed?: ReportDocument;
  issued?: IssuedDocument;
  /** The newest signed version that has arrived. */
  signed?: IssuedVersion;
  /** The sealed PDF, unless a signed file has the same text. */
  unsigned?: DossierDocument;
}

const FIRST = ['addendum', 'minutes', 'report'];
const LAST = ['minutes-read', 'log'];

function place(kind: string): number {
  if (FIRST.includes(kind)) return FIRST.indexOf(kind);
  return FIRST.length + 1 + LAST.indexOf(kind);
}

export const formOf = (document: DossierDocument) => document.name.split('.').at(-1) ?? '';

/** Such as the log: it is for programs, and has no form to read. */
export const isData = ({ page, files }: ReportDocument) =>
  !page && files.every((file) => formOf(file) !== 'pdf');

export function groupDocuments(documents: readonly DossierDocument[]): ReportDocument[] {
  const found = new Map<string, ReportDocument>();
  for (const document of documents) {
    const { kind } = document;
    const paper = found.get(kind) ?? { kind, number: document.number, page: null, files: [] };
    if (formOf(document) === 'html') paper.page = document;
    else paper.files.push(document);
    found.set(kind, paper);
  }
  for (const paper of found.values()) {
    paper.files.sort((a, b) => Number(formOf(b) === 'pdf') - Number(formOf(a) === 'pdf'));
  }
  return [...found.values()].sort((a, b) => place(a.kind) - place(b.kind));
}

/** Merges a report's files and the signed documents into one entry for each document. */
export function listDocuments(
  documents: readonly DossierDocument[],
  issuedDocuments: readonly IssuedDocument[],
  reportVersion: number,
): DocumentEntry[] {
  const sealedDocuments = groupDocuments(documents);
  const kinds = new Set([
    ...sealedDocuments.map(({ kind }) => kind),
    ...issuedDocuments.map(({ name }) => name),
  ]);
  return [...kinds]
    .sort((a, b) => place(a) - place(b))
    .map((kind) => {
      const sealed = sealedDocuments.find((one) => one.kind === kind);
      const issued = issuedDocuments.find(({ name }) => name === kind);
      const signed = issued?.versions[0];
      // Each version of a report has a new addendum, which is signed after it is sent.
      const isCurrent = signed && (kind !== 'addendum' || signed.version >= reportVersion);
      const pdf = sealed?.files.find((file) => formOf(file) === 'pdf');
      return { kind, sealed, issued, signed, unsigned: isCurrent ? undefined : pdf };
    });
}
