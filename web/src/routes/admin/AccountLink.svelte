<!-- The link to the account page, for users who skip the home page. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { member } from '$texts/vi/member';
</script>

<Button small kind="quiet" href="/tai-khoan">{texts(member)('account')}</Button>
