<!-- The guests under the console's list of people. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { guestHosting } from '$texts/vi/guest-hosting';
  import GuestRow from './GuestRow.svelte';

  /** With `only`, the panel has that one guest and no invitations. */
  let { controller, only }: { controller: ConsoleController; only?: string } = $props();
  const t = texts(guestHosting);
  const SOURCES = ['microphone', 'camera', 'screen'] as const;
  const view = $derived(controller.view);
  const leads = self.me?.roles.some(({ role }) => role === 'secretary' || role === 'deputy');
  const guests = $derived(view.guests?.filter(({ id }) => !only || id === only) ?? []);
  let inviting = $state(false);
</script>

{#snippet act(label: string, command: string, body: Record<string, unknown>)}
  {#if controller.may(command)}
    <Button small kind="quiet" onclick={() => controller.send(command, body)}>{label}</Button>
  {/if}
{/snippet}

<div>
  {#if guests.length && !only}<h3>{t('title')}</h3>{/if}
  {#each guests as { id, name, committee, admitted, in_room, bar } (id)}
    {const person = $derived(controller.person(id))}
    {const inside = $derived(in_room || !person || person.connected ? 'attending' : 'unconnected')}
    {const outside = $derived(in_room ? 'outside' : 'waiting')}
    <GuestRow {name} details="{committee}. {t(admitted ? inside : outside)} {bar}">
      {#if admitted}
        {#if person}
          {@render act(t('floor'), 'give-floor', { person: id })}
          {#each SOURCES.filter((one) => !in_room && (one === 'screen' || person[one])) as source (source)}
            {@render act(t(source), 'mute', { person: id, source })}
          {/each}
        {/if}
        {@render act(t('dismiss'), 'answer-guest', { guest: id, admitted: false })}
      {:else if in_room || !bar}
        {@render act(t(in_room ? 'arrived' : 'admit'), 'answer-guest', {
          guest: id,
          admitted: true,
        })}
      {/if}
    </GuestRow>
  {/each}
  {#if inviting}
    <Lazy
      of={() => import('./Invitations.svelte')}
      given={{ session: view.id, startsAt: view.starts_at }}
    />
  {:else if leads && !only && view.kind !== 'rehearsal' && !view.closed_at}
    <Button small kind="quiet" onclick={() => (inviting = true)}>{t('invitations')}</Button>
  {/if}
</div>

<style>
  div {
    display: grid;
    gap: 12px;
    padding: 12px 16px;
  }
</style>
