/** Validates chosen files before they are uploaded. */
import { ApiError } from '$lib/api/client';

const MAX_BYTES = 50 * 1024 * 1024; // bytes; the server takes no more either
/** For a file chooser. */
export const ACCEPTED =
  'application/pdf,.pdf,.doc,.docx,.xls,.xlsx,.ppt,.pptx,.odt,.ods,.odp,.rtf,image/*,.heic,.heif';
const WHOLE_PAPER = /\.(pdf|docx?|xlsx?|pptx?|od[tsp]|rtf)$/i;
/** The first bytes of a ZIP archive, an OLE file and RTF. */
const OFFICE = ['504b0304', 'd0cf11e0', '7b5c7274'];

/** Keys of the sentences that say what to do instead. */
type Unfit = `draft.upload.${'missing' | 'mixed' | 'large'}`;

export function validateFiles(files: readonly File[]): Unfit | null {
  if (!files.length) return 'draft.upload.missing';
  if (files.length > 1 && files.some((file) => WHOLE_PAPER.test(file.name)))
    return 'draft.upload.mixed';
  const size = files.reduce((sum, file) => sum + file.size, 0);
  return size > MAX_BYTES ? 'draft.upload.large' : null;
}

async function firstBytes(files: readonly File[]): Promise<string> {
  const start = new Uint8Array(await new Response(files[0]?.slice(0, 4)).arrayBuffer());
  return Array.from(start, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Whether the server must convert them first. By content, since names are often wrong. */
export const needsPreview = async (files: readonly File[]) =>
  OFFICE.includes(await firstBytes(files));

/** Stores the files at once if the server takes them as they are. False if they need a preview. */
export async function storeUnchanged(
  files: readonly File[],
  store: (form: FormData) => Promise<unknown>,
): Promise<boolean> {
  if (await needsPreview(files)) return false;
  try {
    await store(uploadForm(files));
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.code === 'paper_unseen') return false;
    throw error;
  }
}

export const isPdf = async (files: readonly File[]) =>
  /\.pdf$/i.test(files[0]?.name ?? '') || (await firstBytes(files)) === '25504446';

/** The multipart form of an upload, without its empty fields. */
export function uploadForm(files: readonly File[], fields: Record<string, string> = {}): FormData {
  const form = new FormData();
  for (const file of files) form.append('file', file);
  for (const [name, value] of Object.entries(fields)) if (value) form.set(name, value);
  return form;
}
