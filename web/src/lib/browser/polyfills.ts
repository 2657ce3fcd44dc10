/** Polyfills for browsers before iOS 16, loaded by those alone. */
import 'core-js/actual/array/at';
import 'core-js/actual/array/find-last';
import 'core-js/actual/array/find-last-index';
import 'core-js/actual/array/to-reversed';
import 'core-js/actual/array/to-sorted';
import 'core-js/actual/array/to-spliced';
import 'core-js/actual/array/with';
import 'core-js/actual/object/has-own';
import 'core-js/actual/string/at';
import 'core-js/actual/structured-clone';
import './polyfills.css';

AbortSignal.timeout ??= (ms) => {
  const stop = new AbortController();
  setTimeout(() => stop.abort(), ms);
  return stop.signal;
};

/** RFC 9562, 5.4: random but for version and variant. */
crypto.randomUUID ??= () => {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') as ReturnType<
    Crypto['randomUUID']
  >;
};

// <dialog> is an unknown element there: it lies over the page by polyfills.css.
const dialogs = Object.getPrototypeOf(document.createElement('dialog')) as HTMLDialogElement;
if (!('showModal' in dialogs)) {
  Object.assign(dialogs, {
    showModal(this: HTMLElement) {
      this.setAttribute('open', '');
      this.classList.add('over');
    },
    close(this: HTMLElement) {
      this.removeAttribute('open');
    },
  });
}
