export const characters = {
  converted: 'Ký hiệu dán từ Word sẽ thành: {signs}',
  unreadable: 'Không đọc được ký hiệu sau “{words}”. Hãy gõ lại hoặc viết bằng chữ.',
  unreadableFirst: 'Không đọc được ký hiệu ở đầu. Hãy gõ lại hoặc viết bằng chữ.',
  unprintable: 'Bản ký sẽ in □ thay cho {signs}. Hãy viết bằng chữ quốc ngữ.',
} as const;
