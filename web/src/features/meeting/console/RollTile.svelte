<!-- The last tile of the roll call: the count and the quorum. It opens the list of people. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { shortfall } from './quorum';

  let { controller }: { controller: ConsoleController } = $props();
  const { people, quorum, stage } = $derived(controller.view);
  const missing = $derived(shortfall(controller));
  const joined = $derived(people.filter((person) => person.connected).length);
</script>

<button type="button" data-control="roll-count" onclick={() => (controller.panel = 'people')}>
  {#if stage === 'roll_call'}
    <span><strong>{quorum.present}/{quorum.base}</strong> {t('roll.present')}</span>
    <span class="meter" aria-hidden="true">
      <i style:width="{(100 * quorum.present) / quorum.base}%"></i>
      <b style:left="{(100 * quorum.needed_now) / quorum.base}%"></b>
    </span>
    <span class={{ enough: missing === 0 }}>
      {#if missing === 0}<Check size={16} />{/if}
      {t(missing === 0 ? 'roll.quorum' : 'roll.needed', { n: quorum.needed_now })}
    </span>
  {:else}
    <span><strong>{joined}/{people.length}</strong> {t('roll.joined')}</span>
  {/if}
</button>

<style>
  button {
    container-type: size;
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: min(8px, 1vh);
    min-width: 0;
    padding: 2px 10px;
    border: 0;
    border-radius: var(--r-tile);
    background: var(--stage-2);
    font-weight: 600;
    line-height: 1.15;
    text-align: left;
    outline-offset: -3px;
  }
  button:hover {
    box-shadow: inset 0 0 0 3px var(--on-stage-2);
  }
  span {
    font-size: min(0.9375rem, 19px);
  }
  strong {
    font-size: clamp(18px, 18cqw, 36px);
  }
  .meter {
    position: relative;
    flex: none;
    display: flex;
    width: 100%;
    height: 8px;
    background: var(--stage-line);
  }
  i {
    background: var(--ok-on-stage);
  }
  b {
    position: absolute;
    inset-block: -3px;
    width: 2px;
    background: var(--on-stage);
  }
  .enough {
    color: var(--ok-on-stage);
  }
  .enough :global(svg) {
    display: inline;
    vertical-align: -2px;
  }
</style>
