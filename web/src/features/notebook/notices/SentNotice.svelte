<!-- A sent notice that unfolds to its text, its readers and what its sender can still do. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { Action } from '$lib/state/action.svelte';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { notices } from '$texts/vi/notices';
  import Typed from './Typed.svelte';

  interface Props {
    notice: components['schemas']['SentNotice' | 'CommitteeNotice'];
    sender: string;
    status: string;
    onremind: (() => Promise<unknown>) | null;
    onwithdraw: (() => Promise<unknown>) | null;
    children: Snippet;
  }
  let { notice, sender, status, onremind, onwithdraw, children }: Props = $props();
  const t = texts(notices);
  const action = new Action();
  let open = $state(false);
  let asking = $state(false);

  async function withdraw() {
    await onwithdraw?.();
    asking = false;
  }
</script>

<Card rows>
  <details bind:open>
    <summary>
      <span>
        <span class="meta">{t('from', { issuer: sender, day: day(notice.sent_at) })}</span>
        <b>{notice.title}</b>
        {#if status}<span class="second">{status}</span>{/if}
      </span>
      <ChevronDown size={20} />
    </summary>
    {#if open}
      <div class="body">
        <Typed text={notice.text} />
        <hr class="rule" />
        {@render children()}
        <ErrorText text={action.error} />
        <div class="buttons">
          {#if onremind}
            {const remind = $derived(onremind)}
            <Button small busy={action.busy} onclick={() => action.run(remind)}>
              {t('remind')}
            </Button>
          {/if}
          {#if onwithdraw}
            <Button small kind="quiet" onclick={() => (asking = true)}>{t('withdraw')}</Button>
          {/if}
        </div>
      </div>
    {/if}
  </details>
</Card>
{#if asking}
  <FormDialog
    title={t('withdraw.title')}
    act={t('withdraw')}
    cancel={t('cancel')}
    onact={withdraw}
    onclose={() => (asking = false)}
  >
    <Typed text={t('withdraw.ask', { title: notice.title })} />
  </FormDialog>
{/if}

<style>
  summary {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 12px 18px;
    cursor: pointer;
    list-style: none;
  }
  summary > span {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  [open] summary :global(svg) {
    rotate: 180deg;
  }
  .body {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 0 18px 16px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
