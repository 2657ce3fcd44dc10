/** The fictional cell's draft resolution before the session. */
import type { components } from '../src/lib/api/schema.ts';
import { draft } from './draft.ts';

type S = components['schemas'];

function text(): S['ResolutionText'] {
  const { title, parts } = draft();
  const due = '2027-01-31';
  return {
    title,
    parts: parts.map(({ id, kind, text, parent, label, rows }) => ({
      id,
      kind,
      text,
      parent,
      label,
      rows,
    })),
    tasks: [{ id: 't1', person: 'mem1', text: 'Lắp xong đường ống nước khu Nà Lúa trên', due }],
  };
}

/** The session that is not convened yet has none. */
export function preparedDrafts(session: string): S['PreparedDrafts'] {
  const { id, parts } = draft();
  const comment = {
    id: 'c1',
    person: null,
    part_id: parts[1]!.id,
    name: 'Lường Thị Sen',
    mine: false,
    text: 'Nhiều hộ còn khó khăn. Đề nghị cho góp bằng ngày công.',
    at: new Date('2026-12-01T08:10:00+07:00').toISOString(),
    quote: 'Mỗi đảng viên góp 500.000 đồng làm đường ống.',
    since: 'changed' as const,
  };
  const one = {
    item_id: id,
    item_number: 5,
    version: 2,
    revision: 'r2',
    text: text(),
    labels: Object.fromEntries(parts.map((part) => [part.id, part.label])),
    comments: [comment],
  };
  return {
    drafts: session === 'soan-thao' ? [] : [one],
    people: [{ id: 'mem1', name: 'Hà Thị Mến', summoned: true }],
    free_items: [],
    may_edit: true,
    may_comment: session !== 'soan-thao',
  };
}

export const draftSources = (): S['DraftSources'] => ({
  sources: [
    { id: 's0:m5', kind: 'adopted', held_at: '2026-11-03T12:30:00Z', text: text(), notes: [] },
    { id: 'template', kind: 'template', held_at: null, text: text(), notes: [] },
  ],
});
