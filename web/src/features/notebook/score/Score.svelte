<!-- The score as claimed, and whether the session has agreed to it. -->
<script lang="ts">
  import { t } from '$texts/vi/course';
  import ScoreLines from './ScoreLines.svelte';
  import type { Work } from '$features/session/types';

  let { score }: { score: NonNullable<Work['score']> } = $props();
</script>

<ScoreLines lines={score.lines} />
<p role="status">
  {t(`grade.${score.grade}`)}
  {t(score.agreed ? 'score.agreed' : 'score.claimed')}
</p>
