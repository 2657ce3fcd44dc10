/** Speech that was lost in a drop: what its speaker and the chair are told. */
import { texts } from '$lib/i18n';

export const t = texts({
  keeping: 'Máy lưu tạm lời nói để gửi bù',
  keepingNow: 'Máy đang lưu tạm lời đồng chí nói',
  keepingWhy: 'Có mạng lại, đồng chí chọn gửi vào bản ghi hoặc xóa.',
  stopKeeping: 'Tắt tiếng, ngừng lưu',
  cutOff: 'Hội nghị không nghe thấy đồng chí.',
  cutOffKept: 'Máy vẫn giữ lời đồng chí nói để gửi sau.',
  cutOffNotKept: 'Xin chờ nối lại rồi nói tiếp.',
  notKept: 'Hội nghị không nghe được đồng chí lúc vừa rồi.',
  notKeptWhy: 'Lần này máy không giữ được. Xin nói lại.',
  ended: 'Lượt nói đã kết thúc lúc {time}, khi hội nghị không nghe được đồng chí.',
  endedWhy: 'Lời nói sau lúc đó không được ghi. Đồng chí có thể xin phát biểu lại.',
  unheard: 'Hội nghị chưa nghe được {length} đồng chí nói, từ {time}.',
  unrecorded: 'Bản ghi âm thiếu {length} đồng chí nói, từ {time}.',
  together: 'Gồm {count} đoạn, gửi hoặc xóa cùng lúc.',
  until: 'Gửi được đến {time}.',
  lastSending: 'Đoạn trước chưa gửi xong, xin để trang mở.',
  lastSent: 'Đã gửi đoạn trước.',
  more: 'Sau đó còn thiếu {length}.',
  send: 'Gửi vào bản ghi',
  listen: 'Nghe lại',
  stop: 'Dừng nghe',
  listening: 'Tiếng tạm tắt trong lúc nghe.',
  cannotPlay: 'Máy này không phát lại được. Đồng chí vẫn gửi được.',
  discard: 'Xóa',
  sure: 'Xóa đoạn này?',
  sureWhy: 'Xóa rồi thì không gửi được nữa.',
  discardForGood: 'Xóa hẳn',
  keep: 'Giữ lại',
  sending: 'Đang gửi. Còn {length} lời nói chưa gửi.',
  waitsForMute: 'Mạng yếu: khi đồng chí nói xong và tắt tiếng, máy sẽ gửi {length} lời nói.',
  sendingWhy: 'Xin để trang mở.',
  sent: 'Đã gửi vào bản ghi.',
  sentWhy: 'Đoạn này không phát trong buổi họp.',
  afterVote: 'Lời đồng chí bị mất một đoạn. Hội nghị biểu quyết xong sẽ gửi được.',
  lapsed: 'Đã hết hạn gửi lời nói bị mất.',
  lapsedWhy: 'Phần chưa gửi đã được xóa khỏi máy này.',
  read: 'Đã rõ',
  seconds: '{seconds} giây',
  minutes: '{minutes} phút',
  chairNow: 'Đang mất tiếng của đồng chí {name}.',
  chairNowWhy: 'Nếu kết thúc lượt hoặc tắt tiếng, lời nói sau đó không gửi bù được.',
  chairNowMuted: 'Lượt này đã bị tắt tiếng nên không gửi bù được.',
  chairPast: 'Hội nghị chưa nghe được đồng chí {name} trong {length}, từ {time}.',
  chairPastMany: 'Hội nghị chưa nghe được đồng chí {name} {count} lần, tổng {length}, từ {time}.',
  chairNotKept: 'Lần mất tiếng vừa rồi không gửi bù được.',
  chairSent: 'Đã gửi {length} vào bản ghi.',
  chairOffline: 'Lúc này đồng chí ấy đang mất kết nối.',
  chairHolds: 'Có thể đề nghị nói lại.',
  chairUnsent: 'Bản ghi còn thiếu {length} tiếng của đồng chí {names}.',
  chairUnsentWhy: 'Nếu máy của người nói còn giữ, xin nhắc gửi trước {time}.',
  again: 'Mời nói lại',
} as const);

/** "2 phút 5 giây" */
export function lengthOf(ms: number): string {
  const all = Math.max(1, Math.floor(ms / 1000));
  const [minutes, seconds] = [Math.floor(all / 60), all % 60];
  const parts = [minutes && t('minutes', { minutes }), seconds && t('seconds', { seconds })];
  return parts.filter(Boolean).join(' ');
}
