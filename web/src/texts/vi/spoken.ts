/** How people give a task aloud. None of this is shown. */
export const spoken = {
  comrade: 'đồng chí',
  volunteers: 'tôi xin nhận',
  numerals: 'một/mốt hai ba bốn/tư năm/lăm/nhăm sáu bảy/bẩy tám chín mười/mươi',
  /** This one and the next. */
  months: 'này sau',
  /** Its groups are day, month and year. */
  deadline: [
    ' (?:trước|hạn|chậm nhất|xong|hoàn thành)(?: là| vào| đến)? ',
    '(?:(?:cuối|trong) tháng |(?:ngày )?(?:m[ùồ]ng )?((?:(?:hai|ba|mười) )?(?:mươi )?[^ /]+)(?: tháng |/))',
    '(mười một|mười hai|(?!mười (?:một|hai) )[^ /]+)(?:(?: năm |/)([^ ]+))?(?= )(?! âm )',
  ].join(''),
} as const;
