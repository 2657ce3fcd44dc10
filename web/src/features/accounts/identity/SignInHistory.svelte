<!-- The account's latest sign-ins and failed attempts. -->
<script lang="ts">
  import type { SignInAttempt } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { signInHistory } from '$texts/vi/sign-in-history';

  const FIRST = 3;
  const { attempts }: { attempts: SignInAttempt[] } = $props();
  const t = texts(signInHistory);
  let all = $state(false);
</script>

<h2>{t('title')}</h2>
<p class="second">{t('advice')}</p>
<Card rows>
  <ul>
    {#each all ? attempts : attempts.slice(0, FIRST) as attempt (attempt)}
      <li>
        <b>
          {t(`outcome.${attempt.outcome}`)}
          {#if attempt.times > 1}{t('times', { n: attempt.times })}{/if}
        </b>
        <span class="meta">{clock(attempt.at)}, {day(attempt.at)}</span>
        {#if attempt.address}
          <span class="meta">{t('address', { address: attempt.address })}</span>
        {/if}
      </li>
    {/each}
  </ul>
</Card>
{#if !all && attempts.length > FIRST}
  <Button kind="quiet" wide onclick={() => (all = true)}>{t('more')}</Button>
{/if}

<style>
  li {
    display: grid;
    padding: 12px 18px;
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
</style>
