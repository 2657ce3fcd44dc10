<!-- The switch for background blur. -->
<script lang="ts">
  import { isWebKit } from '$lib/browser/webkit';
  import { texts } from '$lib/i18n';
  import { devices } from '$texts/vi/devices';
  import { blur } from './choice.svelte';

  const t = texts(devices);
  // Blur needs WebGL 2 in a worker. Safari has `OffscreenCanvas` from 16.4, and WebGL in it from 17.
  const supported = 'OffscreenCanvas' in globalThis && (!isWebKit() || hasOffscreenWebGl());

  function hasOffscreenWebGl(): boolean {
    try {
      return !!new OffscreenCanvas(1, 1).getContext('webgl2');
    } catch {
      return false;
    }
  }
</script>

<label>
  <input
    type="checkbox"
    role="switch"
    disabled={!supported && !blur.wanted}
    bind:checked={() => blur.wanted, (on) => blur.choose(on)}
  />
  <b>{t('blur')}</b>
  <span class="meta" role="status">
    {#if !supported}{t('blurUnsupported')}
    {:else if blur.state === 'loading'}{t('blurLoading')}
    {:else if blur.state === 'failed'}{t('blurFailed')}
    {:else if !blur.wanted}{t('blurCost')}{/if}
  </span>
</label>

<style>
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    min-height: 48px;
    cursor: pointer;
  }
  /* Drawn here: WebKitGTK puts a black tick on a dark accent colour. */
  input {
    display: grid;
    place-content: center;
    appearance: none;
    width: 24px;
    height: 24px;
    margin: 0;
    padding: 0;
    border: 2px solid var(--ink);
    border-radius: 4px;
    background: var(--surface);
  }
  input:checked::before {
    content: '';
    width: 7px;
    height: 13px;
    border: solid var(--ink);
    border-width: 0 3px 3px 0;
    transform: translateY(-1px) rotate(45deg);
  }
  input:disabled {
    border-style: dashed;
  }
</style>
