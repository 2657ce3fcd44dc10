/** The player's roll call, votes and sound. */
import { texts } from '$lib/i18n';

export const t = texts({
  'kind.roll': 'Điểm danh',
  'kind.named': 'Biểu quyết',
  'kind.unnamed': 'Biểu quyết',
  'kind.secret': 'Bỏ phiếu kín',
  'kind.paper': 'Bỏ phiếu giấy',
  'reached.roll': 'có mặt, cần {needed}',
  'reached.named': 'tán thành, cần {needed}',
  'reached.voted': 'đã bỏ phiếu',
  'rest.waiting': '{n} chưa ghi nhận',
  'rest.disapprove': '{n} không tán thành',
  'rest.abstain': '{n} không có ý kiến',
  'rest.absent': '{n} vắng ({names})',
  'face.present': 'có mặt',
  'face.approve': 'tán thành',
  'face.disapprove': 'không tán thành',
  'face.abstain': 'không có ý kiến',
  'face.counted': 'đã bỏ phiếu',
  screen: 'Màn hình của {name}',
  skipSilence: 'Bỏ im lặng',
  captions: 'Phụ đề',
  volume: 'Âm lượng',
});
