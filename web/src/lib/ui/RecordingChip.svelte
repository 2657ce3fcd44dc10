<!-- The recording indicator, always in the same place. The dot does not blink. -->
<script lang="ts">
  import CircleOff from '@lucide/svelte/icons/circle-off';
  import { texts } from '$lib/i18n';
  import { inRehearsal } from '$lib/browser/router.svelte';
  import { ui } from '$texts/vi/ui';
  import type { SessionView } from '$lib/api/types';

  interface Props {
    recorder: Pick<SessionView['recorder'], 'state'>;
    /** The server is unreachable, so nothing is confirmed. */
    lost?: boolean;
    /** On the stage strip: no chip around it. */
    plain?: boolean;
  }
  let { recorder, lost = false, plain = false }: Props = $props();
  const t = texts(ui);
</script>

{#if inRehearsal()}
  <span class="chip not"><CircleOff size={18} />{t('rehearsal')}</span>
{:else if !lost && recorder.state === 'recording'}
  <span class={['chip', { plain }]} role="status"><i></i>{t('recording')}</span>
{:else}
  {const ready = $derived(recorder.state === 'waiting')}
  <span class={['chip', 'not', { plain }]} role="status">
    <CircleOff size={18} />{t(lost ? 'recordingUnknown' : ready ? 'recordingSoon' : 'recordingNot')}
  </span>
{/if}

<style>
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    min-height: 28px;
    padding: 2px 10px 2px 8px;
    border-radius: var(--r-chip);
    background: var(--stage);
    color: var(--on-stage);
    font-size: 1rem;
    font-weight: 600;
    line-height: 1.3;
  }
  .plain {
    background: none;
    padding: 0;
  }
  .not {
    background: var(--warn-tint);
    color: var(--warn);
  }
  .plain.not {
    background: none;
    color: var(--icon-dark);
  }
  i {
    width: 12px;
    height: 12px;
    border-radius: 50%;
    background: var(--rec);
  }
</style>
