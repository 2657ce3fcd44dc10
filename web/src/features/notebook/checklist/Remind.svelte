<!-- Reminds those who have not read the summons or replied, and says when that was last done. -->
<script lang="ts">
  import Bell from '@lucide/svelte/icons/bell';
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { month } from '$texts/vi/month';
  import type { ReplyCounts } from '$lib/api/types';

  interface Props {
    session: string;
    replies: ReplyCounts;
    onchange: () => unknown;
  }
  let { session, replies, onchange }: Props = $props();
  const t = texts(month);
  const sending = new Action();
  const remind = () =>
    sending.run(async () => {
      await post(`/api/sessions/${session}/remind`);
      await onchange();
    });
</script>

{#if replies.to_remind}
  <Button small wide busy={sending.busy} onclick={remind}>
    {#snippet icon()}<Bell size={20} />{/snippet}
    {t('remind', { n: replies.to_remind })}
  </Button>
{/if}
{#if replies.reminded_at}
  <p class="meta" role="status">
    {t('reminded', { time: clock(replies.reminded_at), day: day(replies.reminded_at) })}
  </p>
{/if}
<ErrorText text={sending.error} />
