/** `npm run check` judges this file: each expected error fails it if the types let the call pass. */
import { expectTypeOf, test } from 'vitest';
import { del, get, post } from '../src/lib/api/client';
import type { DossierUrl, SessionUrl } from '../src/lib/api/routes';
import type { Films, Members, SessionDetail } from '../src/lib/api/types';

test('the URL decides the types of request and response', () => {
  const calls = (id: string, base: SessionUrl | DossierUrl, anything: string) => {
    expectTypeOf(get(`/api/cells/${id}/members`)).resolves.toEqualTypeOf<Members>();
    expectTypeOf(get(`/api/sessions/${id}`)).resolves.toEqualTypeOf<SessionDetail>();
    expectTypeOf(get(`${base}/films?x=1`)).resolves.toEqualTypeOf<Films>();
    // @ts-expect-error no such route
    void get(`/api/sessions/${id}/flims`);
    // @ts-expect-error only a dossier has this route
    void get(`${base}/copy`);
    // @ts-expect-error not a method of this route
    void del('/api/me');
    // @ts-expect-error a string may be anything
    void get(anything);
    // @ts-expect-error the body is missing
    void post('/api/me/password');
    // @ts-expect-error a field is missing
    void post('/api/me/password', { old_password: '' });
  };
  expectTypeOf(calls).toBeFunction();
});
