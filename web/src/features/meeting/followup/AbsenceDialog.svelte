<!-- The dialog that states why an attendee was away. The times come from the log. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Radios from '$lib/ui/Radios.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ActDialog from '$features/session/console/ActDialog.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { t } from '$texts/vi/closing-check';
  import type { Absence } from '$features/session/types';

  interface Props {
    controller: ConsoleController;
    away: Absence;
    title: string;
    onclose: () => void;
  }
  let { controller, away, title, onclose }: Props = $props();
  const { person, since, choices, ...stated } = untrack(() => away);
  const options = choices.map((value) => ({ value, label: t(`cause.${value}`) }));
  let cause = $state<string>(choices.find((one) => stated.explained && one === stated.cause) ?? '');
  let reason = $state(stated.reason);
  const body = () => (cause ? { person, since, cause, reason } : t('cause.missing'));
</script>

<ActDialog {controller} {title} command="explain-absence" {body} {onclose}>
  <Radios label={t('cause')} {options} bind:value={cause} />
  <Field label={t('reason')} bind:value={reason} maxlength={300} />
  <CharacterNotice text={reason} />
</ActDialog>
