<!-- A member's form for an opinion, and what they have sent. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { opinions as words } from '$texts/vi/opinions';
  import Exchange from './Exchange.svelte';

  interface Props {
    to: '' | 'committee.';
    opinions: components['schemas']['Opinion'][];
    onsend: (text: string) => Promise<unknown>;
    /** Stands below the form. */
    children: Snippet;
  }
  let { to, opinions, onsend, children }: Props = $props();
  const t = texts(words);
  const action = new Action();
  let text = $state('');
  let sent = $state(false);

  const own = $derived(opinions.filter((opinion) => !opinion.device_doubted));
  const doubted = $derived(opinions.filter((opinion) => opinion.device_doubted));

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    sent = await action.run(() => onsend(text));
    if (sent) text = '';
  }

  keepUnsent(
    () => `opinion/${to}`,
    () => text,
    (kept) => (text = kept),
  );
</script>

<form onsubmit={submit}>
  <Field label={t(`${to}write`)} hint={t(`${to}who`)} rows={4} maxlength={2000} bind:value={text} />
  <ErrorText text={action.error} />
  <Button kind="primary" type="submit" wide busy={action.busy}>{t(`${to}send`)}</Button>
  {#if sent && !text}<p role="status">{t('done')}</p>{/if}
</form>
{@render children()}
{#if own.length}<h2>{t('own')}</h2>{/if}
{#each own as opinion (opinion.id)}<Card><Exchange {opinion} /></Card>{/each}
{#if doubted.length}
  <h2>{t('doubted')}</h2>
  <div class="meta">{t('doubted.why')}</div>
{/if}
{#each doubted as opinion (opinion.id)}<Card><Exchange {opinion} /></Card>{/each}

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  p {
    color: var(--ok);
    font-weight: 600;
  }
</style>
