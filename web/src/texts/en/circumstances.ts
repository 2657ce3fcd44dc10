export const circumstances = {
  'circumstance.none': 'Can meet in one place',
  'circumstance.abroad': 'Abroad',
  'circumstance.offices_in_several_provinces': 'Unit with offices in several provinces or cities',
  'circumstance.work_far_from_home': 'Works far from home',
  'circumstance.student_summer_break': 'Student on summer break',
  'circumstance.armed_forces_duty': 'Armed forces on duty',
  'circumstance.health_duty': 'Health worker on duty',
  'circumstance.forest_ranger_duty': 'Forest ranger on duty',
  'circumstance.ship_sea_or_island': 'On an international ship, offshore structure or island',
  'circumstance.epidemic': 'Epidemic',
  'circumstance.disaster': 'Natural or other disaster',
  'circumstance.emergency': 'Emergency',
};
