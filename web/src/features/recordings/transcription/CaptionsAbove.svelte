<!-- Captions in the strip above a sheet: the chair goes on speaking while a vote is open. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { captions } from '$texts/vi/captions';
  import { feed } from './feed.svelte';
  import CaptionLines from './CaptionLines.svelte';

  const t = texts(captions);
</script>

<div role="group" aria-label={t('captions')}>
  <b>{feed.lines.at(-1)?.name ?? ''}</b>
  <CaptionLines />
  <span>{t('machineShort')}</span>
</div>

<style>
  div {
    --leading: 1.25;
    position: relative;
    min-width: 0;
    min-height: 50px;
    padding: 0 6px 2px 128px;
    font-size: 19px;
  }
  /* To the left of the lines. */
  b,
  span {
    position: absolute;
    left: 16px;
    max-width: 108px;
    overflow: hidden;
    font-size: 15px;
    line-height: 22px;
    white-space: nowrap;
  }
  b {
    top: 2px;
    color: var(--gold);
    /* People are called by the end of their name. */
    direction: rtl;
    text-overflow: ellipsis;
  }
  span {
    top: 24px;
  }
</style>
