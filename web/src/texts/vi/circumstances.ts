/** Why a member cannot meet in one place. */
export const circumstances = {
  'circumstance.none': 'Họp tập trung được',
  'circumstance.abroad': 'Ở nước ngoài',
  'circumstance.offices_in_several_provinces': 'Đơn vị có bộ phận ở nhiều tỉnh, thành phố',
  'circumstance.work_far_from_home': 'Làm việc xa nơi cư trú',
  'circumstance.student_summer_break': 'Sinh viên đang nghỉ hè',
  'circumstance.armed_forces_duty': 'Lực lượng vũ trang đang làm nhiệm vụ',
  'circumstance.health_duty': 'Ngành y tế đang làm nhiệm vụ',
  'circumstance.forest_ranger_duty': 'Kiểm lâm đang làm nhiệm vụ',
  'circumstance.ship_sea_or_island': 'Trên tàu quốc tế, công trình biển hoặc đảo',
  'circumstance.epidemic': 'Dịch bệnh',
  'circumstance.disaster': 'Thiên tai, thảm họa',
  'circumstance.emergency': 'Tình huống khẩn cấp',
} as const;
