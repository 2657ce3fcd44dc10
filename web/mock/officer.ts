/** Fictional cells and dossier of an upper committee, for looking at the screens without a server. Development and tests only. */
import type {
  CellBoard,
  CellTile,
  Dossier,
  RuleListed,
  RulesInForce,
} from '../src/lib/api/types.ts';
import { at } from './clock.ts';
import { brokenVerdict, verdict } from './verdicts.ts';

const CELL_NAMES =
  'Suối Trong,Gốc Đa,Trạm Y tế xã,Đồi Chè,Cầu Mây,Tiểu học xã,Đá Bạc,Nà Lúa,Hoa Ban,Công an xã,Lúa Mới,Nậm Sao,Đầu Suối,Quân sự xã,Ruộng Cao,Vườn Mận,Ngõ Trúc,Mầm non xã,Sương Mai,Cây Gạo,Hang Đá,Mái Đá,Bến Đò,Ao Sen,Núi Xanh,Thác Nhỏ,Đồng Mới,Khe Mây,Lưng Đồi,Chợ Cũ,Bờ Suối,Nậm Hoa,Nà Mận,Nà Gừng,Nà Bưởi,Pom Sao,Pom Mây,Huổi Trúc,Huổi Sim,Huổi Đào,Co Sim,Co Ngọc,Tà Mây,Tà Lanh,Xuân Lúa,Xuân Sao,Bình Mây,Hợp Sao,Nậm Lanh,Nậm Trúc,Pá Mận,Pá Lúa,Sim Tím,Rẫy Mới,THCS xã,HTX Chè,Cơ quan Đảng,Cơ quan xã,Chợ xã,Sao Mai'.split(
    ',',
  );

export function board(): CellBoard {
  const shown = tiles();
  const fresh = shown.filter((tile) => tile.to_review);
  const open = shown.filter((tile) => tile.state === 'late' || tile.state === 'returned');
  return {
    committee: 'Đảng ủy xã Mường Tha',
    unsigned: [],
    disputes: [
      {
        session_id: 'bao-sai',
        peer_id: 'peer1',
        cell_id: 'c20',
        cell_name: 'Hang Đá',
        starts_at: at('19:30:00'),
        meets_at: at('19:30:00'),
        count: 1,
      },
    ],
    month: '12/2026',
    updated_at: at('20:31:00'),
    tiles: shown,
    waiting: [...fresh, ...open],
  };
}

function tiles(): CellTile[] {
  return CELL_NAMES.map((name, index) => {
    const state =
      index < 4
        ? 'late'
        : index < 7
          ? 'returned'
          : index < 10
            ? 'in_session'
            : index < 19
              ? 'due'
              : 'reported';
    const running = state === 'in_session';
    const { answers, checked_at } = name === 'Cây Gạo' ? brokenVerdict() : verdict();
    const { lawful, intact, witnesses } = answers!;
    return {
      cell_id: `c${index}`,
      peer_id: 'peer1',
      name,
      state,
      session_id: state === 'due' ? null : `s${index}`,
      title: 'Sinh hoạt thường kỳ tháng 12',
      starts_at: at('19:30:00'),
      meets_at: at('19:30:00'),
      present: running ? [16, 9, 12][index - 7]! : null,
      base: running ? [20, 11, 12][index - 7]! : null,
      needed: running ? 6 : null,
      item: running
        ? ['Mục 5: biểu quyết Nghị quyết', 'Mục 3: thảo luận đường liên bản', 'Mục 1: điểm danh'][
            index - 7
          ]!
        : '',
      stage: running ? 'items' : null,
      recorder: running ? 'recording' : '',
      arithmetic: index === 7 ? 'Tán thành 12, cần 11' : '',
      month: null,
      hours_late: state === 'late' ? [9, 6, 4, 2][index]! : 0,
      number: state === 'reported' || state === 'returned' ? 'Số 05-BC/CB' : '',
      results: [],
      secret_vote: index === 7 ? 'running' : '',
      to_review: name === 'Sao Mai' || name === 'Cây Gạo',
      corrected: name === 'Cây Gạo',
      received_at: state === 'reported' || state === 'returned' ? at('19:58:00') : null,
      contact: state === 'late' ? 'Lò Thị Hoa' : '',
      phone: state === 'late' ? '0912000111' : '',
      signatures: '',
      overdue: false,
      broken_off: name === 'Mái Đá',
      verdict: state === 'reported' ? { answers: [lawful, intact, witnesses], checked_at } : null,
      installation: '',
      has_reported: state === 'reported',
      groups_awaited: null,
      followed: name !== 'Chợ Cũ' && name !== 'Cầu Mây',
      followers: name === 'Chợ Cũ' || name === 'Cầu Mây' ? ['Hà Thị Mến'] : [],
      dossiers: [],
    };
  });
}

export function dossier(): Dossier {
  return {
    read_only: false,
    in_round: false,
    round_withheld: null,
    sittings: null,
    session_id: 's1',
    peer_id: 'peer1',
    cell_name: 'Chi bộ bản Nà Lúa',
    title: 'Sinh hoạt thường kỳ tháng 12',
    started_at: at('19:30:00'),
    closed_at: at('21:12:00'),
    received_at: at('21:41:00'),
    receipt_number: 'BN 0415',
    sha256: '9f3ac07e51b2'.padEnd(64, '4'),
    documents: ['minutes.html', 'minutes.json', 'minutes.pdf', 'report.html', 'log.jsonl'].map(
      (name, index) => ({
        kind: name.split('.')[0]!,
        name,
        url: `/api/officer/sessions/s1/documents/${name}`,
        pages: name.endsWith('.pdf') ? 3 : 0,
        sha256: 'abcdef'[index]!.repeat(64),
        signed_by: [],
        number: name.startsWith('minutes') ? 'Số 12-BB/CB' : '',
      }),
    ),
    report: {},
    recording_url: '/api/officer/sessions/s1/recording',
    state: 'received',
    review_note: '',
    version: 1,
    corrections: [],
    former: [],
    reviewed_by: '',
    reviewed_at: null,
    access: {
      intact: true,
      lines: [
        { at: at('20:02:00'), name: 'Điêu Chính Quyết', act: 'looked', about: '', purpose: null },
        {
          at: at('20:03:00'),
          name: 'Điêu Chính Quyết',
          act: 'read',
          about: 'minutes.pdf',
          purpose: null,
        },
        {
          at: at('20:05:00'),
          name: 'Điêu Chính Quyết',
          act: 'opened',
          about: '',
          purpose: 'Xét báo cáo của chi bộ',
        },
        { at: at('20:40:00'), name: 'Hà Thị Mến', act: 'opened', about: '', purpose: '' },
      ],
    },
  };
}

export function rules(): RulesInForce {
  const rule = (more: Partial<RuleListed>): RuleListed => ({
    key: '',
    value: '',
    words: '',
    source: 'thiết kế của hệ thống',
    confidence: 'default',
    effective_from: '2022-12-27',
    note: '',
    open_to: null,
    replacement: null,
    retention_warning: null,
    unit: '',
    choices: [],
    rulings: [],
    body_name: '',
    binding: false,
    limit: null,
    technical: false,
    unconfirmed: Boolean(more.open_to) && !more.technical,
    ...more,
  });
  const own = { body_name: '', binding: false, inherited: false, yields: false, coming: false };
  return {
    version: '2026-07',
    can_bind: false,
    questions: [
      {
        key: 'online.secret_ballot_allowed',
        topic: 'Biểu quyết',
        cost: '',
        text: 'Có được bỏ phiếu kín trên máy?',
        choices: [
          { value: 'true', words: 'có' },
          { value: 'false', words: 'không' },
        ],
      },
      {
        key: 'quorum.attendance_floor',
        topic: 'Biểu quyết',
        cost: '',
        text: 'Có đặt thêm tỷ lệ dự họp tối thiểu?',
        choices: [
          { value: '', words: 'không đặt' },
          { value: '2/3', words: '2/3' },
        ],
      },
    ],
    rules: [
      rule({
        key: 'decision.ordinary.threshold',
        value: 'more_than_half',
        words: 'quá nửa',
        source: 'Điều lệ Đảng điều 9.5',
        confidence: 'seen',
        effective_from: '2021-07-30',
        note: 'Quyết định thông thường: hơn một nửa tổng số đảng viên chính thức tán thành.',
      }),
      rule({
        key: 'attendance.barred',
        value: 'suspended,prosecuted',
        words: 'bị đình chỉ sinh hoạt; bị khởi tố, truy tố hoặc tạm giam',
        source: '24-QĐ/TW khoản 9.3.2 trừ khỏi tổng số; chưa thấy văn bản nói việc triệu tập',
        confidence: 'inference',
        effective_from: '2021-07-30',
        note: 'Đồng chí bị đình chỉ sinh hoạt, bị khởi tố, truy tố hoặc tạm giam: không gửi thông báo triệu tập, không điểm danh.',
        open_to: 'confirmation',
      }),
      rule({
        key: 'quorum.attendance_floor',
        words: 'không đặt',
        source: 'không thấy quy định cho sinh hoạt thường kỳ',
        note: 'Tỷ lệ dự họp tối thiểu do cấp ủy đặt thêm, ví dụ 2/3; để trống là không đặt.',
        open_to: 'share',
      }),
      rule({
        key: 'online.secret_ballot_allowed',
        value: 'false',
        words: 'không',
        note: 'Có được bỏ phiếu kín qua mạng không? Chưa thấy quy định nào cho phép.',
        open_to: 'one',
      }),
      rule({
        key: 'online.paper_only',
        value: 'classify_member',
        words: 'xếp loại đảng viên',
        note: 'Việc vẫn phải dùng phiếu giấy, kể cả khi đã cho phép bỏ phiếu kín trên máy.',
        open_to: 'several',
        choices: [{ value: 'classify_member', words: 'xếp loại đảng viên' }],
      }),
      rule({
        key: 'floor.seconds',
        technical: true,
        value: '600',
        words: '600 giây',
        source: '12-QĐ/ĐU ngày 05/12/2026, Đảng ủy xã Mường Tha',
        confidence: 'decided',
        effective_from: '2026-12-05',
        note: 'Thời gian mỗi lượt phát biểu; màn hình chỉ nhắc giờ, không ngắt lời ai.',
        open_to: 'number',
        unit: 'giây',
        rulings: [
          {
            id: 'q1',
            words: '600 giây',
            source: '12-QĐ/ĐU ngày 05/12/2026, Đảng ủy xã Mường Tha',
            effective_from: '2026-12-05',
            ...own,
          },
          {
            id: 'q2',
            words: '420 giây',
            source: '03-QĐ/ĐU ngày 04/01/2027, Đảng ủy xã Mường Tha',
            effective_from: '2027-02-01',
            ...own,
            coming: true,
          },
        ],
      }),
      rule({
        key: 'online.barred_contents',
        value: 'congress,discipline,election,personnel',
        words: 'đại hội; kỷ luật; bầu cử; nhân sự',
        source: 'mặc định thận trọng; chưa thấy danh mục',
        note: 'Nội dung không đưa ra họp trực tuyến.',
        open_to: 'several',
        choices: [
          { value: 'congress', words: 'đại hội' },
          { value: 'discipline', words: 'kỷ luật' },
          { value: 'election', words: 'bầu cử' },
          { value: 'personnel', words: 'nhân sự' },
        ],
      }),
    ],
  };
}
