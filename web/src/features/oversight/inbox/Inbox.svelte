<!-- The officer's inbox: explanations, petitions, opinions, due summaries and access requests. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { access } from '$texts/vi/access';
  import { t } from '$texts/vi/officer';
  import GrantList from '$features/accounts/access/GrantList.svelte';
  import { useInbox } from './inbox.svelte';
  import InboxPage from './InboxPage.svelte';
  import Items from './Items.svelte';

  const inbox = useInbox();
</script>

<InboxPage>
  <ErrorText text={inbox.error} />
  <Items items={inbox.items} />
  {#if inbox.loaded && !inbox.items.length}<p class="second">{t('inbox.none')}</p>{/if}
  {#if inbox.grants.value?.grants.length}
    <h2>{texts(access)('grant.title')}</h2>
    <GrantList grants={inbox.grants.value} ondecided={inbox.grants.reload} />
  {/if}
</InboxPage>
