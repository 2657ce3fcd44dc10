<!-- The second step of signing in: a passkey, a code from the app or the card, or a recovery
     code. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CodeInput from './CodeInput.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { post } from '$lib/api/client';
  import type { FactorKind, FactorStep, Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { signIn } from '$texts/vi/sign-in';

  const LAST = 'factor';

  interface Props {
    step: Pick<FactorStep, 'name' | 'factors'> & Partial<FactorStep>;
    onenter: (me: Me, kind?: FactorKind) => void;
    /** Where the code is given: signing in, or proving it again while signed in. */
    path?: '/api/sign-in/factor' | '/api/me/factor';
    act?: string;
  }
  let { step, onenter, path = '/api/sign-in/factor', act }: Props = $props();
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

{#if kind}
  <Lazy of={() => import('./FactorHeading.svelte')} given={{ kind, ways, path, onenter, onnone }} />
{/if}
{#if kind && kind !== 'passkey'}
  <form onsubmit={submit} novalidate>
    {#if kind !== 'recovery'}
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
  form {
    display: flex;
    flex-direction: column;
    gap: 20px;
  }
  form > :global(.wide + .why + .wide) {
    margin-top: -8px;
  }
</style>
