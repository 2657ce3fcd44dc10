/** Validates chosen files before they are uploaded. */

export const MAX_BYTES = 50 * 1024 * 1024; // bytes; the server takes no more either
const OFFICE = /\.(docx?|xlsx?|pptx?|odt|ods|odp|rtf)$/i;
const PDF = /\.pdf$/i;

/** Keys of the sentences that say what to do instead. */
type Unfit = `draft.upload.${'missing' | 'office' | 'mixed' | 'large'}`;

export function validateFiles(files: readonly File[]): Unfit | null {
  if (!files.length) return 'draft.upload.missing';
  if (files.some((file) => OFFICE.test(file.name))) return 'draft.upload.office';
  if (files.length > 1 && files.some((file) => PDF.test(file.name))) return 'draft.upload.mixed';
  const size = files.reduce((sum, file) => sum + file.size, 0);
  return size > MAX_BYTES ? 'draft.upload.large' : null;
}
