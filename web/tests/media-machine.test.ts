/** Runs the media state machine through random histories, against a model of member and devices. */
import { expect, test } from 'vitest';
import {
  INITIAL,
  isSending,
  mayKeepSpeech,
  SOURCES,
  statusOf,
  step,
  type Device,
  type Link,
  type MediaEvent,
  type Source,
} from '$lib/media/machine';
import { seeded } from './seeded';

const [HISTORIES, STEPS] = [300, 120];
const CONDITIONS = ['slip', 'replaying', 'weak', 'cutOff', 'silent'] as const;
const LINKS: Link[] = ['on', 'on', 'on', 'on', 'lost', 'lost', 'joining', 'elsewhere'];

/** A device obeys only commands. It closes at once, opens later, and never recovers by itself. */
class Phone {
  state = INITIAL;
  events: MediaEvent[] = [];
  inCall = false;
  /** The member's last press was "on", and nothing has overruled it. */
  chosen = { microphone: false, camera: false };
  opening = { microphone: false, camera: false };
  devices: Record<Source, Device> = { microphone: 'closed', camera: 'closed' };

  send(event: MediaEvent) {
    const { state, commands } = step(this.state, event);
    this.state = state;
    this.events.push(event);
    for (const { source, open } of commands) {
      this.opening[source] = open;
      if (!open) this.become(source, 'closed');
    }
  }

  become(source: Source, device: Device) {
    this.devices[source] = device;
    this.send({ type: 'device', source, device });
  }

  press(source: Source, on: boolean) {
    this.chosen[source] = on && this.state.link !== 'elsewhere';
    this.send({ type: 'press', source, on });
  }

  overrule(event: MediaEvent & { source: Source }) {
    this.chosen[event.source] = false;
    this.send(event);
  }

  finishOpening(source: Source) {
    if (!this.opening[source]) return;
    this.opening[source] = false;
    if (this.inCall) this.send({ type: 'failed', source, error: 'busy' });
    this.become(source, this.inCall ? 'interrupted' : 'live');
  }

  interrupt(source: Source) {
    this.inCall = true;
    if (this.devices[source] === 'live') this.become(source, 'interrupted');
  }

  connect(link: Link, losesTracks: boolean) {
    if (link === 'elsewhere') this.chosen = { microphone: false, camera: false };
    for (const source of link !== 'on' && losesTracks ? SOURCES : []) {
      this.opening[source] = false;
      this.become(source, 'closed');
    }
    this.send({ type: 'link', link });
  }
}

function play(seed: number, afterStep: (phone: Phone) => void = () => {}): Phone {
  const bytes = [...seeded(`media ${seed}`)(4 * STEPS)];
  const pick = <T>(choices: readonly T[]) => choices[bytes.pop()! % choices.length]!;
  const phone = new Phone();
  for (let count = 0; count < STEPS; count++) {
    const [source, seldom] = [pick(SOURCES), pick([true, false, false, false])];
    pick<() => unknown>([
      () => phone.press(source, !seldom),
      () => phone.finishOpening(source),
      () => phone.connect(pick(LINKS), !seldom),
      () => phone.send({ type: 'condition', name: pick(CONDITIONS), on: seldom }),
      () => phone.send({ type: 'recover' }),
      () => (seldom ? phone.interrupt(source) : (phone.inCall = false)),
      () => seldom && phone.overrule({ type: 'muted-by-chair', source }),
      () => seldom && phone.overrule({ type: 'failed', source, error: 'denied' }),
    ])();
    afterStep(phone);
  }
  return phone;
}

function brokenRules({ state, chosen, opening, devices }: Phone, source: Source): string[] {
  const status = statusOf(state, source);
  const off = status === 'off' || status === 'unavailable';
  const live = devices[source] === 'live';
  const keeps = source === 'microphone' && mayKeepSpeech(state);
  const active = live || opening[source] || keeps || isSending(state, source);
  const paused = state.slip || (source === 'camera' ? state.weak : state.replaying);
  const dropped = chosen[source] && !paused && state.link === 'lost';
  const connected = state.link === 'on' && !state.cutOff;
  const rules = {
    'it reads off exactly when it was switched off': off === !chosen[source],
    'off and paused send and keep nothing': !(active && (off || paused)),
    'it reads on exactly when it arrives': (status === 'on') === (live && connected),
    'a drop reads connecting': !dropped || status === 'connecting',
    'a drop keeps speech': !dropped || keeps || source === 'camera',
    'connecting waits for something': status !== 'connecting' || !connected || opening[source],
  };
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : rule));
}

test('the status is true after every press, drop, mute and interruption', () => {
  const reached = new Set<string>();
  for (let seed = 0; seed < HISTORIES; seed++) {
    play(seed, (phone) => {
      for (const source of SOURCES) {
        reached.add(`${source} ${statusOf(phone.state, source)}`);
        const [rule] = brokenRules(phone, source);
        if (rule) expect.fail(`seed ${seed}, ${source}: ${rule}\n${JSON.stringify(phone.events)}`);
      }
    });
  }
  expect(reached.size, 'all six statuses of both devices').toBe(12);
});

test.each(['a return to the page', 'one press'])('%s restores what was on', (remedy) => {
  for (let seed = 0; seed < HISTORIES; seed++) {
    const phone = play(seed);
    phone.inCall = false;
    phone.connect('on', false);
    for (const name of CONDITIONS) phone.send({ type: 'condition', name, on: false });
    for (const source of SOURCES) {
      if (remedy !== 'one press') phone.send({ type: 'recover' });
      else if (statusOf(phone.state, source) === 'interrupted') phone.press(source, true);
      phone.finishOpening(source);
      expect(statusOf(phone.state, source), `seed ${seed}`).toBe(
        phone.chosen[source] ? 'on' : 'off',
      );
    }
  }
});
