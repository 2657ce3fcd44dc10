import { expect, test, vi } from 'vitest';
import { Action } from '../src/lib/state/action.svelte';
import { ApiError } from '../src/lib/api/client';
import { errors } from '../src/texts/vi/errors';

const refusal = (code: string) => new ApiError(code, `Từ chối: ${code}`, 403);
const never = () => new Promise(() => {});

test('an action is busy while it runs, and a second press is ignored', async () => {
  const action = new Action();
  const second = vi.fn(never);
  const first = action.run(async () => {}, 'save');
  expect([action.busy, action.running]).toEqual([true, 'save']);
  expect(await action.run(second)).toBe(false);
  expect([await first, action.busy]).toEqual([true, false]);
  expect(second).not.toHaveBeenCalled();
});

test('a concurrent action runs beside one that waits', async () => {
  const action = new Action({ concurrent: true });
  void action.run(never);
  expect(await action.run(async () => {})).toBe(true);
});

test('a failure is shown until the next run', async () => {
  const action = new Action();
  expect(await action.run(() => Promise.reject(refusal('full')))).toBe(false);
  expect([action.error, action.code, action.busy]).toEqual(['Từ chối: full', 'full', false]);
  await action.run(() => Promise.reject(new TypeError('a bug')));
  expect([action.error, action.code]).toEqual([errors.own, '']);
  await action.run(async () => {});
  expect(action.error).toBe('');
});

test.each(['step_up_needed', 'factor_stale'])('%s is retried after the step-up', async (code) => {
  const action = new Action({ stepUp: true });
  const work = vi.fn().mockRejectedValueOnce(refusal(code)).mockResolvedValue(null);
  await action.run(work);
  expect([action.error, !!action.awaitingStepUp]).toEqual(['', true]);
  action.resume();
  expect([work.mock.calls.length, action.awaitingStepUp]).toEqual([2, null]);
});

test('where no prompt can ask for the second factor, the refusal is shown', async () => {
  const action = new Action();
  await action.run(() => Promise.reject(refusal('step_up_needed')));
  expect([action.error, action.awaitingStepUp]).toEqual(['Từ chối: step_up_needed', null]);
});
