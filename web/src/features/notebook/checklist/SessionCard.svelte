<!-- The month's session: when and where, and the replies to its summons. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { weekday } from '$lib/i18n/written';
  import Card from '$lib/ui/Card.svelte';
  import { t as kinds } from '$texts/vi/kinds';
  import { month } from '$texts/vi/month';
  import { ONLINE_PLACE } from '$features/session/agenda';
  import Remind from './Remind.svelte';
  import type { MonthSession } from '$lib/api/types';

  let { session, onchange }: { session: MonthSession; onchange: () => unknown } = $props();
  const t = texts(month);
  const at = $derived(session.meets_at);
  const mode = $derived(t(`mode.${session.mode}`));
  const placeless = $derived(session.mode === 'online' && session.place === ONLINE_PLACE);
  const where = $derived(placeless ? t('online') : `${session.place}, ${mode}`);
</script>

<Card label={session.title}>
  <div class="session">
    <a href="/phien/{session.id}">
      <span class="meta">{session.group_name ?? kinds(session.kind)}</span>
      <b>{clock(at)} {weekday(at)}, {day(at).slice(0, 5)}</b>
      <span class="place">{where}</span>
    </a>
    {#if session.replies}
      <ul>
        {#each ['coming', 'absent', 'silent'] as const as reply (reply)}
          <li><b>{session.replies[reply]}</b> <span class="meta">{t(reply)}</span></li>
        {/each}
      </ul>
      <Remind session={session.id} replies={session.replies} {onchange} />
    {/if}
  </div>
</Card>

<style>
  .session,
  a,
  li {
    display: flex;
    flex-direction: column;
    line-height: 1.35;
  }
  .session {
    gap: 8px;
  }
  a {
    color: inherit;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  a b {
    font-size: 1.375rem;
  }
  a:hover b {
    text-decoration: underline;
  }
  .place {
    font-size: 1rem;
    color: var(--ink-2);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 4px 12px;
  }
  li b {
    font-size: 1.625rem;
    font-weight: 600;
  }
</style>
