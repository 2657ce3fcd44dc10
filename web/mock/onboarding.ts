/** A checked list, and invitations that are under way. */
import type { components } from '../src/lib/api/schema';

type S = components['schemas'];
const AT = '2026-12-01T02:15:00Z';

export const latestList = (): S['LatestList'] => ({
  latest: {
    id: 'danh-sach',
    offices: null,
    file_name: 'Danh sách đảng viên tháng 12.xlsx',
    state: 'checked',
    changed_at: AT,
    summary: {
      counts: {
        bodies: 0,
        cells: 2,
        members: 61,
        officers: 0,
        offices: 4,
        corrected: 0,
        moved: 0,
        left: 0,
        proposals: 1,
        withdrawn: 0,
        unchanged: 1204,
        passed: 0,
      },
      errors: 0,
      skipped: 1,
      total_findings: 2,
      asks_kind: false,
      unclear_offices: ['Bí thư liên thôn'],
      notes: ['Bỏ qua các cột không cần: “Dân tộc”.'],
      findings: [
        {
          severity: 'skipped',
          sheet: 'Mường Tha',
          line: 14,
          name: 'Hà Thị Mến',
          text: 'Danh sách ghi khác về loại. Việc này do chi bộ sửa.',
        },
        {
          severity: 'proposed',
          sheet: 'Mường Tha',
          line: 27,
          name: 'Quàng Văn Thịnh',
          text: 'Chờ chi bộ đồng ý: Đổi số điện thoại hoặc e-mail của đồng chí Quàng Văn Thịnh (Chi bộ bản Phiêng Lót) thành 0900000145.',
        },
      ],
    },
  },
});

export const invitationProgress = (): S['InvitationProgress'] => ({
  people: 86,
  stages: [
    { stage: 'in', n: 41 },
    { stage: 'uninvited', n: 30 },
    { stage: 'sent', n: 13 },
    { stage: 'failed', n: 2 },
  ],
  failures: [{ cause: 'Máy chủ thư không nhận địa chỉ này.', n: 2 }],
  awaiting_approval: 0,
  ways: ['email', 'sms', 'card'],
  reach: (['email', 'sms', 'card'] as const).map((way, i) => ({
    way,
    leaders_only: false,
    again: false,
    n: 2 + 15 * i,
  })),
  parts: [
    { id: 'phieng-lot', is_cell: true, name: 'Chi bộ bản Phiêng Lót', people: 24, come_in: 22 },
    { id: 'na-lau', is_cell: true, name: 'Chi bộ bản Nà Lầu', people: 62, come_in: 19 },
  ],
  as_of: AT,
});

export const bodies = (): S['ManagedBodies'] => ({
  root: 'tinh',
  bodies: [
    {
      id: 'tinh',
      name: 'Tỉnh ủy Sông Mây',
      parent_id: '',
      level: 'province',
      code: '',
      former_names: [],
      since: null,
      until: null,
      successor_id: '',
      cells: 2,
      revision: '1',
    },
  ],
});
