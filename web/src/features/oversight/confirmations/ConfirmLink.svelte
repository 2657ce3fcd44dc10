<!-- The confirmation page for the token after `#`. Opening another link there loads no new page. -->
<script lang="ts">
  import Confirm from './Confirm.svelte';

  let token = $state(location.hash.slice(1));
</script>

<svelte:window onhashchange={() => (token = location.hash.slice(1))} />

{#key token}
  <Confirm {token} />
{/key}
