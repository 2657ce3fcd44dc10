/** The meeting room's own device. */
export const hall = {
  title: 'Máy chung của phòng họp',
  lead: 'Máy này chỉ truyền hình và tiếng của phòng họp; không tính là người dự, không biểu quyết.',
  code: 'Mã ghép máy',
  codeHint: 'Tám chữ số, chủ trì hoặc thư ký đọc cho.',
  pair: 'Ghép máy này',
  codeMissing: 'Mời đồng chí gõ đủ tám chữ số.',
  waiting: 'Đã ghép máy này. Mã điểm danh hiện ở đây khi chủ trì bắt đầu điểm danh.',
  scan: 'Đồng chí trong phòng: quét mã này để ghi có mặt',
  orType: 'hoặc gõ mã',
  changes: 'Đổi mã sau {n} giây',
  devices: 'Hình và tiếng của phòng họp',
  lost: 'Mất kết nối. Máy này tự kết nối lại.',
  ended: 'Buổi họp đã kết thúc.',
  speaking: 'Đang nói:',
  nobody: 'Chưa có ai dự trực tuyến bật hình.',
  joining: 'Đang kết nối hình và tiếng…',
} as const;
