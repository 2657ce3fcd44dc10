<!-- The ways to invite everybody who has no invitation, or the one member who was chosen. -->
<script lang="ts" module>
  import type { components } from '$lib/api/schema';

  export type Way = components['schemas']['CellInvitationsBody']['way'];
</script>

<script lang="ts">
  import type { MemberAccess } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { whoIsIn } from '$texts/vi/who-is-in';
  import { isInvited, needsInvitation } from '$features/accounts/people/invitees';

  interface Props {
    members: MemberAccess[];
    isConvened: boolean;
    action: Action;
    chosenId: string;
    oninvite: (way: Way, whom: MemberAccess[]) => void;
  }
  let { members, isConvened, action, chosenId = $bindable(), oninvite }: Props = $props();
  const t = texts(whoIsIn);
  const chosen = $derived(
    members.find((one) => one.id === chosenId && (one.may_invite || one.may_get_card)),
  );
  const whom = $derived(chosen ? [chosen] : members.filter(needsInvitation));
  const next = $derived(whom.find((member) => member.may_invite));
  /** A member who has a password gets only a card. */
  const about = $derived(chosen && !chosen.may_invite ? 'next.card' : 'next.one');
  const title = $derived(
    chosen ? t(about, { name: chosen.name }) : t('next.invite', { n: whom.length }),
  );
  const detail = $derived(t(chosen && isInvited(chosen) ? `${about}.help` : 'next.invite.help'));
</script>

{#if whom.length}
  <NextStepBar
    title={action.error || title}
    detail={action.error ? '' : detail}
    refused={!!action.error}
    brief={!action.error && !chosen}
  >
    {#snippet others()}
      {#if chosen}<Button kind="quiet" onclick={() => (chosenId = '')}>{t('cancel')}</Button>{/if}
      {#each ['email', 'sms'] as const as way (way)}
        {const reached = $derived(
          whom.filter((one) => needsInvitation(one) && one.channels.includes(way)),
        )}
        {#if reached.length}
          <Button busy={action.running === way} onclick={() => oninvite(way, reached)}>
            {t(way, { n: reached.length })}
          </Button>
        {/if}
      {/each}
      <Button
        kind={next ? 'second' : 'primary'}
        busy={action.running === 'paper'}
        onclick={() => oninvite('paper', whom)}
      >
        {t(about === 'next.card' ? 'paper.card' : 'paper', { n: whom.length })}
      </Button>
    {/snippet}
    {#snippet step()}
      {#if next}
        <div class="main">
          <Button
            kind="primary"
            busy={action.running === 'link'}
            onclick={() => oninvite('link', [next])}
          >
            {t('zalo', { name: next.short_name })}
          </Button>
        </div>
      {/if}
    {/snippet}
  </NextStepBar>
{:else}
  <NextStepBar title={t(isConvened ? 'next.wait' : 'next.convene')}>
    {#snippet step()}<Button kind="primary" href="/">{t('next.month')}</Button>{/snippet}
  </NextStepBar>
{/if}

<style>
  .main {
    display: grid;
  }
  /* Three buttons do not fit into one row of a phone. */
  @media (max-width: 599px) {
    .main {
      flex-basis: 100%;
    }
  }
</style>
