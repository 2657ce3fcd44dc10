/** Measures a microphone's level. */

/** Reports the root mean square ten times a second, until the result is called. */
export function watchLevel(track: MediaStreamTrack, report: (level: number) => void): () => void {
  const context = new AudioContext();
  const analyser = context.createAnalyser();
  analyser.fftSize = 4096;
  context.createMediaStreamSource(new MediaStream([track])).connect(analyser);
  const samples = new Float32Array(analyser.fftSize);
  const timer = setInterval(() => {
    if (context.state === 'suspended') void context.resume();
    analyser.getFloatTimeDomainData(samples);
    report(Math.sqrt(samples.reduce((sum, x) => sum + x * x, 0) / samples.length));
  }, 100);
  return () => {
    clearInterval(timer);
    void context.close();
  };
}

/** On a logarithmic scale, as ears hear: -54 dB is nothing, -9 dB is all nine bars. */
export function barsOf(level: number): number {
  if (level <= 0) return 0;
  return Math.max(0, Math.min(9, Math.round((20 * Math.log10(level) + 54) / 5)));
}
