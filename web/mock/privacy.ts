/** The privacy notice of a member who has been shown it. */
import type { CellPrivacyNotice } from '../src/lib/api/types.ts';
import { detail } from './convene.ts';

export const privacyNotices = (): { notices: CellPrivacyNotice[] } => ({
  notices: [
    {
      cell_id: detail('convened').cell_id,
      cell_name: 'Chi bộ bản Phiêng Lót',
      version: '3f9a1c07b2de',
      shown_at: '2026-11-03T12:30:00Z',
      points: [{ title: 'Ghi gì?', text: 'Buổi họp có dự trực tuyến được ghi âm, ghi hình.' }],
    },
  ],
});
