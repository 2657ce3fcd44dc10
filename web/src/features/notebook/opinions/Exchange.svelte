<!-- One opinion and its answer. -->
<script lang="ts">
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { opinions } from '$texts/vi/opinions';
  import Typed from '../notices/Typed.svelte';

  /** `named`: for the one who answers. */
  let { opinion, named = false }: { opinion: components['schemas']['Opinion']; named?: boolean } =
    $props();
  const t = texts(opinions);
</script>

<article>
  <p>
    {#if named}<b>{opinion.member_name}</b><br />{/if}
    <span class="meta">{t('sent', { day: day(opinion.sent_at) })}</span>
  </p>
  <Typed text={opinion.text} />
  {#if opinion.answered_at}
    <div>
      <b>{t('answered', { name: opinion.answered_by, day: day(opinion.answered_at) })}</b>
      <Typed text={opinion.answer} />
    </div>
  {:else if !named}
    <b class="second">{t('waits')}</b>
  {/if}
</article>

<style>
  article {
    display: flex;
    flex-direction: column;
    gap: 8px;
    min-width: 0;
  }
  div {
    padding: 10px 14px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
  div b {
    font-size: 1rem;
  }
</style>
