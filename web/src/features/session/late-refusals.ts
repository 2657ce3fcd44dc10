/** The notices of commands that waited in the outbox and were then refused. */
import { errorMessage } from '$lib/api/client';
import { texts } from '$lib/i18n';
import { roomNotice } from '$texts/vi/room-notice';
import type { Notice } from './notices';
import type { Item, Outbox } from './protocol/outbox.svelte';

const t = texts(roomNotice);

/** A ballot's refusal stands on its receipt. */
const isBallot = ({ name, path }: Item) => name === 'cast-ballot' || !!path;

export const lateRefusals = (outbox: Outbox): Notice[] =>
  outbox.refusals
    .filter(({ item }) => !isBallot(item))
    .map((refusal) => ({
      priority: 'connection',
      title: `${t('refusedLate')} ${errorMessage(refusal.error)}`,
      actions: [{ label: t('dismiss'), press: () => outbox.dismiss(refusal) }],
    }));
