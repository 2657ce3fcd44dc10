/** The privacy notice of a member who has been shown it. */
import type { CellPrivacyNotice } from '../src/lib/api/types.ts';
import { evening } from './clock.ts';
import { detail } from './convene.ts';

export const privacyNotices = (): { notices: CellPrivacyNotice[] } => ({
  notices: [
    {
      cell_id: detail('convened').cell_id,
      cell_name: 'Chi bộ bản Phiêng Lót',
      version: '3f9a1c07b2de',
      shown_at: evening('2026-11-03'),
      points: [{ title: 'Ghi gì?', text: 'Buổi họp có dự trực tuyến được ghi âm, ghi hình.' }],
    },
  ],
});
