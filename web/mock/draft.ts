/** A fictional draft resolution before the session. Development and tests only. */
import type { components } from '../src/lib/api/schema.ts';
import { at } from './clock.ts';
import { viewOf } from './scenes.ts';

type S = components['schemas'];

export const draft = () => viewOf('dang-vien-phieu-du-thao').drafts![0]!;

/** With a comment that a member sent before the session. */
export const preparedDrafts = (): S['PreparedDrafts'] => ({
  drafts: [
    {
      item_id: 'i5',
      item_number: 5,
      version: 2,
      revision: '2',
      text: { title: draft().title, parts: draft().parts, tasks: draft().tasks },
      labels: Object.fromEntries(draft().parts.map(({ id, label }) => [id, label])),
      comments: [
        {
          id: 'c1',
          person: null,
          part_id: 'p3',
          name: 'Cầm Bá Lợi',
          mine: false,
          text: 'Nên ghi rõ ngày xong.',
          at: at('09:00:00'),
          quote: draft().parts[2]!.text,
          since: 'same',
        },
      ],
    },
  ],
  people: [],
  free_items: [],
  may_edit: false,
  may_comment: false,
});
