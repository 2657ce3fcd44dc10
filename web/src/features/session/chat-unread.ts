/** Counts the chat messages of others that came after this tab last showed the chat. */
import type { SessionView } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';

type Chat = Pick<SessionView, 'id' | 'me' | 'chat'>;

/** By time and not by count, because a view has only the latest messages. */
const readUntil = new Remembered<Record<string, number>>('chibo.chat-read', {}, 'tab');

export function unreadMessages({ id, me, chat }: Chat): number {
  const until = readUntil.value[`${id}/${me}`] ?? 0;
  return chat.filter(({ person, at }) => person !== me && Date.parse(at) > until).length;
}

export function markChatRead(view: Chat) {
  if (!unreadMessages(view)) return;
  const latest = Math.max(...view.chat.map(({ at }) => Date.parse(at)));
  readUntil.value = { ...readUntil.value, [`${view.id}/${view.me}`]: latest };
}
