<!-- What secret ballots on devices do not promise. A body reads it before allowing them. -->
<script lang="ts">
  import { t } from '$texts/vi/secret-ruling';

  const LIMITS = ['page', 'watched', 'unanimous', 'operator', 'review'] as const;
</script>

<section>
  <h3>{t('limits')}</h3>
  <p>{t('promise')}</p>
  <ul>
    {#each LIMITS as limit (limit)}<li>{t(`limit.${limit}`)}</li>{/each}
  </ul>
</section>

<style>
  section {
    padding: 12px 16px;
    border-radius: var(--r-small);
    background: var(--sunken);
    font-size: 1rem;
  }
  h3 {
    font-size: 1.0625rem;
  }
  ul {
    margin: 4px 0 0;
    padding-left: 20px;
    list-style: disc;
  }
</style>
