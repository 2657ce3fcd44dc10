// @vitest-environment happy-dom
/** A run of presses on the chair's bar takes one step. */
import { mount, unmount } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { barOf } from '../src/features/meeting/console/bar';
import StepBar from '../src/features/meeting/console/StepBar.svelte';
import { ConsoleController } from '../src/features/session/console/controller.svelte';
import { oneRoomView } from './views';

test('each ignored press restarts the wait, and a pause ends it', async () => {
  vi.useFakeTimers();
  const view = oneRoomView();
  const give = vi.fn(async () => undefined);
  const controller = new ConsoleController({ view, give, now: () => Date.parse(view.now) });
  const props = { controller, media: null, bar: barOf(view) };
  const bar = mount(StepBar, { target: document.body, props });
  onTestFinished(async () => {
    await unmount(bar);
    vi.useRealTimers();
  });
  const button = document.querySelector<HTMLButtonElement>('button.main')!;
  async function pressAfter(pause: number) {
    await vi.advanceTimersByTimeAsync(pause);
    button.click();
    await vi.advanceTimersByTimeAsync(0);
  }

  await pressAfter(0);
  const commandsOfOneStep = give.mock.calls.length;
  expect(commandsOfOneStep).toBeGreaterThan(0);
  for (const pause of [400, 600, 700, 900, 900]) await pressAfter(pause);
  expect(give).toHaveBeenCalledTimes(commandsOfOneStep);
  expect(button.getAttribute('aria-disabled')).toBe('true');
  expect(document.body.textContent).toContain('quá sớm');

  await pressAfter(1100);
  expect(give).toHaveBeenCalledTimes(2 * commandsOfOneStep);
  expect(document.body.textContent).not.toContain('quá sớm');
});
