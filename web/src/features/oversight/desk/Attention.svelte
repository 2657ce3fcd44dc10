<!-- What needs attention in a cell: its register, its permit, its inbox items and its enrolments. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { day } from '$lib/i18n/format';
  import Card from '$lib/ui/Card.svelte';
  import { t } from '$texts/vi/officer';
  import { countEnrolments, type MemberEnrolment } from '../enrolment/enrolments';
  import type { InboxItem } from '../inbox/inbox.svelte';
  import { t as say, type CellRegister } from '../register/register';

  interface Props {
    register: CellRegister;
    members: MemberEnrolment[];
    waiting: InboxItem[];
    hall: string;
  }
  let { register, members, waiting, hall }: Props = $props();
  const PERMIT_WARNING_MS = 30 * 86_400_000;

  const items = $derived.by(() => {
    const found: (InboxItem & { warns?: boolean })[] = [];
    const href = '?phan=dang-vien';
    if (!register.intact)
      found.push({ title: say('title'), detail: say('damaged'), href, warns: true });
    if (!register.cell.changed_at) found.push({ title: say('title'), detail: say('unsent'), href });

    const permits = register.permits.filter((permit) => !permit.revoked_at);
    const end = Math.max(...permits.map(({ until }) => (until ? Date.parse(until) : Infinity)));
    if (Math.abs(end - Date.now()) < PERMIT_WARNING_MS)
      found.push({
        title: t('permit'),
        detail: t('permit.ends', { day: day(new Date(end)) }),
        href,
        warns: true,
      });

    const [first, ...more] = waiting;
    if (first && more.length)
      found.push({
        title: first.detail,
        detail: t('attention.more', { n: more.length }),
        href: '?phan=y-kien',
      });
    else if (first)
      found.push({ title: first.detail, detail: t('inbox.waiting'), href: first.href });

    const { enrolled, held, missing, all } = countEnrolments(members);
    const detail = t('enrolled', { n: enrolled, of: all });
    if (held) found.push({ title: t('held', { n: held }), detail, href: hall, warns: true });
    if (missing) found.push({ title: t('unenrolled', { n: missing }), detail, href: hall });
    return found;
  });
</script>

<Card>
  <h2>{t('attention')}</h2>
  {#each items as { title, detail, href, warns }, i (i)}
    <a {href}>
      <div>
        <p>{title}</p>
        <p class={['meta', { warns }]}>{detail}</p>
      </div>
      <ChevronRight size={20} />
    </a>
  {:else}
    <p class="meta">{t('attention.none')}</p>
  {/each}
</Card>

<style>
  h2 {
    margin: -4px 0 8px;
    font-size: 1.0625rem;
  }
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    font-size: 1rem;
    line-height: 1.35;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  .warns {
    color: var(--warn);
  }
</style>
