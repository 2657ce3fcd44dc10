/** A fictional province with its staff. Development and tests only. */
import type { BodyDetail, ManagedBodies, ManagedBody, Staff } from '../src/lib/api/types.ts';

const body = (id: string, name: string, more: Partial<ManagedBody> = {}): ManagedBody => ({
  id,
  name,
  parent_id: 'tinh',
  level: 'commune',
  code: '',
  former_names: [],
  since: null,
  until: null,
  successor_id: '',
  cells: 2,
  revision: '1',
  ...more,
});

const bodies = (): ManagedBodies => ({
  root: 'tinh',
  bodies: [
    body('tinh', 'Tỉnh ủy Sông Mây', { parent_id: '', level: 'province', cells: 0 }),
    body('xa1', 'Đảng ủy xã Mường Tha', { code: 'MT', former_names: ['Đảng ủy xã Nà Lúa'] }),
    body('xa2', 'Đảng ủy xã Pú Nhung'),
    body('xa3', 'Đảng ủy xã Nà Tấu', { cells: 0, until: '2026-07-01', successor_id: 'xa1' }),
  ],
});

const decided = { day: '2026-07-01', document: 'Quyết định 12-QĐ/TU', entered_by: 'Mùa A Phong' };
const moved = {
  ...decided,
  subject: 'Chuyển Chi bộ bản Phiêng Lót từ Đảng ủy xã Nà Tấu về Đảng ủy xã Mường Tha',
};

const commune = (): BodyDetail => ({
  cells: [
    { peer_id: '', cell_id: 'c1', name: 'Chi bộ bản Nà Lúa', history: [] },
    { peer_id: '', cell_id: 'c2', name: 'Chi bộ bản Phiêng Lót', history: [moved] },
  ],
  history: [{ ...decided, subject: 'Sáp nhập Đảng ủy xã Nà Tấu vào Đảng ủy xã Mường Tha' }, moved],
});

const staff = (): Staff => ({
  people: [
    {
      account_id: 'tk41',
      name: 'Điêu Chính Quyết',
      phone: '0900000141',
      roles: [{ id: 'r1', role: 'officer', body_id: 'xa1', body_name: 'Đảng ủy xã Mường Tha' }],
      state: 'new',
      cell_id: null,
      managed: true,
      last_used_at: null,
      dormant: true,
      revision: '1',
    },
  ],
});

export const treeAnswers = {
  '/api/admin/bodies': bodies,
  '/api/admin/bodies/tinh': (): BodyDetail => ({ cells: [], history: [] }),
  '/api/admin/bodies/xa1': commune,
  '/api/admin/staff': staff,
};
