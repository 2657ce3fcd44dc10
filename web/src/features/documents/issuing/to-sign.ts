/** The documents that the reader can sign now, each as it is shown. */
import type { IssuedDocument, IssuedDocuments } from '$lib/api/types';

export interface Signable {
  one: IssuedDocument;
  /** Names what is shown; the server signs nothing else. */
  sha256: string;
  url: string;
}

/** A draft comes last: it is not made a version while a wrong PIN may still stop the signing. */
export function signable(all: IssuedDocuments | null, session: string): Signable[] {
  const documents = all?.documents ?? [];
  const versions = documents.flatMap((one) => {
    const last = one.versions[0];
    return last?.mine && !one.outdated
      ? [{ one, sha256: last.sha256, url: `${last.url}.html` }]
      : [];
  });
  const drafts = documents.flatMap((one) => {
    const sha256 = one.draft_sha256;
    const url = `/api/sessions/${session}/issued/${one.name}?r=${sha256}`;
    return sha256 ? [{ one, sha256, url }] : [];
  });
  return [...versions, ...drafts];
}
