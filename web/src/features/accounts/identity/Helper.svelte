<!-- The helper whom staff call when signing in fails. -->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone';
  import { texts } from '$lib/i18n';
  import { phone } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import { operator } from '$texts/vi/operator';

  const t = texts(operator);
</script>

{#if self.installation?.helper_phone}
  {const number = $derived(phone(self.installation.helper_phone))}
  <a href="tel:{self.installation.helper_phone}">
    <Phone size={24} />
    <span>
      <span class="what">{t('callHelp', { phone: number })}</span>
      <span class="meta">{self.installation.helper_name}</span>
    </span>
  </a>
{/if}

<style>
  a {
    display: flex;
    align-items: center;
    gap: 16px;
    min-height: 56px;
    text-decoration: none;
  }
  a > span {
    display: flex;
    flex-direction: column;
    line-height: 1.42;
  }
  .what {
    font-weight: 500;
  }
</style>
