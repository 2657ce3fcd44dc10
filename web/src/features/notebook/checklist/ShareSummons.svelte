<!-- Shares the time and link of a session. -->
<script lang="ts">
  import { clock, day } from '$lib/i18n/format';
  import { weekday } from '$lib/i18n/written';
  import { forRecord } from '$texts/vi/month';
  import ShareText from './ShareText.svelte';

  interface Props {
    session: { id: string; starts_at: string; group_name?: string | null };
    small?: boolean;
    kind?: 'primary' | 'second';
  }
  let { session, ...look }: Props = $props();
  const text = $derived(
    forRecord('share.message', {
      time: clock(session.starts_at),
      weekday: weekday(session.starts_at, false),
      day: day(session.starts_at),
      link: `${location.origin}/phien/${session.id}`,
    }),
  );
</script>

<ShareText text={session.group_name ? `${session.group_name}: ${text}` : text} {...look} />
