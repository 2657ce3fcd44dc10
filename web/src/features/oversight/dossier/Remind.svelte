<!-- Sends the committee's link again to the members who have not answered. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { Witnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { Resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { witnesses } from '$texts/vi/witnesses';

  interface Props {
    id: string;
    list: Resource<Witnesses>;
    primary?: boolean;
  }
  let { id, list, primary = false }: Props = $props();
  const t = texts(witnesses);
  const action = new Action();
  const remind = () =>
    action.run(
      async () => (list.value = await post(`/api/officer/sessions/${id}/witnesses/reminder`)),
    );
</script>

{#if list.value?.to_remind}
  <Button
    kind={primary ? 'primary' : 'second'}
    blocked={list.value.no_reminder}
    busy={action.busy}
    onclick={remind}
  >
    {t('remind', { n: list.value.to_remind })}
  </Button>
  <ErrorText text={action.error} />
{/if}
