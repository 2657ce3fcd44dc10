/** An admitted guest who has asked for the floor. */
import type { GuestScreen } from '../src/lib/api/types.ts';
import { at } from './clock.ts';

export function guestScreen(): GuestScreen {
  return {
    stage: 'in',
    cell_name: 'Chi bộ bản Nà Lúa',
    title: 'Sinh hoạt thường kỳ tháng 12',
    starts_at: at('19:30:00'),
    now: at('20:08:00'),
    name: 'Điêu Chính Quyết',
    speaks: true,
    item: '2. Nước sạch cho khu Nà Lúa trên',
    names: { p01: 'Lò Văn Chung', p05: 'Quàng Văn Thịnh' },
    chair: 'p01',
    turn: {
      me: 'g1',
      floor: {
        person: 'p05',
        since: at('20:06:00'),
        counted_from: at('20:06:00'),
        limit_seconds: 300,
      },
      all_muted: null,
      my_mutes: {},
      stage: 'items',
      hand: 'up',
    },
    media: { url: '/api/guest', token: 'mock', ice_servers: [] },
    media_down: false,
    recorded: true,
    paper: null,
    closed: null,
    recess: null,
  };
}
