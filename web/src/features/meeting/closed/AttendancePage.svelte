<!-- The attendance chart for the cell's leaders. -->
<script lang="ts">
  import Attendance from '$features/recordings/attendance/Attendance.svelte';
  import Viewer from '$features/recordings/playback/Viewer.svelte';
  import { Viewing } from '$features/recordings/playback/viewing.svelte';

  let { id, unrecorded }: { id: string; unrecorded: boolean } = $props();
  const viewing = new Viewing(() => `/api/sessions/${id}`);
</script>

<main>
  <Viewer {viewing} compact panelOnly={unrecorded}><Attendance {viewing} {unrecorded} /></Viewer>
</main>

<style>
  main {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    padding: 12px;
  }
</style>
