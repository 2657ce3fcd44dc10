import { expect, test } from 'vitest';
import { validateFiles } from '../src/routes/convene/attachment-files';

const file = (name: string, size = 1000) => ({ name, size }) as File;

test('what the server would refuse is said before it is sent', () => {
  expect(validateFiles([])).toBe('draft.upload.missing');
  expect(validateFiles([file('Báo cáo tháng.DOCX')])).toBe('draft.upload.office');
  expect(validateFiles([file('quét.pdf', 56 * 1024 * 1024)])).toBe('draft.upload.large');
  expect(validateFiles([file('trang 1.jpg'), file('nghị quyết.pdf')])).toBe('draft.upload.mixed');
});

test('a scan of fifty megabytes and photographs of pages go', () => {
  expect(validateFiles([file('quét.pdf', 50 * 1024 * 1024)])).toBeNull();
  expect(validateFiles([file('trang 1.jpg'), file('trang 2.heic')])).toBeNull();
});
