<!-- Hands the office of secretary over, and shows what the present secretary leaves open. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { del, get, post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/roster';
  import CellPage from '$lib/ui/CellPage.svelte';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import DocumentFields from './DocumentFields.svelte';
  import { waitsFor } from './roster';

  const url = `/api/cells/${cell.id}/handover` as const;
  const handover = resource(() => (cell.leads ? get(url) : null));
  const action = new Action({ stepUp: true });
  let successor = $state('');
  let document = $state({ issuer: '', number: '', date: '' });
  $effect(() => void (document.issuer = handover.value?.issuer ?? ''));

  // Somebody else decides while this page is open. An approval can close it to its reader.
  const waits = $derived(!!handover.value?.waiting);
  handover.poll(() => waits && 5_000);
  $effect(() => {
    if (handover.code && !handover.outage) void leaveUnlessLeading().catch(() => {});
  });

  async function leaveUnlessLeading() {
    await self.load();
    if (!cell.leads) go('/', { replace: true });
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    void action.run(async () => {
      if (!document.date) return void (action.error = t('missing.date'));
      await post(url, { ...document, member_id: successor });
      // With nobody to ask it takes effect at once.
      await leaveUnlessLeading();
      await handover.reload();
    });
  }

  const withdraw = () =>
    action.run(async () => {
      await del(url);
      await handover.reload();
    });
</script>

<CellPage title={t('handover')}>
  <ForLeaders>
    <Loaded of={handover}>
      {#snippet children({ secretary, successors, signatures, sessions, tasks, waiting })}
        <p>{secretary ? t('handover.now', { name: secretary }) : t('handover.vacant')}</p>
        <div class="columns">
          <section>
            <h2>{t('open')}</h2>
            {#if signatures.length}
              <h3>{t('open.signatures')}</h3>
              <p class="second">{t('open.signatures.why')}</p>
              <Rows>
                {#each signatures as one (one.session_id)}
                  <li>
                    <div>
                      <a href="/phien/{one.session_id}/van-ban">{one.title}</a>
                      <span class="meta">{one.documents.join(', ')}</span>
                    </div>
                  </li>
                {/each}
              </Rows>
            {/if}
            {#if sessions.length}
              <h3>{t('open.sessions')}</h3>
              <p class="second">{t('open.sessions.why')}</p>
              <Rows>
                {#each sessions as one (one.id)}
                  <li>
                    <div>
                      <a href="/phien/{one.id}">{one.title}</a>
                      <span class="meta">{clock(one.starts_at)}, {day(one.starts_at)}</span>
                    </div>
                  </li>
                {/each}
              </Rows>
            {/if}
            {#if tasks.length}
              <h3>{t('open.tasks')}</h3>
              <Rows>
                {#each tasks as one (one.id)}
                  <li>
                    <div>
                      <span>{one.text}</span>
                      <span class="meta">
                        {t('open.task', { name: one.name, day: day(one.due) })}
                      </span>
                    </div>
                  </li>
                {/each}
              </Rows>
            {:else if !signatures.length && !sessions.length}
              <p class="second">{t('open.none')}</p>
            {/if}
          </section>
          {#if waiting}
            <section>
              <Banner title={t('waiting')}>
                <p>{waiting.subject}.</p>
                <p>{waitsFor(waiting)}</p>
              </Banner>
              <ErrorText text={action.error} />
              <Button busy={action.busy} onclick={withdraw}>{t('handover.withdraw')}</Button>
            </section>
          {:else}
            <form onsubmit={submit}>
              <h2>{t('handover.decision')}</h2>
              <Select
                label={t('handover.successor')}
                empty={t('choose')}
                options={successors.map(({ id, name, can_sign_in }) => ({
                  value: id,
                  label: can_sign_in ? name : t('handover.no_password', { name }),
                }))}
                bind:value={successor}
              />
              <DocumentFields bind:value={document} />
              <p class="second">{t('second')} {t('handover.effect')}</p>
              <ErrorText text={action.error} />
              <Button kind="primary" type="submit" busy={action.busy}>{t('handover.act')}</Button>
            </form>
          {/if}
        </div>
      {/snippet}
    </Loaded>
  </ForLeaders>
</CellPage>
<StepUp {action} />

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    align-items: start;
    gap: 24px 48px;
  }
  form,
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  a {
    padding-block: 10px;
    font-weight: 600;
  }
</style>
