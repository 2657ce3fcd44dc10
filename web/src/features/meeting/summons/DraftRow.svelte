<!-- A draft resolution or an item's text among a session's papers, as a link. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import FilePen from '@lucide/svelte/icons/file-pen-line';

  let { href, title, detail }: { href: string; title: string; detail: string } = $props();
</script>

<a {href}>
  <FilePen size={24} />
  <span>
    <b>{title}</b>
    <span class="meta">{detail}</span>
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
