<!-- The user's second factors: list, rename, add, remove. -->
<script lang="ts">
  import Key from '@lucide/svelte/icons/key-round';
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { Action } from '$lib/state/action.svelte';
  import { del, get, put } from '$lib/api/client';
  import type { FactorHeld, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { member } from '$texts/vi/member';
  import EnrolStep from './EnrolStep.svelte';
  import PasskeyStep from './PasskeyStep.svelte';
  import FactorPrompt from './FactorPrompt.svelte';
  import NewRecoveryCodes from './NewRecoveryCodes.svelte';
  import StepUp from './StepUp.svelte';

  let { ondone }: { ondone: (said: string) => void } = $props();
  const t = texts(member);
  const action = new Action({ stepUp: true });
  const removal = new Action({ stepUp: true });
  const factors = resource(() => get('/api/me/factors'));
  const held = $derived(factors.value?.factors ?? []);
  type Way = 'lock' | 'totp' | 'recovery';
  /** Another way in is for whoever has just proved one: asked before, not after all the work. */
  let wanted = $state<Way | null>(null);
  let adding = $state<Way | null>(null);
  let removing = $state.raw<FactorHeld | null>(null);
  let naming = $state('');
  let name = $state('');

  function added(me: Me) {
    self.take(me);
    if (adding !== 'recovery') ondone(t(adding === 'lock' ? 'lockAdded' : 'newFactorDone'));
    adding = null;
    void factors.reload();
  }

  function describe(factor: FactorHeld): string {
    const since = t('factorSince', { time: clock(factor.created_at), day: day(factor.created_at) });
    if (factor.kind === 'recovery') {
      return `${t('codesLeft', { count: factor.recovery_codes_left ?? 0 })}, ${since}`;
    }
    return factor.label ? `${factor.label}, ${since}` : since;
  }

  function askToRemove(factor: FactorHeld) {
    removal.error = '';
    removing = factor;
  }

  async function remove(factor: FactorHeld) {
    await del(`/api/me/factors/${factor.id}`);
    removing = null;
    await factors.reload();
    ondone(t(factor.kind === 'recovery' ? 'codesRemoved' : 'factorRemoved'));
    self.take(await get('/api/me'));
  }

  const rename = (one: FactorHeld) =>
    action.run(async () => {
      await put(`/api/me/factors/${one.id}`, { label: name });
      naming = '';
      await factors.reload();
    });
</script>

{#if adding === 'lock'}
  <PasskeyStep onenter={added} onlater={() => (adding = null)} />
{:else if adding === 'recovery'}
  <NewRecoveryCodes ondone={added} oncancel={() => (adding = null)} />
{:else if adding}
  <EnrolStep step={{ name: self.me?.name ?? '' }} onenter={added} />
{:else}
  <Card rows>
    <ul>
      {#each held as one (one.id)}
        <li>
          {#if one.kind === 'passkey'}<LockOpen size={24} />
          {:else if one.kind === 'totp'}<Smartphone size={24} />{:else}<Key size={24} />{/if}
          <div>
            <b>{t(`factor.${one.kind}`)}</b>
            <span class="meta">{describe(one)}</span>
            {#if naming === one.id}
              <form
                onsubmit={(event) => {
                  event.preventDefault();
                  void rename(one);
                }}
                novalidate
              >
                <Field label={t('lockName')} maxlength={60} bind:value={name} />
                <Button small type="submit" busy={action.busy}>{t('saveName')}</Button>
              </form>
            {:else}
              <p>
                {#if one.kind === 'passkey'}
                  <Button
                    kind="quiet"
                    small
                    onclick={() => {
                      naming = one.id;
                      name = one.label;
                    }}
                  >
                    {t('rename')}
                  </Button>
                {/if}
                <Button kind="quiet" small onclick={() => askToRemove(one)}>
                  {t('removeFactor')}
                </Button>
              </p>
            {/if}
          </div>
        </li>
      {/each}
    </ul>
  </Card>
  <ErrorText text={action.error || factors.error} />
  {#await hasPlatformAuthenticator() then lock}
    {#if lock}<Button wide onclick={() => (wanted = 'lock')}>{t('addLock')}</Button>{/if}
  {/await}
  <Button kind="quiet" wide onclick={() => (wanted = 'totp')}>{t('newFactor')}</Button>
  <Button kind="quiet" wide onclick={() => (wanted = 'recovery')}>{t('newRecoveryCodes')}</Button>
{/if}
{#if removing}
  {const factor = $derived(removing)}
  <FormDialog
    title={t('removeQuestion')}
    act={t('removeFactor')}
    cancel={t('cancel')}
    action={removal}
    onact={() => remove(factor)}
    onclose={() => (removing = null)}
  >
    <p><b>{t(`factor.${factor.kind}`)}</b><br />{describe(factor)}</p>
    <p>{t(factor.kind === 'recovery' ? 'removeCodesCost' : 'removeFactorCost')}</p>
  </FormDialog>
{/if}
<StepUp {action} />
<StepUp action={removal} />
{#if wanted}
  <FactorPrompt
    onclose={() => (wanted = null)}
    onproven={() => {
      adding = wanted;
      wanted = null;
    }}
  />
{/if}

<style>
  li {
    display: flex;
    gap: 14px;
    padding: 14px 18px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li > div {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: flex-start;
    gap: 4px;
  }
  li p {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
    width: 100%;
  }
</style>
