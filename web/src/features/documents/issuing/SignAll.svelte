<!-- Shows the documents that wait for the reader on one page, and signs them all at once. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import FileText from '@lucide/svelte/icons/file-text';
  import { SvelteMap } from 'svelte/reactivity';
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, get, needsStepUp, postLong } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/sign-all';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import ConfirmStep from '$features/session/ConfirmStep.svelte';
  import DeliveryWarning from '$features/session/DeliveryWarning.svelte';
  import DocumentToSign from './DocumentToSign.svelte';
  import Due from './Due.svelte';
  import { named, standing, t as issuing } from './issued';
  import SecretField from './SecretField.svelte';
  import { needsSecret } from './signing-secret';
  import { signable, type Signable } from './to-sign';

  type Way = 'server' | 'token';

  let { id }: { id: string } = $props();
  const all = resource(() => get(`/api/sessions/${id}/issued`));
  const action = new Action({ stepUp: true });
  const list = $derived(`/phien/${id}/van-ban`);
  const documents = $derived(all.value?.documents ?? []);
  const waiting = $derived(signable(all.value, id));
  const later = $derived(documents.filter((one) => one.versions[0]?.mine_later));
  const others = $derived(
    documents.filter((one) => one.owed && !later.includes(one) && standing(one).kind !== 'ok'),
  );
  /** A former member's access ends with their last signature. */
  const finished = $derived(!!all.value?.former && !documents.length);
  all.poll(() => !finished && !action.busy && (all.value?.sealing ? 2000 : 5000));

  /** By name, the hash of what has been on the screen. */
  const seen = new SvelteMap<string, string>();
  const isSeen = ({ one, sha256 }: Signable) => seen.get(one.name) === sha256;
  const isChanged = (each: Signable) => seen.has(each.one.name) && !isSeen(each);
  /** A version that replaces one that was read counts as seen only after a press. */
  const toOpen = $derived(waiting.find((each) => !isSeen(each)));
  const first = $derived(waiting[0]);

  /** A former member may not read the session. */
  const showsDelivery = $derived(!!all.value && !all.value.former && !first);
  const view = resource(() => (showsDelivery ? get(`/api/sessions/${id}/view`) : null));
  view.poll(() => showsDelivery && !view.value?.delivery.receipt && 10_000);

  const ways = $derived((all.value?.ways ?? []).filter((one): one is Way => one !== 'outside'));
  let way = $state<Way>();
  const byWay = $derived(way ?? ways[0]);
  let secret = $state('');
  /** What the server signed. After a lost answer, all that was sent: the listing then decides. */
  let sent = $state.raw<Signable[]>([]);
  const signed = $derived(
    sent.filter(({ one: { name } }) => {
      const now = documents.find((one) => one.name === name);
      return all.value?.former ? !now : !!now?.versions[0] && !now.outdated && !unsigned(name);
    }),
  );
  const unsigned = (name: string) =>
    [...waiting.map(({ one }) => one), ...later].some((one) => one.name === name);

  function open(each: Signable) {
    if (isChanged(each)) seen.delete(each.one.name);
    document.getElementById(`van-ban-${each.one.name}`)?.scrollIntoView();
  }

  function noteSeen({ one, sha256 }: Signable) {
    if (!seen.has(one.name)) seen.set(one.name, sha256);
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    if (!waiting.every(isSeen)) action.error = t('unread');
    else if (!secret && needsSecret(byWay)) action.error = issuing('secret.missing');
    else if (byWay) {
      // Fixed now: the list may grow while the second factor is asked for.
      const [batch, by] = [waiting, byWay];
      void action.run(() => sign(batch, by));
    }
  }

  async function sign(batch: Signable[], by: Way) {
    const body = batch.map(({ one, sha256 }) => ({ name: one.name, sha256 }));
    const earlier = signed;
    try {
      const url = `/api/sessions/${id}/signatures` as const;
      const answer = await postLong(url, { documents: body, way: by, secret });
      sent = [...earlier, ...batch.filter(({ one }) => answer.signed.includes(one.name))];
      all.value = answer.listing;
      scrollTo(0, 0);
      if (answer.failure) throw new ApiError('sign_stopped', answer.failure);
      secret = '';
    } catch (error) {
      if (needsStepUp(error)) throw error;
      const lost = error instanceof ApiError && error.code !== 'sign_stopped' && error.retryable;
      if (lost) sent = [...earlier, ...batch];
      await all.reload();
      const changed = waiting.find(isChanged);
      if (changed) open(changed);
      if (batch.some(({ one }) => unsigned(one.name))) throw error;
    }
  }

  function stateOf(each: Signable) {
    return isChanged(each) ? 'changed' : isSeen(each) ? 'seen' : 'unseen';
  }
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class={['page', { wide: first, ready: all.value && !all.value.sealing && !later.length }]}>
  <header>
    <h1>{t('title')}</h1>
    <p class="second">{all.value?.title ?? ''}</p>
  </header>
  <Loaded of={all}>
    {#snippet children(value)}
      {#if signed.length}
        <Banner
          kind="ok"
          title={t('signed', { titles: signed.map(({ one }) => named(one)).join(', ') })}
        />
      {/if}
      {#if action.error && /^(issue_changed|sign_stopped)$/.test(action.code)}
        <Banner urgent title={action.error} />
      {/if}
      {#if view.value}<DeliveryWarning view={view.value} />{/if}
      {#if value.sealing}<Banner kind="quiet" title={issuing('sealing')} />{/if}
      {#each later as one (one.name)}
        <Banner title={t('later', { title: one.title, name: one.versions[0]?.waits_for ?? '' })}>
          {t('later.why')}
          {t(first ? 'later.choice' : 'later.wait')}
        </Banner>
      {/each}
      {#if first}
        <div class="two">
          <div class="list">
            <Card rows label={t('list')}>
              {#each waiting as each (each.one.name)}
                {const state = $derived(stateOf(each))}
                <button class={state} onclick={() => open(each)}>
                  {#if state === 'seen'}<Check size={22} />{:else}<FileText size={22} />{/if}
                  <b>{named(each.one)}</b>
                  <span>{t(state)}</span>
                </button>
              {/each}
            </Card>
          </div>
          <div class="document">
            {#each waiting as each (each.one.name)}
              <DocumentToSign
                signable={each}
                href="{list}/{each.one.name}"
                onseen={() => noteSeen(each)}
              />
            {/each}
          </div>
          <form onsubmit={submit} novalidate>
            {#if !byWay}
              <p>{t('outside.only')}</p>
              <Button kind="primary" wide href="{list}/{first.one.name}">{t('outside')}</Button>
            {:else if toOpen}
              {const each = $derived(toOpen)}
              <Button kind="primary" wide onclick={() => open(each)}>
                {t('next', { title: each.one.title })}
              </Button>
            {:else}
              {#if ways.length > 1}
                <Select
                  label={issuing('sign.way')}
                  options={ways.map((value) => ({ value, label: issuing(`way.${value}`) }))}
                  bind:value={
                    () => byWay,
                    (other) => {
                      way = other || undefined;
                      secret = ''; // a password must never be tried as a PIN
                    }
                  }
                />
              {/if}
              <SecretField way={byWay} bind:value={secret} />
              {#if !/^(issue_changed|sign_stopped)$/.test(action.code)}
                <ErrorText text={action.error} />
              {/if}
              <Button kind="primary" type="submit" wide busy={action.busy}>
                {action.busy
                  ? issuing('sign.busy')
                  : t(waiting.length > 1 ? 'sign' : 'sign.one', { n: waiting.length })}
              </Button>
              <p class={{ sr: !action.busy }} role="status">{action.busy ? t('busy') : ''}</p>
              <Button kind="quiet" small href="{list}/{first.one.name}">{t('outside')}</Button>
            {/if}
          </form>
        </div>
      {:else if !value.sealing}
        {#if !later.length}<p>{t('none')}</p>{/if}
        {#each others as one (one.name)}
          <p class="second"><a href="{list}/{one.name}">{named(one)}</a>: {standing(one).words}</p>
        {/each}
        <Due of={value} />
        {#if !finished}<Button wide href={list}>{t('all')}</Button>{/if}
        <ConfirmStep {id}>
          {#snippet otherwise()}<Button kind="primary" wide href="/">{t('home')}</Button>{/snippet}
        </ConfirmStep>
      {/if}
    {/snippet}
  </Loaded>
</main>
<StepUp {action} />

<style>
  .two,
  .document,
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 12px;
  }
  .list button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    width: 100%;
    min-height: 52px;
    padding: 6px 14px;
    border: 0;
    background: none;
    text-align: left;
    outline-offset: -3px;
  }
  .list button + button {
    border-top: 1px solid var(--line);
  }
  b {
    flex: 1 1 11em;
  }
  span {
    color: var(--ink-2);
    font-size: 1rem;
  }
  .seen :global(svg),
  .seen span {
    color: var(--ok);
  }
  .changed span {
    color: var(--warn);
    font-weight: 600;
  }
  @media (min-width: 60em) {
    .two {
      grid-template: 'list document' auto 'form document' 1fr / minmax(0, 2fr) minmax(0, 3fr);
      gap: 16px 28px;
    }
    .list {
      grid-area: list;
    }
    .document {
      grid-area: document;
    }
    form {
      position: sticky;
      top: 16px;
      grid-area: form;
      align-self: start;
    }
  }
</style>
