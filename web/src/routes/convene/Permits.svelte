<!-- The upper committee's written leave to meet online. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { untrack } from 'svelte';
  import { get, post, sentence } from '$lib/api/client';
  import type { Authorisation, Authorisations } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import When from '$lib/ui/When.svelte';
  import { convene } from '$texts/vi/convene';
  import { dayInWords, holds } from './agenda';

  interface Props {
    cell: string;
    issuer: string;
    added: () => void;
  }
  let { cell, issuer: usual, added }: Props = $props();
  const t = texts(convene);
  let permits = $state.raw<Authorisation[] | null>(null);
  let adding = $state(false);
  let issuer = $state(untrack(() => usual));
  let number = $state('');
  let date = $state('');
  let valid = $state('');
  let trouble = $state('');
  let busy = $state(false);

  function load() {
    get<Authorisations>(`/api/cells/${cell}/authorisations`).then(
      (answer) => (permits = answer.authorisations),
      (error: unknown) => (trouble = sentence(error)),
    );
  }
  $effect(load);

  async function add() {
    busy = true;
    trouble = '';
    try {
      await post(`/api/cells/${cell}/authorisations`, {
        issuer: issuer.trim(),
        number: number.trim(),
        date,
        valid_until: valid,
      });
      adding = false;
      number = date = valid = '';
      load();
      added();
    } catch (error) {
      trouble = sentence(error);
    } finally {
      busy = false;
    }
  }
</script>

<div class="head">
  <h2>{t('permit.title')}</h2>
  {#if !adding}<Button small onclick={() => (adding = true)}>{t('permit.add')}</Button>{/if}
</div>
{#if permits?.length}
  <Rows>
    {#each permits as permit (permit.id)}
      <li>
        <b>
          {t('permit.line', {
            number: permit.number,
            issuer: permit.issuer,
            day: day(permit.date),
          })}
        </b>
        {#if holds(permit)}
          <span class="ok"
            ><Check size={18} />{t('permit.until', { day: day(permit.valid_until) })}</span
          >
        {:else}
          <span class="warn">
            <TriangleAlert size={18} />{t('permit.expired', { day: day(permit.valid_until) })}
          </span>
        {/if}
      </li>
    {/each}
  </Rows>
{:else if permits}
  <p class="second">{t('permit.none')}</p>
{/if}
{#if adding}
  <Card label={t('permit.add')}>
    <form
      novalidate
      onsubmit={(event) => {
        event.preventDefault();
        void add();
      }}
    >
      <Field label={t('permit.issuer')} bind:value={issuer} />
      <Field label={t('permit.number')} bind:value={number} />
      <When label={t('permit.date')} hint={dayInWords(date)} bind:value={date} />
      <When label={t('permit.valid')} hint={dayInWords(valid)} bind:value={valid} />
      {#if trouble}<p class="warn" role="alert">{trouble}</p>{/if}
      <div class="foot">
        <Button small kind="quiet" onclick={() => (adding = false)}>{t('cancel')}</Button>
        <Button small type="submit" {busy}>{t('save')}</Button>
      </div>
    </form>
  </Card>
{:else if trouble}
  <p class="warn" role="alert">{trouble}</p>
{/if}

<style>
  .head,
  .foot,
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: 16px;
  }
  .foot,
  p {
    grid-column: 1 / -1;
  }
  .foot {
    justify-content: flex-end;
  }
  .ok,
  .warn {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-weight: 600;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
