<!-- A leader enters the last numbers of the cell's paper documents. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { Action } from '$lib/state/action.svelte';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CellPage from '$lib/ui/CellPage.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/numbering';

  const numbers = resource(() => (cell.leads ? get(`/api/cells/${cell.id}/numbers`) : null));
  const action = new Action();
  let typed = $state<Record<string, string>>({});
  let saved = $state(false);
  const changes = $derived(Object.entries(typed));
  const isNumber = (text = '0') => /^\d{1,9}$/.test(text.trim());

  async function save(event: SubmitEvent) {
    event.preventDefault();
    if (!changes.every(([, text]) => isNumber(text))) return;
    const last = Object.fromEntries(changes.map(([kind, text]) => [kind, Number(text)]));
    saved = await action.run(async () => {
      numbers.value = await post(`/api/cells/${cell.id}/numbers`, { last });
      typed = {};
    });
  }
</script>

<Unsaved when={() => changes.length > 0} />
<CellPage title={t('title')}>
  <ForLeaders>
    <Loaded of={numbers}>
      {#snippet children({ since_year, series })}
        <form onsubmit={save}>
          <p>{t('lead', { year: `${since_year}` })}</p>
          <div class="fields">
            {#each series as { kind, name, last, next } (kind)}
              <Field
                label={name}
                inputmode="numeric"
                hint={t('next', {
                  number: next.replace(
                    /\d+/,
                    `${(Number(typed[kind] ?? last) || 0) + 1}`.padStart(2, '0'),
                  ),
                })}
                error={isNumber(typed[kind]) ? '' : t('unfit')}
                bind:value={() => typed[kind] ?? `${last}`, (text: string) => (typed[kind] = text)}
              />
            {/each}
          </div>
          <ErrorText text={action.error} />
          {#if saved && !changes.length}<Banner kind="ok" title={t('saved')} />{/if}
          <div><Button kind="primary" type="submit" busy={action.busy}>{t('save')}</Button></div>
        </form>
      {/snippet}
    </Loaded>
  </ForLeaders>
</CellPage>

<style>
  form,
  .fields {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 16px;
  }
  .fields {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    align-items: start;
  }
</style>
