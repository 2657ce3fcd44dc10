/** Fictional work of an administrator, for looking at the screens without a server. Development and tests only. */
import type { Followers, Grants, UnusualReadings } from '../src/lib/api/types.ts';
import { at } from './clock.ts';

export const followers = (): Followers => ({
  awaits_approval: false,
  officers: [
    { account_id: 'tk8', name: 'Điêu Chính Quyết', officer: true, body_ids: ['xa'] },
    { account_id: 'tk9', name: 'Hà Thị Mến', officer: true, body_ids: ['xa'] },
  ],
  cells: [
    {
      peer_id: 'peer1',
      cell_id: 'c1',
      name: 'Chi bộ bản Nậm Sao',
      body_id: 'xa',
      body_name: 'Đảng ủy xã Mường Tha',
      revision: '1',
      officers: [
        { account_id: 'tk8', name: 'Điêu Chính Quyết', officer: true, body_ids: ['xa'] },
        { account_id: 'tk7', name: 'Lò Văn Páo', officer: false, body_ids: ['xa'] },
      ],
    },
    {
      peer_id: 'peer1',
      cell_id: 'c2',
      name: 'Chi bộ Công an xã',
      body_id: 'xa',
      body_name: 'Đảng ủy xã Mường Tha',
      revision: '1',
      officers: [],
    },
  ],
});

export const grants = (): Grants => ({
  most_days: 30,
  grants: [
    {
      id: 'g2',
      cell_name: 'Chi bộ bản Nậm Sao',
      session_id: 's1',
      title: 'Sinh hoạt thường kỳ tháng 12',
      starts_at: at('19:30:00'),
      name: 'Hà Thị Mến',
      purpose: 'Đối chiếu nghị quyết về đường liên bản',
      asked_at: at('20:10:00'),
      state: 'asked',
      until: null,
      decided_by: '',
      to_decide: true,
      to_end: false,
      from_body: '',
      ended_at: null,
    },
    {
      id: 'g1',
      cell_name: 'Chi bộ Công an xã',
      session_id: '',
      title: '',
      starts_at: null,
      name: 'Hà Thị Mến',
      purpose: 'Kiểm tra, giám sát theo kế hoạch',
      asked_at: at('08:10:00'),
      state: 'running',
      until: '2026-12-30',
      decided_by: 'Điêu Chính Quyết',
      to_decide: false,
      to_end: true,
      from_body: '',
      ended_at: null,
    },
  ],
});

export const readings = (): UnusualReadings => ({
  found: [
    {
      kind: 'many',
      name: 'Hà Thị Mến',
      first: at('14:05:00'),
      last: at('14:52:00'),
      dossiers: 34,
    },
    {
      kind: 'night',
      name: 'Điêu Chính Quyết',
      first: at('23:20:00'),
      last: at('23:55:00'),
      dossiers: 2,
    },
  ],
  many: 20,
  minutes: 60,
  night_from: 23,
  night_to: 5,
  has_committee: true,
  committee: null,
  silent: [],
});

export const alarms = () => ({
  backup_warning: '',
  alarms: [
    {
      code: 'disk_low',
      urgent: false,
      title: 'Ổ đĩa sắp đầy: còn 3,2 GB',
      todo: 'Mỗi buổi họp cần thêm chỗ cho bản ghi. Nối thêm ổ hoặc chuyển bản sao lưu cũ đi trước buổi họp tới.',
    },
  ],
});

const job = (name: string, title: string) => ({
  name,
  title,
  due_at: at('19:35:00'),
  last_success_at: at('19:30:00'),
  last_error_at: null,
  last_error: '',
  failures: 0,
});

export const jobs = () => ({
  jobs: [
    job('email', 'Gửi thư điện tử'),
    {
      ...job('fixity_checks', 'Kiểm tra hồ sơ lưu trữ còn nguyên vẹn'),
      last_error_at: at('19:34:30'),
      last_error: 'Kho tài liệu không trả lời',
      failures: 3,
    },
    job('reports', 'Lập và ký báo cáo sau buổi họp'),
  ],
});

export const health = () => ({
  status: 'ok',
  checks: { database: 'ok', media: 'ok', recorder: 'ok', storage: 'ok', worker: 'ok' },
});
