<!-- Tells everybody that telephones are connected. The chair can hold them from here. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { telephone } from '$texts/vi/telephone';

  /** Only a console gives `onhold`. */
  let { view, onhold }: { view: SessionView; onhold?: (held: boolean) => void } = $props();
  const t = texts(telephone);

  const namesAt = (...stages: string[]) =>
    (view.telephones?.calls ?? [])
      .filter(({ stage }) => stages.includes(stage))
      .map(({ stage, person }) =>
        stage === 'identifying'
          ? t('unknown')
          : stage === 'interrupted'
            ? t('cutOff', { name: view.people.find((member) => member.id === person)?.name ?? '' })
            : (view.people.find((member) => member.id === person)?.name ?? ''),
      )
      .join(', ');
  const listening = $derived(namesAt('identifying', 'attending', 'interrupted'));
  const held = $derived(namesAt('held'));
  const waiting = $derived(namesAt('waiting'));

  const holdActions = (hold: boolean) =>
    onhold && view.may.includes('hold-telephones') && view.telephones?.hold !== 'matter'
      ? [{ label: t(hold ? 'hold' : 'resume'), press: () => onhold(hold) }]
      : [];
</script>

{#if listening}
  <PostNotice
    priority="info"
    title={t('connected', { names: listening })}
    text={t('carrier')}
    actions={view.motion?.state === 'open' ? [] : holdActions(true)}
  />
{/if}
{#if held}
  <PostNotice priority="info" title={t('onHold', { names: held })} actions={holdActions(false)} />
{/if}
{#if waiting && onhold}<PostNotice priority="info" title={t('calling', { names: waiting })} />{/if}
