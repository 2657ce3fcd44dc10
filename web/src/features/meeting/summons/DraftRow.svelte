<!-- A draft resolution among a session's papers, as a link. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import FilePen from '@lucide/svelte/icons/file-pen-line';
  import { texts } from '$lib/i18n';
  import { member } from '$texts/vi/member';

  let { href, title, open }: { href: string; title: string; open: boolean } = $props();
  const t = texts(member);
</script>

<a {href}>
  <FilePen size={24} />
  <span>
    <b>{title}</b>
    <span class="meta">{t(open ? 'draftOpen' : 'draft')}</span>
  </span>
  <ChevronRight size={20} />
</a>

<style>
  a {
    display: flex;
    align-items: center;
    gap: 14px;
    min-height: 60px;
    padding: 12px 18px;
    text-decoration: none;
  }
  a > span {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    overflow-wrap: anywhere;
  }
</style>
