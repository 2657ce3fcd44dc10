<!-- Moves the chosen cells of a body to another. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, post } from '$lib/api/client';
  import type { ManagedBody } from '$lib/api/types';
  import BodyPicker from './BodyPicker.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { bodies } from '$texts/vi/bodies';
  import StepUp from '../identity/StepUp.svelte';
  import { decidedToday } from './changes';
  import DecisionFields from './DecisionFields.svelte';

  interface Props {
    all: ManagedBody[];
    body: ManagedBody;
    cells: { peer_id: string; cell_id: string }[];
    ondone: (waits: boolean) => void;
    onclose: () => void;
  }
  let { all, body, cells, ondone, onclose }: Props = $props();
  const t = texts(bodies);
  const action = new Action({ stepUp: true });
  let target = $state('');
  let decision = $state(decidedToday());

  async function save() {
    if (!target || !decision.day) {
      throw new ApiError('missing', t(target ? 'change.no_day' : 'change.no_body'), 400);
    }
    const moved = await post(`/api/admin/bodies/${target}/cells`, { ...decision, cells });
    ondone(moved.awaits_approval);
  }
</script>

<FormDialog
  wide
  title={t('cells.move', { n: cells.length })}
  act={t('change.do')}
  cancel={t('cancel')}
  {action}
  onact={save}
  {onclose}
>
  <BodyPicker
    label={t('cells.target')}
    bodies={all}
    only={(id) => id !== body.id}
    bind:value={target}
  />
  <p class="second">{t(`cells.help.${self.installation?.kind ?? 'cell'}`)}</p>
  <DecisionFields bind:decision />
</FormDialog>
<StepUp {action} />
