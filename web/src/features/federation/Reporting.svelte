<!-- Which paired committee the cells of each body report to. Hidden while there is no choice. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, put } from '$lib/api/client';
  import type { Peer, ReportingBody } from '$lib/api/types';
  import { labelsOf, matchesBody } from '$features/accounts/bodies/tree';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { reporting as words } from '$texts/vi/reporting';
  import StepUp from '$features/accounts/identity/StepUp.svelte';

  let { peers }: { peers: Peer[] } = $props();

  const SHOWN = 10;
  const t = texts(words);
  const paired = $derived(peers.filter((one) => one.kind === 'committee' && one.confirmed).length);
  const reporting = resource(() => (paired ? get('/api/admin/reporting') : null));
  const action = new Action({ stepUp: true });
  let typed = $state('');
  let choosing = $state.raw<ReportingBody | null>(null);

  const bodies = $derived(reporting.value?.bodies ?? []);
  const committees = $derived(reporting.value?.committees ?? []);
  const root = $derived(bodies.at(0));
  const labels = $derived(labelsOf(bodies));
  const needed = $derived(committees.length > 1 || bodies.some((one) => one.unclear || one.chosen));
  /** The root first, then the bodies that need a choice. Deeper ones are found by name. */
  const listed = $derived(
    bodies
      .filter((one) =>
        typed ? matchesBody(one, typed) : one === root || one.parent_id === root?.id || one.chosen,
      )
      .sort(
        (a, b) =>
          Number(b === root) - Number(a === root) ||
          Number(!!b.unclear) - Number(!!a.unclear) ||
          a.name.localeCompare(b.name, 'vi'),
      ),
  );

  const nameOf = (id: string | null) => committees.find((one) => one.id === id)?.name;
  const edit = $derived(
    choosing &&
      new Edit(choosing, {
        formOf: ({ chosen }) => ({ committee_id: chosen }),
        reload: async () =>
          (await get('/api/admin/reporting')).bodies.find((one) => one.id === choosing?.id),
        describe: (_, theirs) => t('to', { name: nameOf(theirs.committee_id) ?? t('inherited') }),
      }),
  );

  function choose(body: ReportingBody) {
    action.error = '';
    choosing = body;
    const namesake = committees.find((one) => one.name === body.name);
    if (edit && namesake && !body.committee_id) edit.form.committee_id = namesake.id;
  }

  async function save() {
    await edit?.save(async (form, { id, revision }) => {
      await put(`/api/admin/bodies/${id}/committee`, { ...form, revision });
    });
    choosing = null;
    void reporting.reload();
  }
</script>

{#if root && needed}
  <h3>{t('title')}</h3>
  {#if root.unclear}<Banner title={t('unclear', { n: root.unclear })} />{/if}
  {#if bodies.length > SHOWN || bodies.some((one) => one.parent_id && one.parent_id !== root.id)}
    <Field label={t('search')} type="search" bind:value={typed} autocomplete="off" />
  {/if}
  <Rows>
    {#each listed.slice(0, SHOWN) as body (body.id)}
      {const name = $derived(nameOf(body.committee_id))}
      <li>
        <div>
          <b>{labels.get(body.id)}</b>
          <span class="meta">
            {t('cells', { n: body.cells })} ·
            {#if name}{t('to', { name })}
            {:else if body === root && body.unclear < body.cells}{t('own')}
            {:else}<span class="warn">{t('none')}</span>{/if}
          </span>
        </div>
        <Button small onclick={() => choose(body)}>
          {t(name ? 'change' : 'choose')}<span class="sr"> {labels.get(body.id)}</span>
        </Button>
      </li>
    {/each}
  </Rows>
  {#if listed.length > SHOWN}<p class="meta">{t('more', { n: listed.length - SHOWN })}</p>{/if}
{/if}
{#if choosing && edit && !action.awaitingStepUp}
  <FormDialog
    title={t('choose.title', { name: choosing.name })}
    act={t('save')}
    cancel={t('cancel')}
    {action}
    onact={save}
    onclose={() => (choosing = null)}
  >
    <Select
      label={t('committee')}
      hint={choosing.parent_id ? '' : t('help.root')}
      empty={t(choosing.parent_id ? 'inherited' : 'own')}
      options={committees.map(({ id, name }) => ({ value: id, label: name }))}
      bind:value={edit.form.committee_id}
    />
    <p>{t('help')}</p>
    <OthersChanges {edit} />
  </FormDialog>
{/if}
<StepUp {action} />

<style>
  .warn {
    color: var(--warn);
    font-weight: 600;
  }
</style>
