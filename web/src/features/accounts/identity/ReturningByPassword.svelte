<!-- The password alone, for a remembered member. Their second factor follows. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { FactorStep } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { entry } from '$texts/vi/entry';
  import { signIn } from '$texts/vi/sign-in';
  import CannotGetIn from './CannotGetIn.svelte';
  import { hasUnlockedHere } from './device-memory';
  import EntryForm from './EntryForm.svelte';
  import { forgetMember, type RememberedMember } from './remembered';
  import { returnPath } from './return-path';
  import TextButton from './TextButton.svelte';

  interface Props {
    member: RememberedMember;
    /** Why the password is asked for, if they expected to do without it. */
    why: string;
    onstep: (step: FactorStep) => void;
  }
  let { member, why, onstep }: Props = $props();
  const t = texts(entry);
  const s = texts(signIn);
  const action = new Action();
  let password = $state('');

  function submit() {
    if (!password) {
      action.error = s('passwordMissing');
      return;
    }
    const body = { phone: member.phone, password };
    void action.run(async () => onstep(await post('/api/sign-in/password', body)));
  }

  function onfill(person: { password: string }) {
    password = person.password;
  }
</script>

<EntryForm onsubmit={submit}>
  <h1>{t(returnPath().startsWith('/phien/') ? 'welcomeToSession' : 'welcomeBack')}</h1>
  <p class="second">{t('numberEnds', { name: member.name, digits: member.phone.slice(-3) })}</p>
  {#if why}<p role="alert">{why}</p>{/if}
  <!-- Tells a password manager whose password to offer. -->
  <input hidden readonly autocomplete="username" value={member.phone} />
  <Field
    label={s('password')}
    type="password"
    autocomplete="current-password"
    bind:value={password}
    error={action.error}
  />
  {#if hasUnlockedHere()}<p class="second">{t('thenUnlock')}</p>{/if}
  {#snippet buttons()}
    <TextButton onclick={forgetMember}>{t('changePerson')}</TextButton>
    {#if self.installation?.demo || self.installation?.sso_label}
      <Lazy of={() => import('./OtherWays.svelte')} given={{ onfill }} />
    {/if}
    <CannotGetIn member />
    <Button kind="primary" type="submit" wide busy={action.busy}>
      {t('iAm', { name: member.name })}
    </Button>
  {/snippet}
</EntryForm>
