/**
 * The video element of the floating window. WebKit opens that window only during a press, and only
 * for a video that has loaded, so the element is given a blank picture beforehand.
 */
const REDRAW_MS = 100;

let video: HTMLVideoElement | undefined;

/** It is in the document only while it floats. */
export function floatingVideo(): HTMLVideoElement {
  const settings = { autoplay: true, muted: true, playsInline: true, className: 'sr' };
  return (video ??= Object.assign(document.createElement('video'), settings));
}

/** Loads the blank picture. The returned function stops waiting for it. */
export function prepareFloatingVideo(): () => void {
  const element = floatingVideo();
  const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 360 });
  const pen = canvas.getContext('2d');
  element.srcObject = canvas.captureStream();
  let timer = 0;
  // A canvas gives a frame only when it is drawn on.
  function draw() {
    pen?.fillRect(0, 0, canvas.width, canvas.height);
    if (!element.readyState) timer = window.setTimeout(draw, REDRAW_MS);
  }
  draw();
  return () => clearTimeout(timer);
}
