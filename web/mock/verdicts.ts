/** Fictional verdicts, for looking at the screens without a server. Development and tests only. */
import type { Answer, Answers, Ground, Verdict, VoteWitnesses } from '../src/lib/api/types.ts';
import { at } from './clock.ts';

const ground = (tone: Ground['tone'], sentence: string): Ground => ({
  tone,
  code: tone,
  sentence,
  seq: 0,
  question: 'intact',
  key: '',
  english: '',
  at: null,
  affects: '',
  part: '',
  point: false,
});

const answer = (
  tone: Answer['tone'],
  headline: string,
  sentence: string,
  ...grounds: Ground[]
): Answer => ({ tone, headline, sentence, grounds, facts: [], pending: tone === 'open' });

const withFacts = (plain: Answer, facts: Record<string, string>): Answer => ({
  ...plain,
  facts: Object.entries(facts).map(([label, value]) => ({ label, value })),
});

function vote(
  title: string,
  time: string,
  signed: number,
  by_hand: number,
  confirmed: number,
): VoteWitnesses {
  const missing = Math.max(0, 16 - confirmed);
  return {
    motion: title,
    seq: signed,
    title,
    at: at(time),
    outcome: 'passed',
    secret: false,
    by_name: false,
    base: 30,
    needed: 16,
    in_favour: signed + by_hand,
    signed,
    by_hand,
    by_telephone: 0,
    telephone_ballots: 0,
    unable: 0,
    confirmable: true,
    replaced: 0,
    unseen: 0,
    confirmed,
    missing,
    stands_without_doubtful: true,
    stands_on_confirmed: !missing,
    tone: missing ? 'open' : 'good',
    label: missing ? `Còn thiếu ${missing}` : 'Vẫn thông qua',
    box: null,
    paper: null,
  };
}

const election = (): VoteWitnesses => ({
  ...vote('Bầu chi ủy', '20:52:00', 0, 0, 22),
  secret: true,
  by_name: true,
  label: 'Đủ xác nhận',
  box: {
    voted: 27,
    invalid: 1,
    opened_by: 'Lường Thị Sen, Quàng Văn Thịnh',
    sentence: '2 đồng chí trúng cử (số cần bầu: 2), cần 16/30 phiếu',
    rows: [
      { name: 'Lò Văn Inh', figures: '24 phiếu: trúng cử' },
      { name: 'Hà Thị Mến', figures: '19 phiếu: trúng cử' },
      { name: 'Cầm Văn Pâng', figures: '8 phiếu: không trúng cử' },
    ],
    checks: [
      ground(
        'good',
        'Cả 27 phiếu đều đúng mẫu (máy chủ này đã kiểm khi nhận); cộng lại thì khớp với số phiếu đã ghi. Việc kiểm tra không mở phiếu của ai.',
      ),
    ],
  },
});

const CHECKED = [
  ground('good', 'Nhật ký buổi họp liền mạch: 318 dòng, không đứt dòng nào.'),
  ground('good', 'Niêm phong khớp trên 16/16 máy đảng viên.'),
  ground('good', 'Đếm lại phiếu của 3 lần biểu quyết: khớp.'),
  ground('info', 'Thiếu hình 6 giây lúc 20:41 do máy ghi khởi động lại. Tiếng đủ.'),
];
const LEVELS = { good: 'ok', info: 'note', doubt: 'note', open: 'unchecked', bad: 'broken' };

const usual = (): Answers => ({
  votes_known: true,
  lawful: withFacts(
    answer(
      'good',
      'Đúng',
      'Được phép họp trực tuyến; 27/30 dự họp.',
      ground('good', 'Văn bản cho phép số 12-CV/ĐU có trong sổ của cấp ủy.'),
      ground('good', '3 kết quả tính theo đúng mức cần đạt.'),
    ),
    {
      'Cho phép, triệu tập': '12-CV/ĐU',
      'Chính thức có mặt': 'Thấp nhất 26/30, cần 16',
      'Thời gian làm việc': '100 phút, cần 90',
      'Ghi âm, theo nhật ký': '99 phút 20 giây',
    },
  ),
  intact: withFacts(
    answer('good', 'Nguyên vẹn', 'Không có gì bị sửa sau khi đã ghi.', ...CHECKED),
    { 'Nhật ký, phiếu biểu quyết': 'Khớp', 'Bản ghi': 'Khớp', 'Văn bản đã nhận': 'Khớp' },
  ),
  witnesses: answer(
    'open',
    '22/27 người dự họp',
    'Chưa ai báo sai, nhưng 1 kết quả còn phải chờ thêm 2 đồng chí xác nhận.',
    ground('good', '22 đồng chí đã xác nhận trên máy đăng ký với cấp trên.'),
  ),
  points: [
    { ...ground('info', 'Mời đồng chí Quý rời phòng họp'), question: 'lawful', at: at('20:01:00') },
  ],
  votes: [
    vote('Ưu tiên kinh phí nước sạch', '20:24:00', 9, 8, 14),
    vote('Nghị quyết tháng 12', '20:39:00', 12, 12, 20),
    election(),
    vote('Biên bản buổi họp', '21:02:00', 13, 14, 22),
  ],
});

export function verdict(other: Partial<Answers> = {}): Verdict {
  const answers = { ...usual(), ...other };
  const { tone, grounds } = answers.intact;
  return {
    intact: tone === 'good',
    progress: null,
    expires_at: null,
    unsigned: false,
    erased: false,
    unchecked: grounds.filter((one) => one.tone === 'open').length,
    notes: 1,
    checked_at: at('21:42:00'),
    checks: grounds.map(({ tone, sentence }) => ({
      ok: tone === 'good',
      level: LEVELS[tone],
      sentence,
    })),
    answers,
  };
}

/** Of a report whose recording and one of whose ballots were changed. */
export function brokenVerdict(): Verdict {
  const sound = 'Tiếng của đồng chí Quàng Văn Thịnh từ 20:12 đến 20:15 không khớp mã niêm phong.';
  const ballot = 'Phiếu của đồng chí Lường Thị Sen trong biên bản khác phiếu trong nhật ký.';
  const grounds = [ground('bad', sound), ground('bad', ballot), ...CHECKED];
  const [first, ...others] = usual().votes;
  return verdict({
    lawful: answer('open', 'Chưa kết luận được', 'Hồ sơ có chỗ sai lệch nên chưa dựa vào đó được.'),
    intact: answer('bad', 'Có chỗ sai lệch', `${sound} Còn 1 điểm khác.`, ...grounds),
    witnesses: answer('doubt', 'Cần hỏi lại', 'Một kết quả phụ thuộc vào phiếu đổi bằng khóa mới.'),
    points: grounds.slice(0, 2),
    votes: [{ ...first!, replaced: 2, stands_without_doubtful: false, tone: 'doubt' }, ...others],
  });
}

export const disputedVerdict = (): Verdict =>
  verdict({ witnesses: answer('doubt', 'Báo sai, chờ xét', '1 đồng chí báo sai với cấp trên.') });

/** Of a report whose recording has not come whole yet. */
export function openVerdict(): Verdict {
  const sentence = 'Chưa kiểm được hình và tiếng: còn 14 tệp chưa về máy này.';
  return verdict({
    intact: answer('open', 'Chưa kiểm được hết', sentence, ground('open', sentence), ...CHECKED),
  });
}
