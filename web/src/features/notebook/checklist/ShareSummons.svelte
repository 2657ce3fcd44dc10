<!-- Shares the time and link of a session. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock, day, weekday } from '$lib/i18n/format';
  import { month } from '$texts/vi/month';
  import ShareText from './ShareText.svelte';

  interface Props {
    session: { id: string; starts_at: string; group_name?: string | null };
    small?: boolean;
    kind?: 'primary' | 'second';
  }
  let { session, ...look }: Props = $props();
  const t = texts(month);
  const text = $derived(
    t('share.message', {
      time: clock(session.starts_at),
      weekday: weekday(session.starts_at),
      day: day(session.starts_at),
      link: `${location.origin}/phien/${session.id}`,
    }),
  );
</script>

<ShareText text={session.group_name ? `${session.group_name}: ${text}` : text} {...look} />
