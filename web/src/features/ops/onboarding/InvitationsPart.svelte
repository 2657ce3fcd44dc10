<!-- Who of a body has come in, and invitations to the others. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import BodyPicker from '$features/accounts/bodies/BodyPicker.svelte';
  import { existing } from '$features/accounts/bodies/tree';
  import { texts } from '$lib/i18n';
  import { matchesText } from '$lib/i18n/search';
  import { number } from '$lib/i18n/written';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { onboarding } from '$texts/vi/onboarding';
  import Counts from './Counts.svelte';
  import Invite from './Invite.svelte';

  const t = texts(onboarding);
  const SHOWN = 150;

  const tree = resource(() => get('/api/admin/bodies'));
  const bodies = $derived(existing(tree.value?.bodies ?? []));
  const top = $derived(bodies.find((one) => !bodies.some(({ id }) => id === one.parent_id)));
  let chosen = $state('');
  const body = $derived(chosen || top?.id || '');

  /** With its body, so that nobody is invited on the numbers of the one before. */
  const progress = resource(() => {
    const id = body;
    return id ? get(`/api/admin/bodies/${id}/invitations`).then((all) => ({ ...all, id })) : null;
  });
  progress.poll(() => !!progress.value?.stages.some((one) => one.stage === 'queued') && 10_000);

  let typed = $state('');
  const parts = $derived(progress.value?.parts ?? []);
  const found = $derived(
    parts.filter((one) => parts.length <= SHOWN || matchesText(one.name, typed)),
  );
</script>

<ErrorText text={tree.error} />
{#if bodies.length > 1}
  <BodyPicker label={t('body')} {bodies} bind:value={() => body, (id) => (chosen = id)} />
{/if}
<Loaded of={progress}>
  {#snippet children(value)}
    {const inside = $derived(value.stages.find((one) => one.stage === 'in')?.n ?? 0)}
    {#if !value.people}
      <p class="second">{t('nobody')}</p>
    {:else}
      <h3>{t('come_in', { n: number(inside), of: number(value.people) })}</h3>
      <Counts
        counts={value.stages.flatMap(({ stage, n }) =>
          stage === 'in' ? [] : [{ n, label: t(`stage.${stage}`) }],
        )}
      />
      {#each value.failures as { cause, n } (cause)}
        <Banner title={t('failure', { n: number(n) })}>{cause}</Banner>
      {/each}
      {#if value.awaiting_approval}
        <Banner kind="quiet" title={t('awaiting', { n: number(value.awaiting_approval) })} />
      {/if}
      {#if inside < value.people}
        {#key value.id}
          <Invite body={value.id} progress={value} onchange={() => progress.reload()} />
        {/key}
        <div>
          <Button small kind="quiet" href="/api/admin/bodies/{value.id}/absent" download="">
            {t('absent')}
          </Button>
        </div>
      {/if}
      {#if parts.length > SHOWN}<Field
          label={t('part.find')}
          type="search"
          bind:value={typed}
        />{/if}
      {#if found.length}
        <Rows>
          {#each found.slice(0, SHOWN) as part (part.id)}
            <li>
              <div>
                {#if part.is_cell}
                  <a href="/quan-tri/chi-bo/{part.id}">{part.name}</a>
                {:else}
                  <button onclick={() => (chosen = part.id)}>{part.name}</button>
                {/if}
              </div>
              <span>{t('part', { n: number(part.come_in), of: number(part.people) })}</span>
            </li>
          {/each}
        </Rows>
      {/if}
      {#if found.length > SHOWN}<p class="meta">
          {t('part.more', { n: found.length - SHOWN })}
        </p>{/if}
    {/if}
  {/snippet}
</Loaded>

<style>
  a,
  button {
    display: flex;
    align-items: center;
    min-height: 48px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    font: inherit;
    font-weight: 600;
    text-align: left;
    text-decoration: underline;
    cursor: pointer;
  }
</style>
