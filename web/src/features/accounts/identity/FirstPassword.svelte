<!-- For a member without a password who may no longer sign in by unlocking alone. -->
<script lang="ts">
  import type { Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { entry } from '$texts/vi/entry';
  import CannotGetIn from './CannotGetIn.svelte';
  import EntryForm from './EntryForm.svelte';
  import NewPasswordField from './NewPasswordField.svelte';
  import { describeUnlockFailure } from './unlocking';

  interface Props {
    why: string;
    unlock: (newPassword: string) => Promise<Me>;
    onenter: (me: Me) => void;
    onclose: () => void;
  }
  let { why, unlock, onenter, onclose }: Props = $props();
  const t = texts(entry);
  const action = new Action({ describe: describeUnlockFailure });
  let password = $state('');

  function save() {
    if (password.length < 10) action.error = t('passwordShort');
    else void action.run(() => unlock(password).then(onenter));
  }
</script>

<Sheet label={t('firstPasswordTitle')} {onclose}>
  <EntryForm onsubmit={save}>
    <h1>{t('firstPasswordTitle')}</h1>
    <p class="second">{why}</p>
    <NewPasswordField bind:value={password} error={action.error} />
    {#snippet buttons()}
      <CannotGetIn member />
      <Button kind="primary" type="submit" wide busy={action.busy}>{t('linkSave')}</Button>
    {/snippet}
  </EntryForm>
</Sheet>
