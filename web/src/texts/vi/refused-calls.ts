/** Why the SIP gateway refused calls, and what the administrator can do. */
import { texts } from '$lib/i18n';

export const refusedCalls = {
  title: 'Cuộc gọi, lần đăng nhập bị từ chối trong {days} ngày',
  count: '{count} lần, gần nhất lúc {time}',
  'cause.certificate': 'Bên gọi không tin chứng thư của máy chủ',
  'remedy.certificate': 'Nạp chứng thư gốc vào thiết bị; xem lại tên máy chủ và ngày giờ.',
  'cause.tls': 'Không lập được kết nối TLS',
  'remedy.tls': 'Bật TLS 1.2 trở lên và nạp chứng thư gốc vào thiết bị.',
  'cause.sender': 'Tổng đài lạ, hoặc thiết bị không dùng TLS',
  'remedy.sender': 'Xem lại CHIBO_SIP_EXCHANGE, hoặc bật TLS trên thiết bị.',
  'cause.password': 'Sai tài khoản hoặc mật khẩu',
  'remedy.password': 'Nhập lại. Nếu mất mật khẩu, gỡ thiết bị rồi đăng ký lại.',
  'cause.no_srtp': 'Bên gọi không gửi khóa SRTP dùng được',
  'remedy.no_srtp': 'Bật SRTP (SDES) và tắt MKI ở bên gọi.',
  'cause.codec': 'Không có luồng tiếng dùng được',
  'remedy.codec': 'Bật G.711, G.722 hoặc Opus qua IPv4 ở bên gọi.',
  'cause.malformed': 'Bản tin SIP sai dạng',
  'remedy.malformed': 'Xem nhật ký của bên gọi.',
  'cause.extension': 'Bên gọi đòi tính năng không có',
  'remedy.extension': 'Bỏ yêu cầu 100rel hoặc precondition ở bên gọi.',
  'cause.full': 'Đã đủ số cuộc gọi',
  'remedy.full': 'Tăng CHIBO_SIP_TELEPHONES hoặc CHIBO_SIP_ROOM_SYSTEMS.',
  'cause.no_ports': 'Hết cổng RTP',
  'remedy.no_ports': 'Mở rộng CHIBO_SIP_RTP_PORTS.',
  'cause.no_prompts': 'Chưa có lời nhắc cho điện thoại',
  'remedy.no_prompts': 'Chờ vài phút, rồi chạy chibo check.',
  'cause.application_away': 'Cổng SIP không nối được ứng dụng',
  'remedy.application_away': 'Nếu lúc đó máy chủ không khởi động lại, xem nhật ký.',
} as const;

export const t = texts(refusedCalls);
