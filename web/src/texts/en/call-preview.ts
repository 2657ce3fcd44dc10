export const t = {
  title: 'Preview video and audio',
  both: 'Turn on video and audio',
  camera: 'Turn on video',
  neither: 'Leave off',
  missing: 'Please plug in the device and try again.',
};
