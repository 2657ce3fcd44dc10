<!-- Help for somebody without a code or passkey: pictures, another factor, the way back. It is
     loaded after the step itself. -->
<script lang="ts">
  import Lazy from '$lib/ui/Lazy.svelte';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Image from '@lucide/svelte/icons/image';
  import Key from '@lucide/svelte/icons/key-round';
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import type { FactorKind, FactorStep } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { noCode } from '$texts/vi/no-code';
  import CannotGetIn from './CannotGetIn.svelte';

  interface Props {
    kind: FactorKind | undefined;
    ways: FactorStep['factors'];
    step: Partial<FactorStep>;
    onuse: (kind: FactorKind) => void;
  }
  let { kind, ways, step, onuse }: Props = $props();
  const t = texts(noCode);
  let pictures = $state(false);
</script>

{#if kind}
  <hr class="rule" />
{:else}
  <div>
    <h1>{t('noneTitle')}</h1>
    <p class="second">{t(step.member ? 'none' : 'noneForStaff')}</p>
  </div>
{/if}
<div>
  {#if kind}<h2>{t(kind)}</h2>{/if}
  <ul>
    {#if kind === 'totp'}
      <li>
        <button class="row" onclick={() => (pictures = !pictures)} aria-expanded={pictures}>
          <Image size={24} /><span>{t('seePictures')}</span><ChevronRight size={20} />
        </button>
        {#if pictures}
          <Lazy of={() => import('./CodePictures.svelte')} given={{}} />
        {/if}
      </li>
    {/if}
    {#each ways.filter((one) => one.kind !== kind) as other (other.kind)}
      <li>
        <button class="row" onclick={() => onuse(other.kind)}>
          {#if other.kind === 'passkey'}<LockOpen size={24} /><span>{t('useLock')}</span>
          {:else if other.kind === 'totp'}<Smartphone size={24} /><span>{t('useApp')}</span>
          {:else if other.kind === 'card'}<Key size={24} /><span>{t('useCard')}</span>
          {:else}<Key size={24} /><span>{t('useRecovery')}</span>{/if}
          <ChevronRight size={20} />
        </button>
      </li>
    {/each}
    {#if step.administrator}
      <li class="host">{t('onHost')} <code>sudo chibo reset-administrator</code></li>
    {:else if step.officer}
      <li class="host">{t('askAdministrator')}</li>
    {/if}
  </ul>
</div>
<CannotGetIn member={step.member ?? !!self.me?.member_id} primary={!kind} />

<style>
  li + li {
    border-top: 1px solid var(--line);
  }
  h2 {
    font-size: 1.125rem;
  }
  .host {
    padding: 12px 0;
  }
  code {
    display: block;
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 16px;
    width: 100%;
    min-height: 54px;
    padding: 8px 4px 8px 0;
    border: 0;
    background: none;
    text-align: left;
    font-weight: 500;
  }
  .row span {
    flex: 1;
  }
</style>
