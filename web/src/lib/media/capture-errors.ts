/** Classifies failures to capture a camera, a microphone or a screen. */
export type CaptureError = '' | 'denied' | 'busy' | 'missing' | 'insecure' | 'screen';

export function captureErrorOf(error: unknown): 'denied' | 'missing' | 'busy' {
  const name = error instanceof Error ? error.name : '';
  if (name === 'NotAllowedError' || name === 'SecurityError') return 'denied';
  if (name === 'NotFoundError' || name === 'OverconstrainedError') return 'missing';
  return 'busy';
}

/** Whoever closes the browser's list of windows has changed their mind: that is no trouble. */
export function screenCaptureErrorOf(error: unknown): CaptureError {
  const { name, message } = error instanceof Error ? error : { name: '', message: '' };
  // Chromium's word for a system that does not let browsers see the screen.
  return name === 'NotAllowedError' && !/system/i.test(message) ? '' : 'screen';
}
