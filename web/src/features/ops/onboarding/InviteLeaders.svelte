<!-- The checklist's invitations to a cell's secretary and deputies, one press for each. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { setup as words } from '$texts/vi/setup';
  import { isInvited } from '$features/accounts/people/invitees';
  import { addressOf } from '../parts';
  import InviteEach from './InviteEach.svelte';
  import type { Setup } from './setup';

  interface Props {
    leaders: Setup['leaders'];
    isNext: boolean;
    onchange: () => unknown;
  }
  let { leaders, isNext, onchange }: Props = $props();
  const t = texts(words);
  const people = $derived(
    leaders
      .filter(({ stage }) => !['in', 'unfinished', 'reset'].includes(stage))
      .map((leader) => ({ ...leader, id: leader.member_id, isInvited: isInvited(leader) })),
  );
  const makeLink = (id: string) => post(`/api/members/${id}/invitation`);
</script>

<InviteEach {people} {isNext} {makeLink} oninvited={onchange}>
  {#if people.some((person) => !person.isInvited)}
    <Button small kind="quiet" href={addressOf('invitations')}>{t('leaders.print')}</Button>
  {/if}
</InviteEach>
