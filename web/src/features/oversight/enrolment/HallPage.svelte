<!-- The page on which an officer enrols the phones of one cell. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import { cellPage } from '../portal/board';
  import HallEnrolment from './HallEnrolment.svelte';

  let { peer, cell }: { peer: string; cell: string } = $props();
  const t = texts(enrolOfficer);
  let cellName = $state('');
</script>

<WorkPage
  title={t('hall')}
  detail={cellName}
  back={cellPage({ peer_id: peer, cell_id: cell })}
  backLabel={t('hall.back')}
>
  <HallEnrolment {peer} {cell} onchange={(enrolments) => (cellName = enrolments.cell_name)} />
</WorkPage>
