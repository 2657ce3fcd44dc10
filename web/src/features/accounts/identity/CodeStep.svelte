<!-- The second step of signing in: a passkey, a code from the app or the card, or a recovery
     code. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Clock from '@lucide/svelte/icons/clock';
  import User from '@lucide/svelte/icons/user-round';
  import Button from '$lib/ui/Button.svelte';
  import CodeInput from './CodeInput.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { post } from '$lib/api/client';
  import type { FactorKind, FactorStep, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { signIn } from '$texts/vi/sign-in';

  const LAST = 'factor';

  interface Props {
    step: Pick<FactorStep, 'name' | 'factors'> & Partial<FactorStep>;
    onback?: () => void;
    onenter: (me: Me, kind?: FactorKind) => void;
    /** Where the code is given: signing in, or proving it again while signed in. */
    path?: '/api/sign-in/factor' | '/api/me/factor';
    act?: string;
  }
  let { step, onback, onenter, path = '/api/sign-in/factor', act }: Props = $props();
  const t = texts(signIn);
  /** Given on this device the last time. */
  const wasLast = (one: { kind: FactorKind }) => one.kind === localStorage.getItem(LAST);
  // svelte-ignore state_referenced_locally
  let ways = $state.raw(step.factors);
  // svelte-ignore state_referenced_locally
  const easiest = ways.find((one) => one.kind === 'passkey') ?? ways.find(wasLast) ?? ways[0];
  let kind = $state(easiest?.kind);
  let code = $state('');
  const action = new Action();

  const left = $derived(30 - (Math.floor(reactiveNow() / 1000) % 30));

  /** This browser has no lock to ask for. */
  function onnone() {
    ways = ways.filter((one) => one.kind !== kind);
    kind = ways[0]?.kind;
  }

  function use(next: FactorKind) {
    kind = next;
    code = action.error = '';
  }

  async function submit(event?: SubmitEvent) {
    event?.preventDefault();
    if (action.busy || !kind || kind === 'passkey') return;
    if (kind !== 'recovery' && code.length < 6) {
      action.error = t('codeMissing');
      return;
    }
    const body = { kind, code: code.trim() };
    const entered = await action.run(async () => {
      const me = await post(path, body);
      localStorage.setItem(LAST, body.kind);
      onenter(me, body.kind);
    });
    if (!entered) code = '';
  }

  async function fill() {
    const mine = await (await import('./demo-fill')).demoPerson(step.name);
    if (mine) code = mine.code;
  }
</script>

{#if onback}
  <div class="person">
    <User size={24} /><span>{step.name}</span>
    <button onclick={onback}>{t('changePerson')}</button>
  </div>
{/if}
{#if kind && kind !== 'totp'}
  <Lazy of={() => import('./OtherFactor.svelte')} given={{ kind, ways, path, onenter, onnone }} />
{/if}
{#if kind && kind !== 'passkey'}
  <form onsubmit={submit} novalidate>
    {#if kind === 'totp'}
      <div>
        <h1>{t('codeTitle')}</h1>
        <p class="second">{t('codeLead')} <b>{self.installation?.name ?? 'Họp chi bộ'}</b>.</p>
      </div>
      <CodeInput label={t('codeLabel')} bind:value={code} error={action.error} />
      <p class="time">
        <Clock size={24} />
        <span>{t('codeTime')} <b>{t('codeSeconds', { seconds: left })}</b>{t('codeThen')}</span>
      </p>
    {:else if kind === 'card'}
      <CodeInput label={t('codeLabel')} bind:value={code} error={action.error} />
    {:else}
      <Field
        label={t('recoveryLabel')}
        bind:value={code}
        error={action.error}
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
      />
    {/if}
    <Button kind="primary" type="submit" wide busy={action.busy}>{act ?? t('enter')}</Button>
    {#if self.installation?.demo && kind === 'totp'}
      <Button kind="quiet" wide onclick={fill}>{t('demoFill')}</Button>
    {/if}
  </form>
{/if}
<Lazy of={() => import('./NoCode.svelte')} given={{ kind, ways, step, onuse: use }} />

<style>
  .person {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 14px;
    min-height: 58px;
    padding: 4px 8px 4px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
    font-weight: 600;
  }
  .person span {
    flex: 1;
  }
  .person button {
    min-height: 48px;
    padding: 6px 8px;
    border: 0;
    background: none;
    font-weight: 600;
    font-size: 1.0625rem;
    text-decoration: underline;
    text-underline-offset: 4px;
  }
  form {
    display: flex;
    flex-direction: column;
    gap: 20px;
  }
  form > :global(.wide + .why + .wide) {
    margin-top: -8px;
  }
  .time {
    display: flex;
    align-items: center;
    gap: 10px;
    margin-top: -6px;
  }
</style>
