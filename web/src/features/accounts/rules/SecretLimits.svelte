<!-- What secret ballots on devices do not promise. A body reads it before allowing them. -->
<script lang="ts">
  import { forRecord, t } from '$texts/vi/secret-ruling';

  let { printed = false }: { printed?: boolean } = $props();
  const LIMITS = ['page', 'watched', 'unanimous', 'operator', 'review'] as const;
  const say = (key: 'limits' | 'promise' | `limit.${(typeof LIMITS)[number]}`) =>
    printed ? forRecord(key) : t(key);
</script>

<section>
  <h3>{say('limits')}</h3>
  <p>{say('promise')}</p>
  <ul>
    {#each LIMITS as limit (limit)}<li>{say(`limit.${limit}`)}</li>{/each}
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
