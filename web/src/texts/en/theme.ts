export const theme = {
  label: 'Theme on this device',
  system: 'Device setting',
  light: 'Light',
  dark: 'Dark',
};
