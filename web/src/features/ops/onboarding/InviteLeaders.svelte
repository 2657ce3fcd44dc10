<!-- The checklist's invitations to a cell's secretary and deputies, one press for each. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { Invitation } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { setup as words } from '$texts/vi/setup';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { isInvited } from '$features/accounts/people/invitees';
  import PrivateLink from '$features/accounts/people/PrivateLink.svelte';
  import { addressOf } from '../parts';
  import type { Setup } from './setup';

  interface Props {
    leaders: Setup['leaders'];
    isNext: boolean;
    onchange: () => unknown;
  }
  let { leaders, isNext, onchange }: Props = $props();
  const t = texts(words);
  const action = new Action({ stepUp: true });
  const awaited = $derived(
    leaders.filter(({ stage }) => !['in', 'unfinished', 'reset'].includes(stage)),
  );
  const next = $derived(awaited.find((leader) => !isInvited(leader)));
  let shown = $state.raw<{ invitation: Invitation; phone: string } | null>(null);

  function invite({ member_id, phone }: Setup['leaders'][number]) {
    void action.run(async () => {
      shown = { invitation: await post(`/api/members/${member_id}/invitation`), phone };
      await onchange();
    }, member_id);
  }
</script>

{#key shown}
  {#if shown}<PrivateLink invitation={shown.invitation} phone={shown.phone} />{/if}
{/key}
<div class="acts">
  {#each awaited as leader (leader.member_id)}
    <Button
      small
      kind={isNext && leader === next ? 'primary' : 'quiet'}
      busy={action.running === leader.member_id}
      onclick={() => invite(leader)}
    >
      {t(isInvited(leader) ? 'invite.again' : 'invite', { name: leader.name })}
    </Button>
  {/each}
  {#if next}<Button small kind="quiet" href={addressOf('invitations')}>{t('leaders.print')}</Button
    >{/if}
</div>
{#if awaited.some(isInvited)}<p class="meta">{t('invite.again.help')}</p>{/if}
<ErrorText text={action.error} />
<StepUp {action} />

<style>
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
