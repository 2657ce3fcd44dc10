<!-- Signs a document: by password, by a token at the server, or with the signer's own program. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import type { IssuedDocuments } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { t } from './issued';
  import SecretField from './SecretField.svelte';
  import { needsSecret } from './signing-secret';

  type Way = NonNullable<IssuedDocuments['ways']>[number];
  interface Props {
    title: string;
    ways: Way[];
    /** The address of the file that the signer's own program signs. */
    pdf: string;
    onsecret: (way: 'server' | 'token', secret: string) => Promise<unknown>;
    onfile: (form: FormData) => Promise<unknown>;
    onclose: () => void;
    children: Snippet;
  }
  let { title, ways, pdf, onsecret, onfile, onclose, children }: Props = $props();
  // svelte-ignore state_referenced_locally
  let way = $state<Way>(ways[0] ?? 'outside');
  let secret = $state('');
  let file = $state.raw<File | undefined>();
  const action = new Action({ stepUp: true });
  const working = $derived(t(way === 'outside' ? 'outside.busy' : 'sign.busy'));

  /** A password must never be tried as a PIN. */
  function choose(other: Way | '') {
    way = other || way;
    secret = action.error = '';
  }

  async function sign() {
    if (way === 'outside' && file) {
      const form = new FormData();
      form.set('file', file);
      await onfile(form);
    } else if (way !== 'outside' && (secret || !needsSecret(way))) {
      await onsecret(way, secret);
    } else {
      action.error = t(way === 'outside' ? 'outside.missing' : 'secret.missing');
      return;
    }
    onclose();
  }
</script>

{#if !action.awaitingStepUp}
  <FormDialog
    title={t('sign.title', { title })}
    act={action.busy ? working : t(way === 'outside' ? 'outside.yes' : 'sign.yes')}
    cancel={t('cancel')}
    {action}
    onact={sign}
    {onclose}
  >
    <p class="sr" role="status">{action.busy ? working : ''}</p>
    {@render children()}
    {#if ways.length > 1}
      <Select
        label={t('sign.way')}
        options={ways.map((value) => ({ value, label: t(`way.${value}`) }))}
        bind:value={() => way, choose}
      />
    {/if}
    {#if way === 'outside'}
      <Button wide href={pdf} download="">{t('outside.get')}</Button>
      <p>{t('outside.sign')}</p>
      <label>
        <input
          type="file"
          accept="application/pdf,.pdf"
          onchange={(event) => (file = event.currentTarget.files?.[0])}
        />
        <b>{t('outside.choose')}</b>
        {#if file}<span class="meta">{file.name}</span>{/if}
      </label>
    {:else}
      <SecretField {way} bind:value={secret} />
    {/if}
  </FormDialog>
{/if}
<StepUp {action} />

<style>
  label {
    position: relative;
    display: grid;
    padding: 14px;
    border: 1.5px dashed var(--line-strong);
    border-radius: var(--r-control);
    text-align: center;
    overflow-wrap: anywhere;
  }
  label:focus-within {
    outline: 3px solid var(--ink);
  }
  input {
    position: absolute;
    top: 0;
    left: 0;
    width: 100%;
    height: 100%;
    opacity: 0;
    cursor: pointer;
  }
</style>
