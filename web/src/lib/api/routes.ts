/** Types that bind a URL to its route in the generated schema, and so to its request and response. */
import type { paths } from './schema';

type Method = 'get' | 'post' | 'put' | 'delete';

/** `/api/cells/{id}` becomes `/api/cells/${string}`. */
type Pattern<Route> = Route extends `${infer Head}{${string}}${infer Rest}`
  ? `${Head}${string}${Pattern<Rest>}`
  : Route;

/** A parameter is one segment, so a URL has as many slashes as its route. */
type Slashes<Url> = Url extends `${string}/${infer Rest}` ? `/${Slashes<Rest>}` : '';

type Operations<M extends Method> = {
  [Route in keyof paths]: paths[Route][M] extends { responses: unknown }
    ? { pattern: Pattern<Route>; slashes: Slashes<Route>; operation: paths[Route][M] }
    : never;
}[keyof paths];

type Matching<Candidate, Path, Depth> = Candidate extends {
  pattern: infer Shape;
  slashes: Depth;
  operation: infer Found;
}
  ? Path extends Shape
    ? Found
    : never
  : never;

type Operation<M extends Method, Url> = Url extends `${infer Path}?${string}`
  ? Matching<Operations<M>, Path, Slashes<Path>>
  : Matching<Operations<M>, Url, Slashes<Url>>;

type Unknown<M extends Method, Url> = Url extends unknown
  ? [Operation<M, Url>] extends [never]
    ? Url
    : never
  : never;

type Json<Message> = Message extends { content: { 'application/json': infer Body } } ? Body : never;

type BodyOf<Found> = Found extends { requestBody: infer Request } ? [body: Json<Request>] : [];

/** `Rest` where the URL is a route of the server; otherwise arguments that no call can give. */
export type IfRoute<M extends Method, Url, Rest extends unknown[]> = [Unknown<M, Url>] extends [
  never,
]
  ? Rest
  : [noSuchRoute: never];

/** The arguments after the URL: the route's JSON body, if it takes one. */
export type BodyArguments<M extends Method, Url> = IfRoute<M, Url, BodyOf<Operation<M, Url>>>;

export type ResponseOf<M extends Method, Url> =
  Operation<M, Url> extends { responses: { 200: infer Ok } } ? Json<Ok> : never;

/** A session at its own cell, and its dossier at the upper committee. Many routes exist under both. */
export type SessionUrl = `/api/sessions/${string}`;
export type DossierUrl = `/api/officer/sessions/${string}`;

export const isOfficerUrl = <Url extends string>(
  url: Url,
): url is Extract<Url, `/api/officer/${string}`> => url.startsWith('/api/officer/');
