/** Types of a member's record. */
import type { components } from '$lib/api/schema';

export type MemberRecord = components['schemas']['MemberRecord'];
