/** Fictional recording, for looking at the screens without a server. Development and tests only. */
import type { LoggedChapter, RecordedCount, Recording } from '../src/lib/api/types.ts';
import { at, minute } from './clock.ts';

export function chapters(): { chapters: LoggedChapter[] } {
  const rows: [LoggedChapter['kind'], string, string, string, Partial<LoggedChapter>?][] = [
    ['roll', '19:32', '19:40', 'Điểm danh', { figures: '27/30 có mặt' }],
    ['item', '19:42', '19:48', '2. Đảng phí'],
    ['item', '19:48', '20:06', '3. Nước sạch'],
    ['incident', '20:01', '20:01', 'Mời đồng chí Quý rời phòng họp', { note: '“Có người ngoài”' }],
    ['item', '20:06', '20:36', '5. Nghị quyết tháng 12'],
    ['vote', '20:32', '20:34', 'Nghị quyết', { outcome: 'passed', figures: '24/30, cần 16' }],
    ['item', '20:36', '21:12', '6. Giao việc'],
  ];
  const blank = { routine: null, outcome: '', figures: '', note: '', motion: '' } as const;
  return {
    chapters: rows.map(([kind, from, to, title, more]) => {
      return { kind, at: at(`${from}:00`), until: at(`${to}:00`), title, ...blank, ...more };
    }),
  };
}

const opinion = { kind: 'opinion', item: '3', is_unheard: false } as const;
const minutes: Recording['minutes'] = [
  {
    ...opinion,
    name: 'Hà Thị Mến',
    text: 'Cần 400 m ống, dự toán 11 triệu đồng và 40 ngày công.',
    at_ms: minute(22),
    end_ms: minute(25),
  },
  {
    ...opinion,
    name: 'Tòng Thị Mai',
    text: 'Nhất trí với dự toán.',
    at_ms: minute(30),
    end_ms: null,
    is_unheard: true,
  },
  {
    ...opinion,
    kind: 'conclusion',
    name: 'Lò Văn Chung',
    text: 'Làm đường ống trước; mái nhà văn hóa bàn vào tháng 3.',
    at_ms: minute(31),
    end_ms: minute(32),
  },
];

const VOTERS = (
  'Chung Thịnh Sen Mến Ngọc Minh Duyên Lợi Xuân Tủa Phúc Hoan Bình Thu Dũng Hiền ' +
  'Mai Tâm Quý Lan Hùng Thoa Nam Hương Toàn Vân Khánh Thắng Oanh Quang Páo Sơn'
).split(' ');
const personAt = (place: number) => `p${String(place + 1).padStart(2, '0')}`;

/** A vote of 32 members, of whom two are absent. A ballot is cast every second. */
export function openVote(): RecordedCount {
  const voters = VOTERS.map((name, place) => {
    const absent = place >= 30;
    const choice = place === 7 ? 'disapprove' : place === 14 ? 'abstain' : 'approve';
    return {
      person: personAt(place),
      name: `Lò Văn ${name}`,
      absent,
      at_ms: absent ? null : (((place * 13) % 30) - 15) * 1000,
      choice: absent ? null : choice,
    } as const;
  });
  const text = 'Ưu tiên kinh phí cho đường ống';
  return { kind: 'named', at_ms: 0, end_ms: minute(1), text, base: 32, needed: 17, voters };
}

export function recording(): Recording {
  const speakers: [string, string, [number, number][]][] = [
    [
      'p01',
      'Lò Văn Chung',
      [
        [1, 6],
        [13, 15],
        [18, 21],
        [33, 34],
        [36, 40],
        [59, 61],
        [66, 68],
        [82, 88],
        [95, 97],
      ],
    ],
    [
      'p04',
      'Hà Thị Mến',
      [
        [7, 11],
        [22, 25],
        [44, 47],
        [89, 92],
      ],
    ],
    [
      'p02',
      'Quàng Văn Thịnh',
      [
        [26, 29],
        [32, 33],
        [40, 43],
      ],
    ],
    [
      'p03',
      'Lường Thị Sen',
      [
        [49, 56],
        [73, 75],
      ],
    ],
    [
      'p07',
      'Vi Thị Duyên',
      [
        [69, 70],
        [97, 102],
      ],
    ],
  ];
  const scale: [number, number, string][] = [
    [0, 12, '1 Điểm danh'],
    [12, 18, '2 Đảng phí'],
    [18, 32, '3 Nước sạch'],
    [32, 36, '4 Kết nạp'],
    [36, 66, '5 Nghị quyết tháng 12'],
    [66, 82, '4 Kết nạp đảng viên'],
    [82, 94, '6 Giao việc'],
    [94, 102, '7 Bế mạc'],
  ];
  const vote = (at_ms: number, detail: string, outcome: string) => ({
    at_ms,
    end_ms: null,
    kind: 'vote',
    label: 'Thông qua nội dung',
    detail,
    person: null,
    outcome,
  });
  return {
    session_id: 's1',
    title: 'Sinh hoạt thường kỳ tháng 12',
    cell_name: 'Chi bộ bản Nà Lúa',
    started_at: at('19:30:00'),
    duration_ms: minute(102),
    thumbnail: null,
    late_speech_until: null,
    tracks: [
      ...speakers.flatMap(([person, name]) =>
        (['video', 'audio'] as const).map((kind) => ({
          id: `${person}-${kind}`,
          person,
          name,
          kind,
          source: kind === 'video' ? 'camera' : 'microphone',
          segments: [{ url: `/thu/${person}-${kind}.webm`, start_ms: 0, duration_ms: minute(102) }],
        })),
      ),
      {
        id: 'room-video',
        person: null,
        name: 'Phòng họp, máy chung',
        kind: 'video',
        source: 'camera',
        segments: [{ url: '/thu/room-video.webm', start_ms: 0, duration_ms: minute(102) }],
      },
    ],
    minutes,
    showings: [],
    counts: [],
    gains: [],
    short_names: Object.fromEntries(VOTERS.map((name, place) => [personAt(place), name])),
    marks: [
      ...scale.map(([from, to, label]) => ({
        at_ms: minute(from),
        end_ms: minute(to),
        kind: 'item',
        label,
        detail: '',
        person: null,
      })),
      vote(minute(16), '13/20, cần 11', 'passed'),
      vote(minute(34), 'Chưa đủ, thiếu 2', 'refused'),
      vote(minute(62), '14/20, cần 11', 'passed'),
      vote(minute(78), '15/20, cần 14', 'passed'),
      ...speakers.flatMap(([person, name, spans]) => [
        ...spans.map(([from, to]) => ({
          at_ms: minute(from),
          end_ms: minute(to),
          kind: 'floor',
          label: name,
          detail: '',
          person,
        })),
      ]),
      {
        at_ms: minute(31),
        end_ms: minute(39),
        kind: 'incident',
        label: '2 đồng chí mất kết nối 8 phút',
        detail: '',
        person: null,
      },
      {
        at_ms: minute(71),
        end_ms: minute(71.1),
        kind: 'incident',
        label: 'Thiếu hình 6 giây',
        detail: 'Tiếng đủ. Máy ghi khởi động lại.',
        person: null,
      },
    ].map((mark) => ({ outcome: '', ...mark })),
    gaps: [{ from_ms: minute(71), to_ms: minute(71.1), reason: 'Máy ghi khởi động lại' }],
  };
}
