/** The changes of a draft that are worth a trial, given what its run has done. The likeliest come first. */
import {
  type Draft,
  isId,
  normal,
  objectText,
  type Scalar,
  type Slot,
  slotMark,
  sourceOf,
  type Template,
  uuid,
} from '../draft.js'
import { idFor, passwords } from '../names.js'
import { lookupsOf } from './lookups.js'
import { droppedBy } from './repairs.js'
import { cellsFor, withRow, withRows } from './rows.js'
import type { Command, Run } from './runs.js'
import { isNumeric, isTime, type Schema, valuesFor } from './schema.js'

type Change = (draft: Draft) => Draft

const withSlots = (draft: Draft, valueFor: (slot: Slot) => Scalar | undefined): Draft => ({
  ...draft,
  slots: draft.slots.map((slot) => ({ ...slot, value: valueFor(slot) ?? slot.value })),
})

const uuidFor = ({ value, name }: Slot): string =>
  String(value).includes('-') ? String(value) : uuid(Number(value) || idFor(name))

/** Gives each argument whose type leaves that open the type of the columns with its name. */
export function fitted(draft: Draft, schema: Schema): Draft {
  return withSlots(draft, (slot) => {
    const named = schema.columns.filter(({ name }) => normal(name) === normal(slot.name))
    const columns = named.length === 0 && isId(slot.name) ? schema.columns.filter(({ name }) => name === 'id') : named
    const mostly = (test: (column: (typeof columns)[0]) => unknown) => 2 * columns.filter(test).length > columns.length
    if (!slot.accepts || /-/.test(String(slot.value))) return undefined
    if (mostly(({ type }) => type === 'uuid')) return uuidFor(slot)
    if (mostly(isNumeric)) return Number(slot.value) ? undefined : slot.accepts === 'any' ? 1 : '1'
    if (mostly(({ type }) => type === 'bool')) return slot.accepts === 'any' || undefined
    if (mostly(isTime)) return '2030-01-03'
    const labels = columns.flatMap((column) => column.labels ?? [])
    if (labels.length > 0 && !labels.includes(String(slot.value))) return labels[0]
    return columns.length > 0 ? String(slot.value).slice(0, columns[0].length ?? undefined) : undefined
  })
}

/** A change of a password to itself would hide its races. */
export function withNewPassword(draft: Draft): Draft {
  const names = draft.slots.filter(({ value }) => value === passwords.old).map(({ name }) => name)
  const [old, fresh] = [/old|current|prev/i, /new/i].map((word) => names.filter((name) => word.test(name)))
  const isNew = (name: string) =>
    fresh.length > 0 ? /new|confirm|repeat/i.test(name) : old.length > 0 && !old.includes(name)
  return withSlots(draft, ({ name, value }) => (value === passwords.old && isNew(name) ? passwords.new : undefined))
}

/** Any other variable may be a part of the race. */
const ignorable = /log|schema|valid|metric|dto|body|input|params|config|client|pool|prisma|redis|^db$/i

/** What a refusal asks for, or what may have caused it. */
export function* curesFor(run: Run, schema: Schema): Generator<Draft> {
  const { draft, cure } = run
  if (cure?.kind === 'changeRows' && cure.table)
    return yield* otherCells(draft, schema, (key, { checks }) => key === cure.table && checks.length > 0)
  if (cure?.kind === 'declareRandom') yield { ...draft, isRandom: true }
  // Only a handler with a web service is told which route it lacks.
  if (cure?.kind === 'addWebService') yield { ...draft, web: { 'https://example.com': [] } }
  if (cure?.kind === 'addRoute' && cure.origin.startsWith('http')) {
    const servers = Object.fromEntries(Object.entries(draft.web).filter(([, routes]) => routes.length > 0))
    yield { ...draft, web: { ...servers, [cure.origin]: [...(draft.web[cure.origin] ?? []), cure.route] } }
  }
  if (cure?.kind === 'ignoreVariable' && ignorable.test(cure.variable))
    yield { ...draft, ignore: [...draft.ignore, cure.variable] }
  if (cure?.kind === 'joinAddresses')
    yield { ...draft, addresses: [...new Set([...draft.addresses, ...cure.addresses])] }
  if (cure?.kind === 'replaceStatement') {
    const { addition } = cure
    if (addition && !draft.additions.includes(addition) && !guarding.test(droppedBy(addition, schema)))
      yield { ...draft, additions: [...draft.additions, addition] }
  } else if (cure?.kind !== 'replaceCommand') yield* otherSetups(run)
}

/** A trigger that does this may be what prevents a race. */
const guarding = /\braise\s+(?!notice|log|info|debug|warning)|\bfor\s+(update|share)|lock\b/i

/** Sets environment variables and replaces modules: first those that an error names, and then all. */
export function* otherSetups({ draft, refusal, end, printed }: Run, onlyNamed = false): Generator<Draft> {
  const said = [refusal, end, printed].join('\n').replace('NEXT_REDIRECT', 'next/navigation')
  const words = new Set(said.split(/[^\w$]+/))
  const unset = Object.keys(draft.variables).filter((name) => !draft.environment.includes(name))
  const kept = draft.replaceable.filter(({ specifier }) => !draft.replaced.includes(specifier))
  const setting = (names: string[]) => ({ ...draft, environment: [...draft.environment, ...names] })
  const replacing = (some: typeof kept) => ({
    ...draft,
    replaced: [...draft.replaced, ...some.map((each) => each.specifier)],
  })
  const named = unset.filter((name) => words.has(name))
  // Some code names only the first variable that it lacks, and each would cost a run.
  if (named.length > 0 && draft.environment.length > 4) yield setting(unset)
  yield setting(named)
  const isNamed = (word: string) => (/\W/.test(word) ? said.includes(word) : words.has(word))
  const blamed = kept.filter((each) => each.words.some(isNamed))
  // A package is the smaller loss.
  for (const each of blamed.toReversed()) yield replacing([each])
  if (onlyNamed) return
  yield replacing(kept.filter(({ specifier }) => !specifier.startsWith('.')))
  yield setting(unset)
  for (const each of kept.filter(
    ({ specifier, words }) =>
      specifier.startsWith('.') && /auth|session|jwt|token|require|verify|validate|assert|ensure/i.test(words.join()),
  ))
    yield replacing([each])
  yield replacing(kept)
}

/** Adds what the run has looked for in vain: first all of it, then each part, and then all but one. */
export function* moreData({ draft, statements, commands }: Run, schema: Schema): Generator<Draft> {
  const changes = new Map<string, Change>()
  const add = (table: string, cells: ReturnType<typeof cellsFor>) =>
    changes.set(JSON.stringify([table, cells]), (given) => withRow(given, schema, table, cells))
  for (const statement of statements) {
    const { error, rowCount } = statement
    const key = error?.code === '23503' && schema.foreignKeys.find(({ name }) => name === error.constraint)
    const values = /\)=\((.*)\) is not present/.exec(error?.detail ?? '')?.[1].split(', ')
    if (key && values) add(key.parent, cellsFor(schema, key.parent, key.parentColumns, values))
    for (const { table, cells } of error ? [] : lookupsOf(statement, schema, draft))
      if (rowCount === 0 || !draft.rows[table]) add(table, cells)
  }
  const keys = commands.flatMap((command) => keysFor(command, draft))
  const withKey = (key: string, value: Template) => (given: Draft) => ({
    ...given,
    keys: { ...given.keys, [key]: value },
  })
  for (const [key, [first]] of keys) if (!changes.has(key)) changes.set(key, withKey(key, first))
  const all = [...changes.values()]
  const applied = (some: Change[]) => some.reduce((given, change) => change(given), draft)
  yield applied(all)
  for (const change of all) yield change(draft)
  if (all.length > 2) for (const change of all) yield applied(all.filter((each) => each !== change))
  for (const [key, values] of keys) for (const value of values.slice(1)) yield withKey(key, value)(draft)
}

/** The key that a command has missed, with values to try. */
function keysFor({ words: [name, ...args], reply }: Command, { clues, slots, keys }: Draft): [string, Template[]][] {
  const [key, member] = /^EVAL/.test(name) ? (Number(args[1]) > 0 ? args.slice(2) : []) : args
  const isMiss = [reply].flat().every((each) => !each || each < 0) || /^(H?DECR|HINCR|EVAL)/.test(name)
  if (key === undefined || Object.hasOwn(keys, key) || !isMiss) return []
  const json = clues.json ? [`JSON.stringify(${clues.json})`] : []
  const given = slots.filter(({ name }) => /code|otp|token|pin/i.test(name)).map(({ value }) => sourceOf(String(value)))
  const hash = (fields: readonly string[], value: string) =>
    objectText(
      fields.map((field) => [
        field,
        sourceOf(String(clues.literals[normal(field)]?.find((each) => typeof each === 'string') ?? value)),
      ]),
    )
  const item = sourceOf(/MEMBER|SCORE|RANK|REM$/.test(name) ? member : '1')
  if (/^(GET|MGET|EXISTS|DECR|DEL|EVAL)/.test(name)) return [[key, [...json, "'1'", ...given, "'100'"]]]
  if (name.startsWith('H')) {
    const fields = name === 'HGETALL' ? clues.hashFields : name === 'HMGET' ? args.slice(1) : [member]
    return [[key, ['1', '100', '0'].map((value) => hash(fields.length > 0 && fields[0] ? fields : ['id'], value))]]
  }
  if (/^(L(POP|RANGE|LEN|INDEX|MOVE)|RPOP)/.test(name)) return [[key, [`[${json[0] ?? item}]`]]]
  if (/^S(ISMEMBER|MEMBERS|POP|CARD|REM|RANDMEMBER)/.test(name)) return [[key, [`new Set([${item}])`]]]
  return /^Z(SCORE|RANGE|REVRANGE|POP|CARD|RANK|REM$)/.test(name) ? [[key, [`new Map([[${json[0] ?? item}, 1]])`]]] : []
}

/** Changes the arguments that PostgreSQL could not read. */
export function* otherTypes({ draft, statements, end }: Run, schema: Schema): Generator<Draft> {
  const message = statements.find(({ error }) => error?.code.startsWith('22'))?.error?.message ?? ''
  const [, type = '', text] = /for (?:type|enum) (.+): "(.*)"$/.exec(message) ?? []
  if (!type && /uuid/i.test(end))
    return yield withSlots(draft, (slot) => (slot.accepts && isId(slot.name) ? uuidFor(slot) : undefined))
  const suspects = draft.slots.filter(({ accepts, value }) => accepts && String(value) === text)
  const label = schema.columns.find((column) => column.type === type.replaceAll('"', ''))?.labels?.[0]
  const valueFor = (slot: Slot) =>
    type === 'uuid'
      ? uuidFor(slot)
      : (label ?? (/^(date|time)/.test(type) ? '2030-01-03' : type === 'json' ? '{}' : '1'))
  // Where one id is a UUID, most are.
  const ids = type === 'uuid' ? draft.slots.filter(({ accepts, name }) => accepts && isId(name)) : []
  for (const some of [ids, suspects.filter(({ name }) => isId(name)), ...suspects.map((each) => [each])])
    yield withSlots(draft, (slot) => (some.includes(slot) ? valueFor(slot) : undefined))
}

/** Changes one cell or one argument. Each gets its second value before any gets its third. */
export function* otherValues({ draft, statements, end }: Run, schema: Schema): Generator<Draft> {
  const said = normal(end)
  const sql = statements
    .filter(({ tree }) => !tree.InsertStmt)
    .map(({ text }) => text.replace(/^\s*select\b.*?\bfrom\b/is, ''))
    .join(' ')
  const isUsed = (name: string) => draft.clues.read.includes(normal(name)) || sql.split(/\W+/).includes(name)
  const tables = statements.flatMap(({ text }) => text.split(/\W+/))
  const options = [
    ...cellOptions(
      draft,
      schema,
      (table, { name, isKey }) => tables.includes(table.replace(/.*\./, '')) && !isKey && isUsed(name),
    ).reverse(),
    ...draft.slots.flatMap((slot, at) => {
      const isInUse = [
        ...draft.run,
        ...draft.constants.map(({ value }) => value),
        ...Object.values(draft.keys),
        ...draft.replaceable
          .filter(({ specifier }) => draft.replaced.includes(specifier))
          .map(({ exports }) => exports),
      ].some((text) => text.includes(slotMark(at)))
      const others = !isInUse ? [] : slot.value === uuid(1) ? [uuid(2)] : slot.others
      return {
        name: slot.name,
        rank: isId(slot.name) ? 2 : 1,
        drafts: others
          .filter((each) => each !== slot.value)
          .map((value) => ({ ...draft, slots: draft.slots.with(at, { ...slot, value }) })),
      }
    }),
  ]
  const rankOf = ({ name, rank }: Options) => (said.includes(normal(name)) ? -1 : rank)
  yield* inRounds(options.sort((a, b) => rankOf(a) - rankOf(b)))
}

interface Options {
  readonly name: string
  /** The lower, the more often such a value decides what a function does. */
  readonly rank: number
  readonly drafts: readonly Draft[]
}

type ColumnTest = (table: string, column: Schema['columns'][number]) => boolean

const otherCells = (draft: Draft, schema: Schema, test: ColumnTest) => inRounds(cellOptions(draft, schema, test))

function* inRounds(options: readonly Options[]): Generator<Draft> {
  for (let round = 0; options.some(({ drafts }) => drafts[round]); round++)
    for (const { drafts } of options) if (drafts[round]) yield drafts[round]
}

function cellOptions(draft: Draft, schema: Schema, test: ColumnTest): Options[] {
  return Object.entries(draft.rows).flatMap(([table, rows]) =>
    schema
      .columnsOf(table)
      .filter((column) => test(table, column))
      .map((column) => {
        const { name } = column
        const isDefault = (value: unknown) =>
          rows[0][name] === undefined && (column.default === String(value) || column.default?.startsWith(`'${value}'`))
        const values = valuesFor(column, draft).filter(
          (each) => each !== undefined && each !== rows[0][name] && !isDefault(each),
        )
        const isDeciding = column.labels || column.type === 'bool' || Object.hasOwn(draft.clues.literals, normal(name))
        const drafts = values.map((value) =>
          withRows(draft, schema, table, rows.with(0, { ...rows[0], [name]: value as Scalar })),
        )
        return { name, rank: isDeciding || (isNumeric(column) && !isId(name)) ? 0 : isTime(column) ? 1 : 2, drafts }
      }),
  )
}
