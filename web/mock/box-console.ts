/** Fictional stages of an election on devices, at the chair's console. Development and tests only. */
import type { Act, Motion, SessionView } from '../src/lib/api/types.ts';
import { onlineVoteView } from './sequence.ts';

type Box = NonNullable<Motion['box']>;
type Step = Partial<SessionView['next']>;

const BOARD = ['p07', 'p08', 'p12'];
const BODY = { motion: 'bq1' };
const act = (code: string, command: string, params: Act['params'] = {}): Act => ({
  code,
  command,
  body: BODY,
  params,
});
const VOID = act('void_vote', 'void-vote');
const refusal = (code: string, reason: string, remedy: string) => ({
  code,
  reason,
  arithmetic: '',
  remedy,
});

function election(state: Motion['state'], box: Partial<Box>, step: Step): SessionView {
  const view = onlineVoteView();
  const present = view.people.filter((one) => one.votes && one.attendance === 'present');
  const ids = present.map((one) => one.id);
  // After the close the chair's device would look for a ballot of its own in the log.
  const voters = box.voters ?? (state === 'proposed' ? [] : ids.filter((id) => id !== view.me));
  const counted = box.stage === 'counted';
  const motion: Motion = {
    ...view.motion!,
    text: 'Bầu 3 chi ủy viên',
    decision: 'elect_committee',
    state,
    approve: null,
    disapprove: null,
    abstain: null,
    ballots: [],
    disconnected: [],
    cast: voters.length,
    void_reason: 'Máy của hai đồng chí ban kiểm phiếu hết pin.',
    arithmetic: '2 đồng chí trúng cử (số cần bầu: 3), cần 11/20 phiếu; 2 đồng chí bằng phiếu',
    paper: {
      method: 'devices',
      form: 'election',
      names: ['p01', 'p02', 'p04', 'p05'],
      seats: 3,
      columns: ['Được bầu'],
      voters: ids,
      without: [],
      board: BOARD,
      elected_board: BOARD,
      entered: counted,
      photographed: false,
      confirmed_by: [],
      confirmations: 2,
      sheet: counted
        ? { issued: 16, returned: 15, valid: 15, invalid: 0, marks: [[14], [12], [11], [11]] }
        : null,
      photo: '',
      rows: (counted ? ['elected', 'elected', 'tied', 'tied'] : []).map((verdict) => ({
        verdict,
        words: verdict === 'tied' ? 'Bằng phiếu, chưa trúng cử' : 'Trúng cử',
      })),
      effect: '',
      replaced: false,
    },
    box: {
      id: 'hom',
      stage: 'open',
      board: BOARD,
      threshold: 2,
      opened_by: [],
      voted: voters.length,
      voters,
      minimum: 11,
      marking: [],
      without_device: [],
      opens_when_ready: false,
      board_away: [],
      without_part: [],
      exposure_warning: '',
      my_ballot: voters.includes('p01') ? 'c'.repeat(64) : null,
      my_slip_shown: false,
      ...box,
    },
  };
  return {
    ...view,
    mode: 'online',
    motion,
    motions: [motion],
    next: { act: null, first: null, blocked: null, others: [], ...step },
    may: ['request-box', 'propose-matter', 'void-vote', ...(state === 'open' ? ['show-slip'] : [])],
  };
}

const opening = act('open_box', 'open-vote');
const announcing = act('announce_box', 'announce');
const exposure = 'Nếu lần này có ít người bỏ phiếu hơn, so hai kết quả có thể làm lộ lựa chọn.';

export const boxScenes: Record<string, () => SessionView> = {
  'hom-chuan-bi': () =>
    election(
      'proposed',
      { stage: 'keying' },
      {
        act: opening,
        blocked: refusal('box_keying', 'Hòm phiếu đang được chuẩn bị.', 'Mời đồng chí chờ.'),
        others: [act('rekey_box', 'request-box')],
      },
    ),
  'hom-san-sang': () =>
    election('proposed', { stage: 'ready', without_device: ['p14'] }, { act: opening }),
  'hom-dang-mo': () =>
    election(
      'open',
      { voters: 'p01 p02 p03 p04 p05 p06 p07 p08 p10 p12 p13 p15'.split(' '), marking: ['p11'] },
      {
        act: act('close_box', 'close-vote', { not_voted: 4, disconnected: 0 }),
        others: [act('extend_vote', 'extend-vote'), VOID],
      },
    ),
  'hom-cho-mo': () =>
    election(
      'closed',
      { stage: 'closed', opened_by: ['p08'] },
      {
        act: announcing,
        blocked: refusal('box_not_opened', 'Chờ ban kiểm phiếu mở hòm phiếu.', ''),
        others: [VOID],
      },
    ),
  'hom-mat-khoa': () =>
    election(
      'closed',
      { stage: 'closed', without_part: ['p07'], board_away: ['p12'] },
      {
        act: announcing,
        blocked: refusal(
          'box_parts_lost_closed',
          'Ban kiểm phiếu không còn đủ máy mở được hòm phiếu.',
          'Chưa phiếu nào bị mở. Mời đồng chí hủy rồi bỏ phiếu lại.',
        ),
        others: [VOID],
      },
    ),
  'hom-da-kiem': () =>
    election(
      'closed',
      { stage: 'counted', opened_by: ['p08', 'p12'] },
      { act: announcing, others: [VOID] },
    ),
  'hom-da-huy': () =>
    election(
      'void',
      { stage: 'closed', exposure_warning: exposure },
      { act: act('repeat_box', 'repeat-vote', { exposure }) },
    ),
};

/** One phone of the board has not answered. */
export const boxStatus = { round: 'cert', waiting: ['p12'], problem: null };
