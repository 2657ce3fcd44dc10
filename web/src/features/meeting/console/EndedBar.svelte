<!-- The bar after the session has ended: the documents that are still owed. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { t } from '$texts/vi/chair';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { confirmationOf } from '$features/session/confirmation.svelte';
  import { signingStep } from '$features/documents/issuing/signing-step';
  import { standing } from '$features/documents/issuing/issued';

  const SEALING_MS = 2000;
  const SIGNING_MS = 30_000;

  let { view }: { view: SessionView } = $props();
  const closing = texts(roomSheets);
  const id = $derived(view.id);
  const opened = $derived(!!view.opened_at);
  const issued = resource(() => (opened ? get(`/api/sessions/${id}/issued`) : null));
  issued.poll(() => (issued.value?.sealing ? SEALING_MS : SIGNING_MS));

  const due = $derived(signingStep(issued.value));
  const owed = $derived(
    issued.value?.documents.filter((one) => one.owed && standing(one).kind !== 'ok') ?? [],
  );
  const title = $derived.by(() => {
    if (!opened) return t('ended.convene');
    if (!due) return t('ended.making');
    if (due.kind === 'others') return t('ended.waits', { name: due.signer });
    return owed.length ? t('ended.owed', { n: owed.length }) : t('ended.signed');
  });
  const detail = $derived.by(() => {
    const at = issued.value?.due_at;
    if (!owed.length) return issued.error;
    const names = [...new Set(owed.map((one) => one.title))].join(', ');
    return at ? t('ended.owed.due', { names, time: clock(at), day: day(at) }) : names;
  });
  const signs = $derived(opened && (!due || due.kind === 'sign'));
  const confirmation = confirmationOf(() => id);
  /** The page that signs leads on to confirming. */
  const confirms = $derived(signs || confirmation.answered ? null : confirmation.page);
</script>

<NextStepBar {title} {detail}>
  {#snippet others()}
    {#if signs || confirms}
      <Button kind="quiet" href="/phien/{id}/sau-hop">{t('ended.open')}</Button>
    {/if}
  {/snippet}
  {#snippet step()}
    {#if signs}
      <Button kind="primary" href="/phien/{id}/ky">{t('ended.sign')}</Button>
    {:else if confirms}
      <Button kind="primary" href={confirms.href} target="_blank">{closing('confirm')}</Button>
    {:else if opened}
      <Button kind="primary" href="/phien/{id}/sau-hop">{t('ended.open')}</Button>
    {:else}
      <Button kind="primary" href="/">{t('ended.home')}</Button>
    {/if}
  {/snippet}
</NextStepBar>
