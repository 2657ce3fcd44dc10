import { expect, test } from 'vitest';
import { ApiError } from '../src/lib/api/client';
import {
  needsPreview,
  storeUnchanged,
  validateFiles,
} from '../src/features/documents/papers/attachment-files';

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

test('a PDF needs a preview only if the server finds unseen content in it', async () => {
  const pdf = [new File(['%PDF-1.7'], 'báo cáo.pdf')];
  const refuse = (code: string) => () => Promise.reject(new ApiError(code, code, 400));
  expect(await storeUnchanged(pdf, () => Promise.resolve())).toBe(true);
  expect(await storeUnchanged(pdf, refuse('paper_unseen'))).toBe(false);
  await expect(storeUnchanged(pdf, refuse('pdf_locked'))).rejects.toThrow('pdf_locked');
});
