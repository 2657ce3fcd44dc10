<!-- One button and unlocking, for a remembered member who needs no password. -->
<script lang="ts">
  import Fingerprint from '@lucide/svelte/icons/fingerprint-pattern';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { untrack } from 'svelte';
  import type { Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { entry } from '$texts/vi/entry';
  import CannotGetIn from './CannotGetIn.svelte';
  import EntryForm from './EntryForm.svelte';
  import FirstPassword from './FirstPassword.svelte';
  import Illustration from './Illustration.svelte';
  import { forgetMember, type RememberedMember } from './remembered';
  import { returnPath } from './return-path';
  import TextButton from './TextButton.svelte';
  import { describeUnlockFailure, prepareUnlockAlone } from './unlocking';

  interface Props {
    member: RememberedMember;
    onenter: (me: Me) => void;
    onpassword: (why: string) => void;
  }
  let { member, onenter, onpassword }: Props = $props();
  const t = texts(entry);
  const action = new Action({ describe: describeUnlockFailure });
  const unlock = prepareUnlockAlone(untrack(() => member.accountId));
  const choosing = $derived(action.code === 'password_to_choose');
  const othersPasskey = $derived(action.code === 'passkey_of_other');
  const failed = $derived(!!action.error && !choosing);

  async function enter() {
    await action.run(() => unlock().then(onenter));
    if (action.code === 'passkey_needs_password') onpassword(t('passwordNowNeeded'));
  }

  function stopChoosing() {
    action.code = '';
    action.error = '';
  }
</script>

<EntryForm onsubmit={enter}>
  <h1>{t(returnPath().startsWith('/phien/') ? 'welcomeToSession' : 'welcomeBack')}</h1>
  {#if othersPasskey}
    <Banner urgent title={action.error} />
  {:else if failed}
    <Banner urgent title={action.code ? action.error : t('deviceNotIn')} />
    <Illustration icon={Smartphone}>{t('mishaps')} <b>{t('secretaryHelps')}</b></Illustration>
  {:else}
    <Illustration icon={Fingerprint}>{t('lockWillAsk')}</Illustration>
  {/if}
  {#snippet buttons()}
    {#if othersPasskey}
      <TextButton onclick={forgetMember}>{t('changePerson')}</TextButton>
      <CannotGetIn member />
      <Button kind="primary" type="submit" wide>{t('unlockAgain')}</Button>
    {:else if failed}
      <TextButton onclick={() => onpassword('')}>{t('usePassword')}</TextButton>
      <Button kind="quiet" type="submit" wide>{t('unlockAgain')}</Button>
      <CannotGetIn member primary />
    {:else}
      <TextButton onclick={forgetMember}>{t('changePerson')}</TextButton>
      <CannotGetIn member />
      <Button kind="primary" type="submit" wide busy={action.busy}>
        {t('iAm', { name: member.name })}
      </Button>
    {/if}
  {/snippet}
</EntryForm>
{#if choosing}
  <FirstPassword why={action.error} {unlock} {onenter} onclose={stopChoosing} />
{/if}
