/** Plain names for the device labels that browsers report. */
import { texts } from '$lib/i18n';
import { devices as catalogue } from '$texts/vi/devices';

const t = texts(catalogue);
const KNOWN = [
  [/facing front/i, 'front'],
  [/facing back/i, 'back'],
  [/speakerphone/i, 'speakerphone'],
  [/headset earpiece/i, 'earpiece'],
  [/wired headset/i, 'wired'],
  [/bluetooth headset/i, 'bluetooth'],
] as const;

/** Several of one name are counted. */
export function deviceNames(labels: readonly string[]): string[] {
  const plain = labels.map((label) => {
    const known = KNOWN.find(([sign]) => sign.test(label));
    return known ? t(known[1]) : label;
  });
  return plain.map((name, i) => {
    const before = plain.slice(0, i).filter((one) => one === name).length;
    return before ? `${name} ${before + 1}` : name;
  });
}
