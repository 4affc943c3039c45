/** Leaves out the parts of a schema that stand in the way of a check, unless the verdict could depend on them. */
import type { Draft, Refused } from '../draft.js'
import type { Run, Runs } from './runs.js'
import { Schema } from './schema.js'

const maxLeftOut = 20

/** What a schema may expect of its server, by the error without it. The first is that of Supabase. */
const prerequisites: readonly (readonly [RegExp, string])[] = [
  [
    /schema "auth" does not exist/,
    `create schema auth;
create table auth.users (id uuid primary key, email text, raw_user_meta_data jsonb);
create function auth.uid() returns uuid language sql as 'select null::uuid';
`,
  ],
  [/function uuid_generate_v\d\(\) does not exist/, 'create extension if not exists "uuid-ossp"'],
  [/type "citext" does not exist/, 'create extension if not exists citext'],
]

/** @returns `undefined` if the schema does not load, even without the statements that fail */
export async function loadSchema(draft: Draft, runs: Runs): Promise<{ draft: Draft; schema: Schema } | undefined> {
  const schema = await runs.schema(draft)
  if (schema instanceof Schema) return { draft, schema }
  const { refusal = '', cure } = schema
  const first = prerequisites.find(([error, sql]) => error.test(refusal) && !draft.schema.includes(sql))?.[1]
  if (first) return loadSchema({ ...draft, schema: [first, ...draft.schema] }, runs)
  if (cure?.kind !== 'mayFail' || draft.leftOut.length >= maxLeftOut) return undefined
  const { place, text } = cure
  const [reason] = cure.reason.split('. ')
  return loadSchema({ ...draft, leftOut: [...draft.leftOut, { place, reason, text }] }, runs)
}

/** The function of the trigger that a statement drops, or an empty text. */
export function droppedBy(addition: string, { catalog }: Schema): string {
  const drops = (name: string, table: string) =>
    [name, `"${name}"`].some((each) => addition === `drop trigger ${each} on ${table}`)
  return catalog.tables
    .flatMap(({ sql, triggers }) => triggers.filter(({ name }) => drops(name, sql)))
    .map((trigger) => trigger.function)
    .join('\n')
}

function tablesAfter(words: string, sql: string): string[] {
  const pattern = `\\b(?:${words})\\s+(?:only\\s+|if\\s+(?:not\\s+)?exists\\s+)*(?:[\\w"]+\\.)?("[^"]+"|\\w+)`
  return [...sql.matchAll(new RegExp(pattern, 'gi'))]
    .map(([, name]) => name.replaceAll('"', '').toLowerCase())
    .filter((name) => name !== 'set')
}

/** Takes back each repair that concerns a table of the run, so that the notebook shows the refusal. */
export function withNeededParts(draft: Draft, { statements }: Run, schema: Schema): Draft {
  const used = new Set(statements.flatMap(({ text }) => tablesAfter('from|join|into|update', text)))
  const constrains = ({ text, reason }: Refused) =>
    !/already exists|multiple primary keys/.test(reason) &&
    /\b(unique|primary key|exclude|check|create\s+(or replace\s+|constraint\s+)*trigger)\b/i.test(text) &&
    tablesAfter('table|on', text).some((table) => used.has(table))
  const writes = (addition: string) =>
    tablesAfter('into|update|delete\\s+from', droppedBy(addition, schema)).some((table) => used.has(table))
  if (!draft.leftOut.some(constrains) && !draft.additions.some(writes)) return draft
  return {
    ...draft,
    leftOut: draft.leftOut.filter((each) => !constrains(each)),
    additions: draft.additions.filter((each) => !writes(each)),
  }
}
