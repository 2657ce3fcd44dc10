/** Groups a report's files into documents, each with its formats. */
import type { DossierDocument } from '$lib/api/types';

interface ReportDocument {
  kind: string;
  /** Số 05-BB/CB; empty if it bears none. */
  number: string;
  /** To read on the page, if it has that form. */
  page: DossierDocument | null;
  /** To open beside: PDF and data. */
  files: DossierDocument[];
}

const ORDER = ['addendum', 'minutes', 'report', 'minutes-read', 'log'];
/** A kind that this page does not know comes last. */
const place = (kind: string) => (ORDER.includes(kind) ? ORDER.indexOf(kind) : ORDER.length);

export const formOf = (document: DossierDocument) => document.name.split('.').at(-1) ?? '';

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
