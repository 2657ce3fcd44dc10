<!-- One of the start page's three roles. The whole card starts its tour. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Minus from '@lucide/svelte/icons/minus';
  import Scale from '@lucide/svelte/icons/scale';
  import ShieldCheck from '@lucide/svelte/icons/shield-check';
  import Users from '@lucide/svelte/icons/users';
  import X from '@lucide/svelte/icons/x';
  import type { DemoPerson } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import { entryLink, t, type Role } from './tour';

  const MINUTES = { chair: 3, member: 2, officer: 2 };
  const HUES = [200, 170, 90, 350, 50];
  const ROWS = {
    member: [
      [Check, 'approve'],
      [X, 'disapprove'],
      [Minus, 'abstain'],
    ],
    officer: [
      [Scale, 'lawful'],
      [ShieldCheck, 'intact'],
      [Users, 'witnesses'],
    ],
  } as const;

  let { role, person }: { role: Role; person: DemoPerson } = $props();
</script>

<li>
  <div class={['picture', role]} aria-hidden="true">
    {#if role === 'chair'}
      {#each HUES as hue, index (hue)}
        <svg viewBox="0 0 100 80" preserveAspectRatio="xMidYMax slice">
          <rect width="100" height="80" fill="hsl({hue}, 16%, 44%)" />
          {#if index % 2}<rect x="31" y="14" width="38" height="56" rx="18" fill="#231c18" />{/if}
          <rect x="18" y="59" width="64" height="44" rx="18" fill="hsl({hue}, 30%, 24%)" />
          <rect x="44" y="44" width="12" height="21" rx="6" fill="#b57a50" />
          <ellipse cx="50" cy="34" rx="14" ry="18" fill="#c98d62" />
          <path d="M35 27a15 15 0 0 1 30 0z" fill="#231c18" />
          <path
            d="M45 33v1m10-1v1m-9 8q4 3 8 0"
            stroke="#3a2c24"
            stroke-width="1.6"
            stroke-linecap="round"
            fill="none"
          />
        </svg>
      {/each}
    {:else}
      {#each ROWS[role] as [Icon, key] (key)}<span><Icon size={20} />{t(key)}</span>{/each}
    {/if}
  </div>
  <div class="words">
    <h2>{t(`${role}.title`)}</h2>
    <p class="second">{t(`${role}.about`)}</p>
    <Button kind={role === 'chair' ? 'primary' : 'second'} wide href={entryLink(person, role)}>
      {t(`${role}.start`)}
    </Button>
    <p class="meta">{t(`${role}.who`, { name: person.name, minutes: MINUTES[role] })}</p>
  </div>
</li>

<style>
  li {
    position: relative;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  li :global(a::after) {
    content: '';
    position: absolute;
    inset: 0;
  }
  .picture {
    display: grid;
    gap: 6px;
    height: 11rem;
    padding: 12px;
    place-content: center;
    background: var(--sunken);
  }
  .chair {
    grid-template: repeat(2, minmax(0, 1fr)) / 2fr 1fr 1fr;
    background: var(--stage);
  }
  svg {
    width: 100%;
    height: 100%;
    border-radius: var(--r-tile);
  }
  svg:first-child {
    grid-row: span 2;
  }
  span {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 8px 20px 8px 14px;
    border: 1px solid var(--line-mid);
    border-radius: var(--r-small);
    background: var(--surface);
    font-size: 1rem;
    font-weight: 600;
  }
  .words {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 16px 20px 12px;
  }
  .second {
    flex: 1;
  }
  .meta {
    text-align: center;
  }
  @media (max-width: 599px) {
    .picture {
      display: none;
    }
  }
</style>
