/** Fictional people who sign in, for looking at the screens without a server. Development and tests only. */
import type { Installation, Me, Notices } from '../src/lib/api/types.ts';
import { at } from './clock.ts';
import { scenes } from './scenes.ts';

const unchanged = { rotations: [], acceptances: [] };

export const installation: Installation = {
  id: 'installation1',
  name: 'Chi bộ bản Nà Lúa',
  kind: 'cell',
  operator: 'Văn phòng Đảng ủy xã Mường Tha',
  place: 'xã Mường Tha',
  helper_name: 'Đinh Thị Vân',
  helper_phone: '0900000199',
  sso_label: null,
  passkey_alone: false,
  passwords_to_choose: false,
  demo: false,
  compact_audio: true,
  gateway: true,
  web_bundle: 'a'.repeat(64),
  seal: { ...scenes.seal, ...unchanged },
  witness: null,
  witness_count: 0,
  witness_name: '',
  other_witnesses: [],
};

export const withCommittee = (): Installation => ({
  ...installation,
  witness: { ...scenes.witness, ...unchanged },
});

const NO_BODY = { body_id: null, body_name: null, bodies_below: false };
const IN_ROOT = { ...NO_BODY, cell_id: null, cell_name: null };

export const me = (): Me => ({
  account_id: 'tk1',
  member_id: 'tv1',
  name: 'Lò Văn Chung',
  short_name: 'Chung',
  phone: '0912000001',
  cell_id: 'c1',
  cell_name: 'Chi bộ bản Nà Lúa',
  roles: [
    { role: 'secretary', cell_id: 'c1', cell_name: 'Chi bộ bản Nà Lúa', ...NO_BODY },
    { role: 'officer', ...IN_ROOT },
    { role: 'administrator', ...IN_ROOT },
  ],
  has_bodies: false,
  locks_when_idle: false,
  recovery_codes_due: false,
  has_password: true,
  unlock_alone: false,
  secretary_phone: null,
  factor_at: at('19:20:00'),
  factor_fresh_until: at('20:40:00'),
  stepped_up_until: null,
  factors: [{ kind: 'totp', label: '', next_number: null }],
  csrf: 'x',
  installation,
});

export const notices = (): Notices => ({
  notices: [
    {
      id: 'b1',
      text: 'Thẻ mã của đồng chí vừa được cấp lại. Nếu không phải đồng chí đề nghị, mời báo ngay bí thư.',
      at: at('08:00:00'),
      link: '',
      sender: '',
      group: '',
      read: false,
    },
  ],
});
