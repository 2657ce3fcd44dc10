import { expect, test } from 'vitest';
import { chooseNotices, type Notice } from '$features/session/notices';

const of = (priority: Notice['priority'], title: string = priority) => ({ priority, title });
const titles = (notices: Notice[]) => notices.map((notice) => notice.title);

test('the highest priority shows and the others wait in order', () => {
  const order = ['connection', 'session', 'answer', 'offer', 'weak', 'receipt', 'info'] as const;
  const given = order.map((priority) => of(priority)).reverse();
  expect(titles(chooseNotices([false, ...given, null]))).toEqual(order);
});

test('notices of one priority keep the order in which they were given', () => {
  expect(titles(chooseNotices([of('session', 'b'), of('session', 'a')]))).toEqual(['b', 'a']);
});

test('only a receipt disappears', () => {
  const given = [of('receipt'), of('weak'), of('info')];
  expect(titles(chooseNotices(given, ['receipt', 'weak']))).toEqual(['weak', 'info']);
});

test('news shows before an unanswered question, then waits behind it', () => {
  const given = [of('answer'), of('news')];
  expect(titles(chooseNotices(given))).toEqual(['news', 'answer']);
  expect(titles(chooseNotices(given, ['news']))).toEqual(['answer', 'news']);
});
