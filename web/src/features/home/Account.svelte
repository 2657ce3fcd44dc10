<!-- The account page: this device, signed-in devices, password, second factors. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { resource } from '$lib/state/resource.svelte';
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { del, get, post } from '$lib/api/client';
  import type { SignInListed } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { phone } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import { go } from '$lib/browser/router.svelte';
  import { holdsPart } from '$features/secret_ballots/protocol/parts';
  import { board } from '$texts/vi/board';
  import { member } from '$texts/vi/member';
  import { entry } from '$texts/vi/entry';
  import ThisDevice from '$features/notebook/app/ThisDevice.svelte';
  import OwnData from '$features/notebook/privacy/OwnData.svelte';
  import Factors from '$features/accounts/identity/Factors.svelte';
  import SignInHistory from '$features/accounts/identity/SignInHistory.svelte';
  import SsoLink from '$features/accounts/identity/SsoLink.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import OtherLanguage from '$lib/ui/OtherLanguage.svelte';
  import ThemeChoice from './ThemeChoice.svelte';

  const t = texts(member);
  const e = texts(entry);
  const b = texts(board);
  const signIns = resource(() => get('/api/me/sign-ins'));
  const list = $derived(signIns.value?.sign_ins ?? []);
  const onBoard = resource(() => holdsPart(self.me?.account_id));
  const signingOut = new Action({ concurrent: true });
  const saving = new Action({ stepUp: true });
  const trouble = $derived(signingOut.error || signIns.error);
  let done = $state('');

  let old = $state('');
  let fresh = $state('');

  const revoke = (one: SignInListed) =>
    signingOut.run(async () => {
      await del(`/api/me/sign-ins/${one.id}`);
      done = t('revoked');
      void signIns.reload();
    });

  function savePassword(event: SubmitEvent) {
    event.preventDefault();
    if (fresh.length < 10) {
      saving.error = e('passwordShort');
      return;
    }
    void saving.run(async () => {
      await post('/api/me/password', { old_password: old, new_password: fresh });
      old = fresh = '';
      done = t('passwordSaved');
      self.take(await get('/api/me'));
      void signIns.reload();
    });
  }

  const leave = () =>
    signingOut.run(async () => {
      await self.signOut();
      go('/dang-nhap', { replace: true });
    });
</script>

{#if trouble}<Banner title={trouble} urgent />{/if}
{#if done}
  <Banner kind="ok" title={done}>{#snippet icon()}<Check size={22} />{/snippet}</Banner>
{/if}
<main class="page">
  <div>
    <h1>{t('accountTitle')}</h1>
    <p class="second">{self.me?.name}, {phone(self.me?.phone ?? '')}</p>
    {#each self.me?.roles ?? [] as held (held)}
      {const where = $derived(held.cell_name ?? (self.me?.has_bodies && held.body_name))}
      <p class="meta">{t(`role.${held.role}`)}{where ? `, ${where}` : ''}</p>
    {/each}
  </div>

  <OwnData />
  <ThisDevice />
  <ThemeChoice />
  <OtherLanguage />

  <section>
    <h2>{t('signIns')}</h2>
    <Card rows>
      <ul>
        {#each list as one (one.id)}
          <li>
            <Smartphone size={24} />
            <span>
              <b>{one.device}</b>
              <span class="meta">
                {#if one.current}{t('thisDevice')}{:else}{t('lastSeen', {
                    when: `${clock(one.last_seen_at)}, ${day(one.last_seen_at)}`,
                  })}{/if}
              </span>
              {#if !one.current}
                <Button kind="quiet" small onclick={() => revoke(one)}>{t('revoke')}</Button>
              {/if}
            </span>
          </li>
        {/each}
      </ul>
    </Card>
  </section>

  {#if signIns.value?.history.length}
    <section><SignInHistory attempts={signIns.value.history} /></section>
  {/if}

  <section>
    <h2>{t('password')}</h2>
    <form onsubmit={savePassword} novalidate>
      {#if self.me?.has_password === false}
        <p class="second">{e('noPasswordLead')}</p>
      {:else}
        <Field
          label={t('oldPassword')}
          type="password"
          autocomplete="current-password"
          bind:value={old}
        />
      {/if}
      <Field
        label={t('newPassword')}
        type="password"
        autocomplete="new-password"
        bind:value={fresh}
        error={saving.error}
      />
      <Button type="submit" wide busy={saving.busy}>{t('savePassword')}</Button>
    </form>
  </section>

  {#if self.installation?.sso_label}
    <section>
      <SsoLink
        label={self.installation.sso_label}
        ondone={(said) => {
          done = said;
          void signIns.reload();
        }}
      />
    </section>
  {/if}

  <section>
    <h2>{t('factors')}</h2>
    <p class="second">{t('factorsLead')}</p>
    <Factors
      ondone={(said) => {
        done = said;
        window.scrollTo(0, 0); // the banner is at the top of the page
        void signIns.reload();
      }}
    />
  </section>
  {#if onBoard.value}<Banner title={b('holdsPart')}>{b('holdsPartWhy')}</Banner>{/if}
  <Button kind="quiet" wide onclick={leave}>{t('signOut')}</Button>
</main>
<StepUp action={saving} />

<style>
  section,
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding-top: 8px;
  }
  li {
    display: flex;
    gap: 14px;
    padding: 14px 18px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li > span {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 4px;
  }
</style>
