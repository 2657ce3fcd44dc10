<!-- The page of a one-time link: first administrator, new member, or an approved reset. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { inApp } from '$lib/browser/in-app';
  import InApp from '$lib/ui/InApp.svelte';
  import { entry } from '$texts/vi/entry';
  import { signIn } from '$texts/vi/sign-in';
  import EntryPage from './EntryPage.svelte';
  import Helper from './Helper.svelte';

  const t = texts(signIn);
  const e = texts(entry);
  // Behind the #, so that it reaches no server's log; taken out of the address at once.
  const token = location.hash.slice(1);
  /** Whoever sets the installation up says who they are; all others are known already. */
  const first = location.search === '?dau-tien';
  // Not inside Zalo and its kind, whose way out to a browser takes the address along.
  if (token && !inApp(navigator.userAgent)) history.replaceState(null, '', location.pathname);

  let name = $state('');
  let phone = $state('');
  let password = $state('');
  let again = $state('');
  let wrong = $state({ password: '', again: '' });
  const action = new Action();
  let done = $state(false);

  async function save(event: SubmitEvent) {
    event.preventDefault();
    wrong = {
      password: password.length < 10 ? e('passwordShort') : '',
      again: password === again ? '' : e('passwordsDiffer'),
    };
    if (wrong.password || wrong.again) return;
    await action.run(async () => {
      await post('/api/one-time-link', {
        token,
        new_password: password,
        ...(first ? { name: name.trim(), phone: phone.trim() } : {}),
      });
      history.replaceState(null, '', location.pathname);
      done = true;
    });
  }
</script>

<EntryPage>
  {#if done}
    <h1>{e('linkDone')}</h1>
    <p class="second">{e('linkDoneLead')}</p>
    <Button kind="primary" wide href="/dang-nhap">{t('enter')}</Button>
  {:else if !token}
    <h1>{e('linkNone')}</h1>
    <p class="second">{e('linkNoneLead')}</p>
    <Helper />
  {:else}
    <InApp />
    <h1>{e('linkTitle')}</h1>
    <p class="second">{first ? e('linkFirst') : e('linkLead')}</p>
    <form onsubmit={save} novalidate>
      {#if first}
        <Field label={e('linkName')} autocomplete="name" bind:value={name} />
        <Field label={e('linkPhone')} type="tel" autocomplete="username" bind:value={phone} />
      {/if}
      <Field
        label={e('newPassword')}
        type="password"
        autocomplete="new-password"
        bind:value={password}
        error={wrong.password}
      />
      <Field
        label={e('newPasswordAgain')}
        type="password"
        autocomplete="new-password"
        bind:value={again}
        error={wrong.again || action.error}
      />
      {#if action.code === 'link_unknown'}
        <Button kind="primary" wide href="/dang-nhap">{t('enter')}</Button>
      {:else}
        <Button kind="primary" type="submit" wide busy={action.busy}>{e('linkSave')}</Button>
      {/if}
    </form>
  {/if}
</EntryPage>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 20px;
  }
</style>
