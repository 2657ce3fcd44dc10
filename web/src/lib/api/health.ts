/** The server's readiness check, `/readyz`, whose body the schema does not describe. */
import { request } from './client';

interface Readiness {
  status: string;
  checks: Record<string, string>;
  sign_in?: string;
}

/** A server that is not ready answers 503 with the same body. */
export const getReadiness = () =>
  request('/readyz', {}, (response) => response.json() as Promise<Readiness>);
