<!-- Leads a member to the one way back for every mishap. Staff are told whom to call instead. -->
<script lang="ts">
  import CircleHelp from '@lucide/svelte/icons/circle-question-mark';
  import { router } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { operator } from '$texts/vi/operator';
  import Helper from './Helper.svelte';
  import { returnPath } from './return-path';

  interface Props {
    /** Left out while nobody knows who it is. A committee's installation has only staff. */
    member?: boolean;
    primary?: boolean;
  }
  let { member, primary = false }: Props = $props();
  const t = texts(operator);
  const ENTRY_PAGES = /^\/(dang-nhap|mot-lan)/;
  const wanted = ENTRY_PAGES.test(router.path) ? returnPath() : router.path + router.search;
  const query = wanted === '/' ? '' : `?ve=${encodeURIComponent(wanted)}`;
</script>

{#if member ?? self.installation?.kind !== 'committee'}
  <Button kind={primary ? 'primary' : 'quiet'} wide href="/khong-vao-duoc{query}">
    {#snippet icon()}<CircleHelp size={24} />{/snippet}
    {t('cannotGetIn')}
  </Button>
{:else}
  <Helper />
{/if}
