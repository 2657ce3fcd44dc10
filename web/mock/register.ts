/** A fictional cell in the committee's register. */
import type { CellRegister, RegisterMember } from '../src/features/oversight/register/register.ts';

const cell = {
  peer_id: 'peer1',
  cell_id: 'c1',
  name: 'Chi bộ bản Nà Lúa',
  server: '',
  key: '',
  changed_at: '2026-11-02T02:15:00Z',
};

const standing = {
  official: true,
  exempt: false,
  suspended: false,
  prosecuted: false,
  temporary: 'none',
} as const;

const member = (n: number, name: string, more: Partial<RegisterMember> = {}): RegisterMember => ({
  id: `r${n}`,
  name,
  standing,
  email: '',
  phone: `091200000${n}`,
  shares_with: [],
  contact_changed_at: null,
  ...more,
});

const permit = {
  issuer: 'Đảng ủy xã Mường Tha',
  from_above: false,
  expired: false,
  revoked_at: null,
  revoked_by: '',
  reason: '',
  told_at: null,
};

const register = (): CellRegister => ({
  cell,
  intact: true,
  head: '9f2c'.repeat(16),
  members: [
    member(1, 'Lò Văn An', { email: 'nhaan@example.vn', shares_with: ['Cà Thị Ban'] }),
    member(2, 'Cà Thị Ban', { email: 'nhaan@example.vn', shares_with: ['Lò Văn An'] }),
    member(3, 'Quàng Văn Chung', { contact_changed_at: cell.changed_at }),
    member(4, 'Vì Thị Hoa', { standing: { ...standing, official: false } }),
    member(5, 'Tòng Văn Pâng', { phone: '', standing: { ...standing, exempt: true } }),
  ],
  history: [
    {
      n: 2,
      at: cell.changed_at,
      members: 5,
      restored: false,
      changes: ['thêm Vì Thị Hoa', 'đổi số điện thoại hoặc thư điện tử của Quàng Văn Chung'],
    },
    { n: 1, at: '2026-01-05T01:30:00Z', members: 4, restored: false, changes: [] },
  ],
  permits: [
    { ...permit, id: 'b', number: '31-CV/ĐU', issued_at: cell.changed_at, until: '2027-06-30' },
    {
      ...permit,
      id: 'a',
      number: '12-CV/ĐU',
      issued_at: '2026-01-05T02:00:00Z',
      until: '2026-12-31',
      revoked_at: '2026-08-10T03:00:00Z',
      revoked_by: 'Điêu Chính Quyết',
      reason: 'Đường vào bản đã thông.',
      told_at: '2026-08-10T03:00:08Z',
    },
  ],
  offices: [
    {
      at: '2026-08-10T03:00:08Z',
      holders: [
        {
          id: 'tv1',
          name: 'Lò Văn Chung',
          role: 'secretary',
          document: '12-QĐ/ĐU ngày 07/08/2026, Đảng ủy xã Mường Tha',
        },
        { id: 'tv4', name: 'Hà Thị Mến', role: 'deputy', document: '' },
      ],
    },
  ],
  can_revoke: true,
  can_be_told: true,
});

export const answers = {
  '/api/officer/register': () => ({
    cells: [cell, { ...cell, cell_id: 'c2', name: 'Chi bộ bản Pá Có', changed_at: null }],
  }),
  '/api/officer/cells/peer1/c1/register': register,
};
