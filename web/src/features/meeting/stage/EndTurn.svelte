<!-- The button on the speaker's tile that ends this speaker's turn. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { roomStage } from '$texts/vi/room-stage';

  let { person, onend }: { person: string; onend: (person: string) => void } = $props();
  const t = texts(roomStage);
</script>

<!-- The next speaker gets a new button, which has neither the focus nor a press that has begun. -->
{#key person}
  <button type="button" data-control="end-turn" onclick={() => onend(person)}>
    {t('endTurn')}
  </button>
{/key}

<style>
  button {
    flex: none;
    min-height: 48px;
    padding: 2px 14px;
    border: 0;
    border-radius: var(--r-small);
    background: var(--on-stage);
    color: var(--stage);
    font-size: min(1rem, 21px);
    font-weight: 600;
    line-height: 1.2;
  }
</style>
