/** What the page of a closed session asks of its reader. */
import { expect, test } from 'vitest';
import { issued } from '../mock/issued';
import { signingStep } from '../src/features/documents/issuing/signing-step';

test('own signature, then writing, then waiting for others, then nothing', () => {
  const all = issued();
  const [minutes, resolution] = all.documents;
  const version = minutes!.versions[0]!;
  expect(signingStep(all)).toMatchObject({ kind: 'sign', first: 'minutes' });
  version.mine = false;
  expect(signingStep(all)).toMatchObject({ kind: 'write', titles: 'nghị quyết' });
  resolution!.versions = [{ ...version, waits_for: '' }];
  expect(signingStep(all)).toMatchObject({
    kind: 'others',
    titles: 'biên bản',
    signer: 'Lò Văn Chung',
  });
  version.waits_for = '';
  expect(signingStep(all)?.kind).toBe('signed');
  expect(signingStep({ ...all, sealing: true })).toBeNull();
  expect(signingStep({ ...all, documents: [resolution!] })).toBeNull();
});
