// Writes src/lib/api/schema.ts from the server's OpenAPI document, which comes on standard input.
import { writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import openapiTS, { astToString, COMMENT_HEADER } from 'openapi-typescript';

const TARGET = new URL('../src/lib/api/schema.ts', import.meta.url);
const document = JSON.parse(await text(process.stdin));
const { schemas } = document.components;

/** The names of all schemas that `part` refers to, directly or not. */
function referenced(part, names = new Set()) {
  for (const [, name] of JSON.stringify(part).matchAll(/#\/components\/schemas\/([^"]+)/g)) {
    if (!names.has(name)) referenced(schemas[name], names.add(name));
  }
  return names;
}

// The generator makes a field with a default required. That is right for responses only.
const operations = Object.values(document.paths).flatMap(Object.values);
const inResponses = referenced(operations.map((operation) => operation.responses));
for (const name of referenced(operations.map((operation) => operation.requestBody))) {
  if (inResponses.has(name)) continue;
  for (const field of Object.values(schemas[name].properties ?? {})) delete field.default;
}

writeFileSync(TARGET, COMMENT_HEADER + astToString(await openapiTS(document)));
