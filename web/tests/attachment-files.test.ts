import { expect, test } from 'vitest';
import { needsPreview, validateFiles } from '../src/features/documents/papers/attachment-files';

const file = (name: string, size = 1000) => ({ name, size }) as File;

test('what the server would refuse is said before it is sent', () => {
  expect(validateFiles([])).toBe('draft.upload.missing');
  expect(validateFiles([file('Báo cáo.DOCX'), file('Thu.xlsx')])).toBe('draft.upload.mixed');
  expect(validateFiles([file('quét.pdf', 56 * 1024 * 1024)])).toBe('draft.upload.large');
  expect(validateFiles([file('trang 1.jpg'), file('nghị quyết.pdf')])).toBe('draft.upload.mixed');
});

test('a scan of fifty megabytes and photographs of pages go', () => {
  expect(validateFiles([file('quét.pdf', 50 * 1024 * 1024)])).toBeNull();
  expect(validateFiles([file('trang 1.jpg'), file('trang 2.heic')])).toBeNull();
});

test('an Office file is previewed whatever its name, and nothing else is', async () => {
  expect(await needsPreview([new File(['PK\x03\x04word'], 'báo cáo.pdf')])).toBe(true);
  expect(await needsPreview([new File(['{\\rtf1'], 'báo cáo')])).toBe(true);
  expect(await needsPreview([new File(['%PDF-1.7'], 'báo cáo.docx')])).toBe(false);
  expect(await needsPreview([])).toBe(false);
});
