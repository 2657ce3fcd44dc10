<!-- Hides the page, which stays mounted, and asks for the second factor. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import CodeStep from '$features/accounts/identity/CodeStep.svelte';
  import { idleLock } from '$texts/vi/idle-lock';

  const t = texts(idleLock);
  const step = { name: self.me?.name ?? '', enrol: false, factors: self.me?.factors ?? [] };
  const leaving = new Action();
  // A sign-in has one passkey challenge, which a hidden tab must not replace.
  let seen = $state(!document.hidden);

  function cover(dialog: HTMLDialogElement) {
    const root = document.documentElement;
    const focused = document.activeElement;
    const raise = () => {
      dialog.close();
      dialog.showModal();
      dialog.focus();
    };
    // A second Escape closes any dialog, and one that the page opens later makes this one inert.
    const observer = new MutationObserver(() => {
      raise();
      observer.takeRecords();
    });
    root.classList.add('idle-locked');
    raise();
    observer.observe(document.body, { subtree: true, attributeFilter: ['open'] });
    dialog.addEventListener('keydown', (event) => event.stopPropagation()); // the page's shortcuts
    return () => {
      observer.disconnect();
      root.classList.remove('idle-locked');
      dialog.close();
      if (focused instanceof HTMLElement) focused.focus();
    };
  }
</script>

<svelte:document onvisibilitychange={() => (seen ||= !document.hidden)} />

<dialog
  {@attach cover}
  class="idle-lock"
  tabindex="-1"
  aria-label={t('title')}
  oncancel={(event) => event.preventDefault()}
>
  <div>
    <header>
      <p><b>{t('title')}</b><br /><span class="second">{step.name}</span></p>
      <Button small busy={leaving.busy} onclick={() => leaving.run(() => self.signOut())}>
        {t('signOut')}
      </Button>
    </header>
    <ErrorText text={leaving.error} />
    {#if self.me?.member_id}<Button wide href="/">{t('asMember')}</Button>{/if}
    {#if seen && step.factors.length}
      <CodeStep {step} path="/api/me/factor" act={t('unlock')} onenter={(me) => self.take(me)} />
    {/if}
    {#if !step.factors.length}
      <p>{t('noFactor')}</p>
      <a href="/dang-nhap" target="_blank">{t('signIn')}</a>
    {/if}
  </div>
</dialog>

<style>
  :global(.idle-locked body :not(.idle-lock, .idle-lock *)) {
    visibility: hidden !important;
  }
  dialog {
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    padding: 24px;
    border: 0;
    outline: 0;
    background: var(--paper);
    color: var(--ink);
  }
  div {
    display: flex;
    flex-direction: column;
    gap: 16px;
    max-width: 472px;
    margin: 0 auto;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding-bottom: 16px;
    border-bottom: 1px solid var(--line);
  }
  a {
    padding: 12px 0;
  }
</style>
