/** The server's models of the month. */
import type { components } from '$lib/api/schema';

type S = components['schemas'];

export type MonthView = S['MonthView'];
export type MonthTask = S['MonthTask'];
export type MonthSession = S['MonthSession'];
export type MonthNote = S['MonthNote'];
export type ReplyCounts = S['ReplyCounts'];
export type Absences = S['Absences'];
export type AbsenceRequest = S['AbsenceRequest'];
