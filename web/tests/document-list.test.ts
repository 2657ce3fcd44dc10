import { expect, test } from 'vitest';
import type { DossierDocument, IssuedDocument } from '$lib/api/types';
import { listDocuments } from '$features/oversight/dossier/documents';

const sealed = (name: string) =>
  ({ name, kind: name.split('.')[0], url: `/sealed/${name}`, number: '' }) as DossierDocument;
const issued = (name: string, ...versions: number[]) =>
  ({ name, versions: versions.map((version) => ({ version })) }) as IssuedDocument;
const FILES = ['log.jsonl', 'report.pdf', 'minutes.html', 'minutes.pdf', 'addendum.pdf'];

function offered(documents: IssuedDocument[], reportVersion: number) {
  return listDocuments(FILES.map(sealed), documents, reportVersion).map((entry) => [
    entry.kind,
    entry.signed?.version,
    entry.unsigned?.url,
  ]);
}

test('each document has one row, which offers the unsigned PDF only until it is signed', () => {
  const documents = [
    issued('resolution', 2, 1),
    issued('minutes', 1),
    issued('report'),
    issued('addendum', 2),
  ];
  expect(offered(documents, 2)).toEqual([
    ['addendum', 2, undefined],
    ['minutes', 1, undefined],
    ['report', undefined, '/sealed/report.pdf'],
    ['resolution', 2, undefined],
    ['log', undefined, undefined],
  ]);
});

test('the signed addendum of an earlier report does not hide the current one', () => {
  expect(offered([issued('addendum', 2)], 3)[0]).toEqual(['addendum', 2, '/sealed/addendum.pdf']);
});
