<!-- Tells a leader that a signer has left or may not sign, and passes the signature on. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { SessionUrl } from '$lib/api/routes';
  import type { IssuedDocument, IssuedDocuments } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { t } from './issued';

  type Impeded = NonNullable<IssuedDocument['impeded']>;
  interface Props {
    impeded: Impeded;
    /** Of the newest version in the API. */
    url: `${SessionUrl}/issued/${string}/${string}`;
    onchange: (now: IssuedDocuments) => void;
  }
  let { impeded, url, onchange }: Props = $props();
  /** What was on the screen when the button was pressed. */
  let asked = $state.raw<Impeded | null>(null);
  const action = new Action({ stepUp: true });

  async function pass(person: string) {
    const now = await post(`${url}/pass`, { person });
    asked = null;
    onchange(now);
  }
</script>

<Banner title={impeded.sentence} />
<Button wide onclick={() => (asked = impeded)}>{t('pass')}</Button>
{#if asked && !action.awaitingStepUp}
  {const { person, outcome } = $derived(asked)}
  <FormDialog
    title={t('pass')}
    act={t('pass.yes')}
    cancel={t('cancel')}
    {action}
    onact={() => pass(person)}
    onclose={() => (asked = null)}
  >
    <p>{outcome}</p>
    <p class="second">{t('pass.told')}</p>
  </FormDialog>
{/if}
<StepUp {action} />
