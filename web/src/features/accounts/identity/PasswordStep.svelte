<!-- The first step of signing in: phone number and password. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import OtherLanguage from '$lib/ui/OtherLanguage.svelte';
  import { post } from '$lib/api/client';
  import type { FactorStep, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { phone as grouped } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import { Remembered } from '$lib/state/remembered.svelte';
  import { signIn } from '$texts/vi/sign-in';

  let { onstep, onenter }: { onstep: (step: FactorStep) => void; onenter: (me: Me) => void } =
    $props();
  const t = texts(signIn);
  // Kept for the tab, because changing the language reloads the page.
  const typed = new Remembered('typed-number', '', 'tab');
  let password = $state('');
  const action = new Action();
  let wrong = $state({ phone: '', password: '' });

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    wrong = {
      phone: typed.value.trim() ? '' : t('phoneMissing'),
      password: password ? '' : t('passwordMissing'),
    };
    action.error = '';
    if (wrong.phone || wrong.password) return;
    const body = { phone: typed.value.replace(/\s/g, ''), password };
    await action.run(async () => {
      onstep(await post('/api/sign-in/password', body));
      typed.forget();
    });
  }

  function onfill(mine: { phone: string; password: string }) {
    typed.value = mine.phone;
    password = mine.password;
    action.error = wrong.phone = wrong.password = '';
  }
</script>

<div class="head">
  <h1>{t('title')}</h1>
  {#if self.installation?.passkey_alone || self.installation?.passwords_to_choose}
    <Lazy of={() => import('./PasskeyAlone.svelte')} given={{ onenter }} />
  {/if}
  <p class="second">{t('lead')}</p>
</div>
<form onsubmit={submit} novalidate>
  <Field
    label={t('phone')}
    type="tel"
    inputmode="tel"
    autocomplete="username"
    onblur={() => (typed.value = grouped(typed.value))}
    bind:value={typed.value}
    error={wrong.phone}
  />
  <Field
    label={t('password')}
    type="password"
    autocomplete="current-password"
    bind:value={password}
    error={wrong.password || action.error}
  />
  <Button kind="primary" type="submit" wide busy={action.busy}>{t('enter')}</Button>
  {#if self.installation?.demo || self.installation?.sso_label}
    <Lazy of={() => import('./OtherWays.svelte')} given={{ onfill }} />
  {/if}
</form>
<Lazy of={() => import('./CannotGetIn.svelte')} given={{}} />
<OtherLanguage />

<style>
  .head {
    padding-top: 20px;
  }
  form {
    display: flex;
    flex-direction: column;
    gap: 24px;
  }
  form > :global(.wide + .why + .wide) {
    margin-top: -10px;
  }
</style>
