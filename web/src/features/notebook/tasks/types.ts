/** Types of tasks and the reports on them. */
import type { components } from '$lib/api/schema';

export type Task = components['schemas']['TaskShown'];
