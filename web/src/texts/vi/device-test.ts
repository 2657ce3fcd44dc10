/** The outcomes of the device test, and what to do about each. */
import { texts } from '$lib/i18n';

export const t = texts({
  running: 'Đang gửi thử hình và tiếng',
  'running.next': 'Chỉ vài giây, không ai xem, không ghi lại.',
  untried: 'Chưa xong bước thử máy',
  'untried.next': 'Đồng chí vẫn vào họp được.',
  passed: 'Gửi và nhận được hình, tiếng',
  'passed.next': 'Khoảng {mb} MB mỗi giờ.',
  fair: 'Mạng hơi chậm, hình có thể tạm dừng.',
  poor: 'Mạng yếu, nên chọn Chỉ nghe.',
  slow: 'Được tiếng, mạng yếu nên chưa thử hình',
  'slow.next': 'Nên chọn Chỉ nghe.',
  no_webrtc: 'Trình duyệt không truyền được hình, tiếng',
  'no_webrtc.next': 'Mời mở trang bằng Chrome hoặc Safari mới.',
  no_engine: 'Chưa nối được máy chủ hình, tiếng',
  'no_engine.next': 'Mời đổi Wi-Fi sang 4G hoặc ngược lại. Vẫn không được thì báo bí thư.',
  no_mic: 'Chưa mở được micrô',
  'no_mic.next': 'Vì vậy chưa gửi thử được hình và tiếng.',
  no_sound: 'Chưa truyền được tiếng',
  'no_sound.next': 'Mời tắt cuộc gọi khác hoặc đổi mạng.',
  no_camera: 'Được tiếng, chưa mở được máy ảnh',
  'no_camera.next': 'Đồng chí vẫn vào họp được.',
  no_picture: 'Được tiếng, chưa truyền được hình',
  'no_picture.next': 'Mời đổi mạng, hoặc chọn Chỉ nghe.',
} as const);
