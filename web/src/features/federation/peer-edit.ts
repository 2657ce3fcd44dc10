/** The forms that change another installation's address or contact. */
import { get } from '$lib/api/client';
import type { Peer } from '$lib/api/types';
import { Edit } from '$lib/state/edit.svelte';
import { texts } from '$lib/i18n';
import { admin } from '$texts/vi/admin';
import { fieldValue } from '$texts/vi/edit';

const t = texts(admin);
const LABELS = {
  url: 'peers.enrol.url',
  name: 'peers.contact.name',
  phone: 'peers.contact.phone',
} as const;

export const editPeer = <Form extends object>(peer: Peer, formOf: (peer: Peer) => Form) =>
  new Edit(peer, {
    formOf,
    reload: async () => (await get('/api/admin/peers')).peers.find(({ id }) => id === peer.id),
    describe: ({ path, after }) => fieldValue(t(LABELS[path[0] as keyof typeof LABELS]), after),
  });
