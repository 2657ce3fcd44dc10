<!-- Enrolment of an authenticator app: QR code, first code, recovery codes. -->
<script lang="ts">
  import { resource } from '$lib/state/resource.svelte';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CodeInput from './CodeInput.svelte';
  import RecoveryCodeList from './RecoveryCodeList.svelte';
  import { get, post } from '$lib/api/client';
  import type { FactorStep, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { groups } from '$lib/i18n/written';
  import { entry } from '$texts/vi/entry';
  import { signIn } from '$texts/vi/sign-in';

  interface Props {
    step: Pick<FactorStep, 'name'>;
    onback?: () => void;
    onenter: (me: Me) => void;
  }
  let { step, onback, onenter }: Props = $props();
  const t = texts(signIn);
  const e = texts(entry);
  const totp = resource(() => post('/api/sign-in/totp'));
  const secret = $derived(totp.value);
  let codes = $state.raw<string[]>([]);
  let code = $state('');
  const action = new Action();
  const wrong = $derived(action.error || totp.error);

  async function confirm(event: SubmitEvent) {
    event.preventDefault();
    if (action.busy) return;
    if (code.length < 6) {
      action.error = t('codeMissing');
      return;
    }
    const confirmed = await action.run(async () => {
      ({ codes } = await post('/api/sign-in/totp/confirm', { kind: 'totp', code }));
    });
    if (!confirmed) code = '';
  }

  const done = () => action.run(async () => onenter(await get('/api/me')));
</script>

{#if codes.length}
  <RecoveryCodeList {codes} error={wrong} busy={action.busy} ondone={done} />
{:else}
  <div>
    <h1>{e('enrolTitle')}</h1>
    <p class="second">{step.name}. {e('enrolLead')}</p>
  </div>
  <ol class="steps">
    <li>{e('enrolStep1')}</li>
    <li>
      {e('enrolStep2')}
      {#if secret}
        <!-- Drawn by our own server, from nothing a person typed. -->
        <!-- eslint-disable-next-line svelte/no-at-html-tags -->
        <div class="qr" role="img" aria-label={e('qr')}>{@html secret.qr_svg}</div>
        <p>
          {e('enrolSame')} <a class="app" href={secret.uri}>{e('enrolSameAct')}</a>
        </p>
        <p class="meta">{e('enrolSecret')}</p>
        <p class="secret">{groups(secret.secret)}</p>
      {/if}
    </li>
    <li>
      {e('enrolStep3')}
      <form onsubmit={confirm} novalidate>
        <CodeInput label={t('codeLabel')} bind:value={code} error={wrong} />
        <Button kind="primary" type="submit" wide busy={action.busy}>{e('enrolConfirm')}</Button>
      </form>
    </li>
  </ol>
  {#if onback}<Button kind="quiet" wide onclick={onback}>{e('otherWays')}</Button>{/if}
{/if}

<style>
  .steps {
    display: flex;
    flex-direction: column;
    gap: 20px;
    counter-reset: step;
  }
  .steps > li {
    counter-increment: step;
    padding-top: 16px;
    border-top: 1px solid var(--line);
  }
  .steps > li::before {
    content: counter(step) '. ';
    font-weight: 600;
  }
  .qr {
    width: 240px;
    max-width: 100%;
    margin: 16px 0;
    padding: 8px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--page);
  }
  .qr :global(svg) {
    display: block;
    width: 100%;
    height: auto;
  }
  .app {
    display: inline-flex;
    align-items: center;
    min-height: 48px;
    font-weight: 600;
  }
  .secret {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  form {
    display: flex;
    flex-direction: column;
    gap: 16px;
    margin-top: 16px;
  }
</style>
