/** What a leader presses while an earlier act is still on its way. */
import { expect, test } from 'vitest';
import { ConsoleController } from '../src/features/session/console/controller.svelte';
import { labelsOf } from '../src/features/meeting/console/labels';
import { oneRoomView, votingView } from './views';

function slow() {
  const given: string[] = [];
  const answers: (() => void)[] = [];
  const desk = new ConsoleController({
    view: null,
    now: () => 0,
    give: (command: string) => {
      given.push(command);
      return new Promise<void>((answer) => answers.push(answer));
    },
  });
  const answer = async () => {
    answers.shift()!();
    await new Promise((soon) => setTimeout(soon));
  };
  return { desk, given, answer };
}

test('acts pressed while another is on its way follow it, and none is lost', async () => {
  const { desk, given, answer } = slow();
  const first = desk.send('check-in', {});
  const second = desk.send('vouch', { person: 'p01' });
  const third = desk.send('vouch', { person: 'p02' });
  await Promise.resolve();
  expect(given).toEqual(['check-in']);
  await answer();
  await answer();
  await answer();
  expect(given).toEqual(['check-in', 'vouch', 'vouch']);
  expect(await Promise.all([first, second, third])).toEqual([true, true, true]);
});

test('an act pressed twice is sent once', async () => {
  const { desk, given, answer } = slow();
  const both = [
    desk.send('close-vote', { motion: 'm1' }),
    desk.send('close-vote', { motion: 'm1' }),
  ];
  await Promise.resolve();
  await answer();
  expect(await Promise.all(both)).toEqual([true, false]);
  expect(given).toEqual(['close-vote']);
});

test('one press finishes an item and starts the next, but not after a refusal', async () => {
  for (const refuses of [false, true]) {
    const given: string[] = [];
    const view = oneRoomView();
    const desk = new ConsoleController({
      view,
      now: () => 0,
      give: async (command: string) => {
        given.push(command);
        if (refuses) throw new Error('Chưa biểu quyết.');
      },
    });
    expect(labelsOf(desk, view.next.act!).button).toBe('Sang mục 4');
    desk.press(view.next.act!);
    await new Promise((soon) => setTimeout(soon));
    expect(given).toEqual(refuses ? ['finish-item'] : ['finish-item', 'start-item']);
  }
});

test('what is being asked stays open when an earlier act is answered', async () => {
  const { desk, answer } = slow();
  void desk.send('give-floor', { person: 'p01' });
  desk.asking = {
    kind: 'conclusion',
    act: { code: 'finish_item', command: 'finish-item', body: {} },
  };
  await Promise.resolve();
  await answer();
  expect(desk.asking?.act.command).toBe('finish-item');
});

test('before a vote that hangs on the meeting room, the bar asks to look who still sits there', () => {
  const view = votingView();
  const desk = new ConsoleController({ view, now: () => 0, give: () => Promise.resolve() });
  const act = { code: 'open_vote', command: 'open-vote', body: { motion: view.motion!.id } };
  expect(labelsOf(desk, { ...act, params: {} }).line).toBe(view.motion!.rule);
  const line = labelsOf(desk, { ...act, params: { recount: 'Tòng Thị Xuân' } }).line;
  expect(line).toContain('Tòng Thị Xuân còn ở đó không?');
});

test('with several sites, the bar asks to check with each of them', () => {
  const view = { ...votingView(), sites: [{ id: 'main' }, { id: 's1' }] as never };
  const desk = new ConsoleController({ view, now: () => 0, give: () => Promise.resolve() });
  const act = { code: 'open_vote', command: 'open-vote', body: {}, params: { recount: 'An' } };
  expect(labelsOf(desk, act).line).toContain('hỏi lại từng điểm cầu: An còn ở đó không?');
});

/** A chair's desk whose view can change, as it does when the server tells something new. */
function presiding(view = votingView(), give: () => Promise<unknown> = () => Promise.resolve()) {
  const source = { view, now: () => 0, give };
  return { source, desk: new ConsoleController(source) };
}

test('a chair who closes the vote is told that no hand of the hall has been entered', () => {
  const view = votingView();
  const people = view.people.map((one) => ({ ...one, place: 'in_room' as const }));
  const line = (by_hand: boolean) => {
    const motion = { ...view.motion!, ballots: [{ ...view.motion!.ballots[0]!, by_hand }] };
    const { desk } = presiding({ ...view, people, motion, motions: [motion] });
    return labelsOf(desk, { code: 'close_vote', command: 'close-vote', body: {} }).line;
  };
  expect(line(false)).toContain('Chưa ghi ý kiến giơ tay');
  expect(line(true)).not.toContain('giơ tay');
});

test('a chair who closes the vote reads first that the own ballot is missing, then whose else', () => {
  const view = votingView();
  const without = (...missing: string[]) => {
    const ballots = view.motion!.ballots.filter((one) => !missing.includes(one.person));
    const { desk } = presiding({ ...view, motion: null, motions: [{ ...view.motion!, ballots }] });
    const body = { motion: view.motion!.id };
    return labelsOf(desk, { code: 'close_vote', command: 'close-vote', body }).line;
  };
  const others = without();
  expect(others).not.toContain('Đồng chí chưa biểu quyết');
  expect(without('p01')).toMatch(/^Đồng chí chưa biểu quyết\. /);
  const five = without('p01', 'p03', 'p04', 'p05');
  expect(five).toMatch(/^Đồng chí chưa biểu quyết\. /);
  expect(five, 'few enough to be named').toMatch(/đồng chí Sen/i);
});

test('before the conclusion the bar names what was put off', () => {
  const { desk } = presiding();
  const act = { code: 'conclude', command: 'conclude', body: {} };
  expect(labelsOf(desk, { ...act, params: { postponed: '3' } }).line).toMatch(
    /^Đã chuyển xuống sau: mục 3\./,
  );
});

test('a refusal about somebody who was cut off goes when they are back', async () => {
  const view = votingView();
  const standing = (attendance: 'dropped' | 'present') => ({
    ...view,
    people: view.people.map((one) => (one.id === 'p04' ? { ...one, attendance } : one)),
  });
  const refusal = () => Promise.reject(new Error('Đang mất kết nối.'));
  const { source, desk } = presiding(standing('dropped'), refusal);
  await desk.send('give-floor', { person: 'p04' });
  expect(desk.refused).not.toBe('');
  source.view = standing('present');
  expect(desk.refused).toBe('');
});
