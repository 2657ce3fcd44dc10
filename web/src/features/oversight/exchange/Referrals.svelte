<!-- Petitions that were passed up, each with the notes of its way and what can be done with it. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { exchange } from '$texts/vi/exchange';
  import Write from '../dispatches/Write.svelte';
  import { passing } from './passing';

  type Referral = components['schemas']['Referral'];
  let { list, onchange }: { list: Referral[]; onchange: () => unknown } = $props();
  const t = texts(exchange);
  let write: Write;

  const answer = ({ id, body_id, cell_name, text: about }: Referral) =>
    write.open({
      draft: `answer ${id}`,
      title: t('answer.title', { cell: cell_name }),
      about,
      send: (text) =>
        post(`/api/officer/bodies/${body_id}/referrals/answer`, { id, text }).then(onchange),
    });
  const pass = (one: Referral) =>
    write.open(
      passing(one, (body) =>
        post(`/api/officer/bodies/${one.body_id}/referrals/pass`, body).then(onchange),
      ),
    );
</script>

<Rows>
  {#each list as one (one.id)}
    <li>
      <div>
        <b>{one.cell_name}</b>
        <p id="referral-{one.id}">{one.text}</p>
        {#each one.steps as step, i (i)}
          <p class="meta">{t('step', { ...step, day: day(step.at) })} {step.note}</p>
        {/each}
        {#if one.answered_at}
          {const who = $derived({
            body: one.answered_in,
            by: one.answered_by,
            day: day(one.answered_at),
          })}
          <p><b>{t('answered', who)}</b> {one.answer}</p>
        {/if}
      </div>
      {#if one.body_id}
        <Button small onclick={() => answer(one)} aria-describedby="referral-{one.id}">
          {t('answer')}
        </Button>
        {#if one.above}
          <Button small kind="quiet" onclick={() => pass(one)} aria-describedby="referral-{one.id}">
            {t('pass', { body: one.above })}
          </Button>
        {/if}
      {:else if !one.answered_at}<Chip>{t('waits', { body: one.waits_at })}</Chip>{/if}
    </li>
  {/each}
</Rows>
<Write bind:this={write} />

<style>
  p {
    white-space: pre-line;
  }
</style>
