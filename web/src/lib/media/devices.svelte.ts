/** The chosen camera, microphone and loudspeaker, remembered on this device. */
import { isWebKit } from '$lib/browser/webkit';

export type Kind = 'videoinput' | 'audioinput' | 'audiooutput';
export const KINDS: readonly Kind[] = ['videoinput', 'audioinput', 'audiooutput'];

/** Some browsers give a new id at each visit; the name then tells which one was meant. */
interface Chosen {
  id: string;
  label: string;
}
type Choices = Partial<Record<Kind, Chosen>>;
type Device = Pick<MediaDeviceInfo, 'kind' | 'deviceId' | 'label'>;

const PLACE = 'devices';
/** Chromium's names for whatever the system prefers, beside the devices themselves. */
const ALIASES = ['', 'default', 'communications'];

/** The chosen device if it is plugged in. */
function findDevice(list: readonly Device[], chosen: Chosen | undefined): Device | undefined {
  if (!chosen) return undefined;
  return (
    list.find((one) => one.deviceId === chosen.id) ??
    list.find((one) => one.label === chosen.label && one.label !== '')
  );
}

function kept(): Choices {
  try {
    return (JSON.parse(localStorage.getItem(PLACE) ?? '{}') ?? {}) as Choices;
  } catch {
    return {};
  }
}

class Devices {
  list = $state.raw<readonly Device[]>([]);
  #chosen = $state.raw<Choices>(kept());

  /** Those of a kind that can be told apart: without permission they have neither id nor name. */
  of(kind: Kind): readonly Device[] {
    return this.list.filter(
      (one) => one.kind === kind && one.label && !ALIASES.includes(one.deviceId),
    );
  }

  /** There is something to choose. */
  get several(): boolean {
    return KINDS.some((kind) => this.of(kind).length > 1);
  }

  /** For getUserMedia: what is not plugged in is done without. */
  constraint(kind: Kind): { deviceId?: { ideal: string } } {
    const id = this.chosen(kind) || this.#chosen[kind]?.id;
    return id ? { deviceId: { ideal: id } } : {};
  }

  /** The id of the chosen one, '' for whatever the system takes. */
  chosen(kind: Kind): string {
    return findDevice(this.of(kind), this.#chosen[kind])?.deviceId ?? '';
  }

  /** The chosen camera, else the one that looks at whoever holds the phone. */
  camera(): { deviceId: { ideal: string } } | { facingMode: 'user' } {
    const { deviceId } = this.constraint('videoinput');
    return deviceId ? { deviceId } : { facingMode: 'user' };
  }

  choose(kind: Kind, id: string) {
    const device = this.of(kind).find((one) => one.deviceId === id);
    this.#chosen = { ...this.#chosen, [kind]: device && { id, label: device.label } };
    try {
      localStorage.setItem(PLACE, JSON.stringify(this.#chosen));
    } catch {
      // No storage: the choice holds until the page is left.
    }
  }

  refresh = async () => {
    const all = (await navigator.mediaDevices?.enumerateDevices?.().catch(() => [])) ?? [];
    // The rule of livekit-client's `supportsAudioOutputSelection`, without loading that library.
    const speakers = 'setSinkId' in HTMLMediaElement.prototype && !isWebKit();
    this.list = all.filter((one) => speakers || one.kind !== 'audiooutput');
  };

  /** Keeps the list as it is until the answer is called. */
  watch(): () => void {
    void this.refresh();
    navigator.mediaDevices?.addEventListener?.('devicechange', this.refresh);
    return () => navigator.mediaDevices?.removeEventListener?.('devicechange', this.refresh);
  }
}

export const devices = new Devices();
