<!-- The bar of a closed session's page: what is still to be written, signed or delivered. -->
<script lang="ts">
  import type { IssuedDocuments, SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { desk } from '$texts/vi/desk';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { confirmationOf } from '$features/session/confirmation.svelte';
  import { undelivered } from '$features/session/undelivered';
  import { signingStep } from '$features/documents/issuing/signing-step';

  interface Props {
    id: string;
    view: SessionView;
    issued: IssuedDocuments | null;
  }
  let { id, view, issued }: Props = $props();
  const delivery = $derived(view.delivery);
  const t = texts(desk);
  const closing = texts(roomSheets);
  const confirmation = confirmationOf(() => id);
  const { page, answered } = $derived(confirmation);
  const owed = $derived(signingStep(issued));
  const list = $derived(`/phien/${id}/van-ban`);
  const { title, detail, refused } = $derived.by(() => {
    const plain = (title: string, detail: string) => ({ title, detail, refused: false });
    const due = issued?.due_at;
    if (delivery.review?.asks) return plain(t('after.step.correct'), t('after.step.correct.line'));
    const warning = undelivered(view);
    if (warning && delivery.error) return { ...warning, refused: true };
    if (owed && owed.kind !== 'signed')
      return plain(
        t(`after.step.${owed.kind}`, { titles: owed.titles, name: owed.signer }),
        due ? t('after.step.due', { time: clock(due), day: day(due) }) : '',
      );
    if (warning) return { ...warning, refused: true };
    if (!delivery.receipt) return plain(t('after.step.wait'), t('after.step.wait.line'));
    if (owed) return plain(t('after.step.signed'), t('after.step.done.line'));
    return plain(t('after.step.done'), t('after.step.done.line'));
  });
</script>

<NextStepBar
  label={t('after.step')}
  {title}
  detail={answered ? `${closing('answered')} ${detail}` : detail}
  {refused}
>
  {#snippet step()}
    {#if delivery.review?.asks}
      <!-- The answer is written on this page. -->
    {:else if owed?.kind === 'sign'}
      <Button kind="primary" href="/phien/{id}/ky">{t('after.sign.one')}</Button>
    {:else if owed?.kind === 'write'}
      <Button kind="primary" href="{list}/{owed.first}">{t('after.sign')}</Button>
    {:else}
      <Button href={list}>{t('after.signed')}</Button>
      {#if page && !answered}
        <Button kind="primary" href={page.href} target="_blank">{closing('confirm')}</Button>
      {/if}
    {/if}
  {/snippet}
</NextStepBar>
