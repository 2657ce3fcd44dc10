/** A secret ballot on devices as it stands: for the consoles, the stage and the hall. */
import { texts } from '$lib/i18n';

export const box = {
  received: 'Đã nhận',
  turnout: '{n}/{of} phiếu',
  later: 'Kết quả chỉ có sau khi ban kiểm phiếu mở hòm phiếu.',
  keying: 'Đang chuẩn bị hòm phiếu',
  ready: 'Hòm phiếu đã sẵn sàng',
  'keying.opens': 'Chuẩn bị xong thì việc bỏ phiếu tự bắt đầu.',
  awaited: 'Đang chờ {names}.',
  'awaited.cell': 'máy chủ của chi bộ',
  'awaited.committee': 'máy chủ của cấp trên',
  'awaited.phone': 'máy của đồng chí {name}',
  'awaited.help': 'Mời đồng chí ấy mở sáng màn hình và vào lại buổi họp.',
  without: 'Không chờ đồng chí {name}',
  'board.again': 'Bầu lại ban kiểm phiếu',
  no_device: 'Chưa có máy để bỏ phiếu: {names}.',
  'no_device.help': 'Có thể mượn máy và đăng nhập bằng tài khoản của mình.',
  late: 'Có mặt, chưa bỏ phiếu ({n}):',
  marking: '{name} (đang ghi phiếu)',
  disconnected: 'Mất kết nối, chưa bỏ phiếu: {names}.',
  all: 'Mọi đồng chí có mặt đã bỏ phiếu.',
  'mine.none': 'Đồng chí chưa bỏ phiếu.',
  'step.not_voted': 'Chưa bỏ phiếu: {names}.',
  'step.not_voted.many': '{n} đồng chí có mặt chưa bỏ phiếu.',
  'close.despite': 'Vẫn kết thúc bỏ phiếu',
  cast: 'Bỏ phiếu kín',
  ask: 'Mời đồng chí hỏi hội nghị: “Có máy nào báo thiếu phiếu không?”',
  'ask.help': 'Nếu có, mời đồng chí hủy lần này và cho bỏ phiếu lại.',
  'void.counted':
    'Hòm phiếu đã mở nên số phiếu vẫn được ghi vào biên bản. Bỏ phiếu lại mà khác người dự thì có thể lộ lựa chọn.',
  opening: 'Mở hòm phiếu: cần {needed} trong {of} đồng chí ban kiểm phiếu',
  opened: '{name}: đã mở',
  unopened: '{name}: chưa mở',
  'unopened.lost': '{name}: máy không mở được',
  'unopened.away': '{name}: đang vắng',
  'hindered.lost': 'Máy đồng chí {name} đang dùng không mở được hòm phiếu.',
  'hindered.away': 'Đồng chí {name} (ban kiểm phiếu) đang vắng.',
  'hindered.enough': 'Ban kiểm phiếu vẫn đủ người mở hòm.',
  'hindered.rekey': 'Chưa đủ người mở hòm: mời đồng chí chờ, hoặc chuẩn bị lại hòm phiếu.',
  'hindered.repeat':
    'Chưa đủ người mở hòm: nếu họ không dùng lại được máy lúc trước, mời đồng chí hủy rồi cho bỏ phiếu lại.',
  opened_by: 'Mở hòm phiếu: {names}.',
  voters: 'Đã bỏ phiếu: {n} đồng chí',
} as const;

export const t = texts(box);
