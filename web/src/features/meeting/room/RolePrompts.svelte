<!-- Prompts below the stage: secret votes, the way to a console for who is named to one or may
     take the chair, and the change of place for who enters or leaves the meeting room. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';
  import PresencePrompt from '../console/PresencePrompt.svelte';
  import { ledCell } from '../recovery/helping.svelte';
  import { justRecovered } from '$features/accounts/identity/device-memory';
  import PostNotice from '$features/session/PostNotice.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { guest } from '$texts/vi/guest';
  import { t as course } from '$texts/vi/course';
  import { isSecret } from '$features/session/types';

  interface Props {
    view: SessionView;
    live: LiveSession;
    media: MediaRoom | null;
    above: Snippet;
    /** The captions' code is part of the stage's, which must not delay the sound. */
    stageMayLoad: Promise<void>;
    onfactor: (then: () => void) => void;
    /** This device came in as one that sits in the meeting room. */
    here: boolean;
    ongive: (name: string) => void;
    oncheckin: () => void;
    oncode: () => void;
    onvote: () => void;
  }
  let {
    view,
    live,
    media,
    above,
    stageMayLoad,
    onfactor,
    here,
    ongive,
    oncheckin,
    oncode,
    onvote,
  }: Props = $props();
  const s = texts(roomSheets);
  const me = $derived(view.people.find((person) => person.id === view.me));
  /** The office that this member holds or may take, whose work is done at another page. */
  const office = $derived(
    view.next.others.some((one) => one.command === 'take-chair')
      ? 'take'
      : view.my_roles.find((role) => role === 'chair' || role === 'secretary'),
  );
  const isTeller = $derived(!!view.me && view.sites?.some((site) => site.teller === view.me));
  /** The device came in otherwise than its member is counted. */
  const moved = $derived(
    me?.checked_in &&
      here === (me.place === 'remote') &&
      view.may.includes(here ? 'check-in-by-code' : 'check-in'),
  );

  /** Whoever leads asks for this ballot: a sheet put aside comes back, a phone on the table is felt. */
  const reminded = $derived(view.reminded_at);
  $effect(() => {
    if (!reminded || untrack(() => view.motion?.box?.my_slip_shown)) return;
    navigator.vibrate?.(400);
    untrack(onvote);
  });

  async function importReadAlong() {
    await stageMayLoad;
    return import('$features/recordings/transcription/ReadAlong.svelte');
  }
</script>

{#if isSecret(view)}
  <PostNotice priority="session" title={course('secret.title')} text={course('secret.help')} />
{:else if view.work.step !== 'discussion'}
  <PostNotice
    priority="info"
    title="{course(`step.${view.work.step}`)}."
    text={course(`step.${view.work.step}.help`)}
  />
{/if}
{#if view.telephones}
  <Lazy of={() => import('../telephone/CallNotices.svelte')} given={{ view }} />
{/if}
{#each view.guests ?? [] as { id, name, committee, admitted } (id)}
  {#if admitted}<PostNotice priority="info" title={texts(guest)('in', { name, committee })} />{/if}
{/each}
<Lazy of={importReadAlong} given={{ live, above }} />
{#if view.motions.some((one) => one.paper)}
  <Lazy of={() => import('./PaperNotice.svelte')} given={{ live, view, above }} />
{/if}
{#if view.motions.some((one) => one.box)}
  <Lazy
    of={() => import('$features/secret_ballots/Secret.svelte')}
    given={{ live, media, above, onfactor }}
  />
{/if}
{#if isTeller && office !== 'chair' && office !== 'secretary'}
  <Lazy of={() => import('../sites/TellerHands.svelte')} given={{ live, above }} />
{/if}
{#if justRecovered.value}
  <Lazy of={() => import('../recovery/EnrolReminder.svelte')} given={{}} />
{/if}
{#if ledCell(view)}
  <Lazy of={() => import('../recovery/RecoveryInSession.svelte')} given={{ view, media, above }} />
{/if}
{#if moved}
  <button onclick={here ? oncode : oncheckin}>{s(here ? 'cameToTheRoom' : 'leftTheRoom')}</button>
{/if}
{#if view.chair_asked_until && office === 'chair'}
  <PresencePrompt
    until={view.chair_asked_until}
    seats={media?.seats ?? []}
    onanswer={() => ongive('answer')}
  />
{:else if view.chair_asked_until && office !== 'take'}
  <PostNotice priority="session" title={s('askedChair', { time: clock(view.chair_asked_until) })} />
{/if}
{#if view.ends_itself_at}
  <Lazy
    of={() => import('../console/EndingPrompt.svelte')}
    given={{
      session: view.id,
      endsAt: view.ends_itself_at,
      seats: media?.seats ?? [],
      onanswer: () => ongive('keep-open'),
    }}
  />
{/if}
{#if office}
  <div role="status">
    {#if office === 'take'}
      <p>{s('takeChairWhy')}</p>
      <Button kind="primary" wide onclick={() => ongive('take-chair')}>{s('takeChair')}</Button>
    {:else if office === 'chair'}
      <p>{s('chairNow')}</p>
      <Button
        small
        wide
        kind={view.opened_at ? 'second' : 'primary'}
        href="/phien/{view.id}/chu-tri"
      >
        {s('openConsole')}
      </Button>
    {:else}
      <p>{s('secretaryNow')}</p>
      <Button small wide kind="quiet" href="/phien/{view.id}/thu-ky">{s('openMinutes')}</Button>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 8px 14px;
    background: var(--paper);
  }
  button {
    width: 100%;
    min-height: 48px;
    border: 0;
    background: var(--paper);
    color: var(--ink-2);
    text-decoration: underline;
  }
  p {
    font-weight: 600;
  }
</style>
