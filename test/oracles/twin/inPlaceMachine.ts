/**
 * Random machines in the style of the guide to modelling: `enqueueActions` with ordinary statements that change the
 * context in place. They are source text, because the product reads a machine's source.
 */
import { enqueueActions } from 'xstate'
import { Random } from '../../../server/engine/search/random.js'
import { Dice, type Happening } from './case.js'
import type { Run } from './compare.js'

/** The statements of the entry action and of each event's action. */
export interface InPlaceCase {
  readonly entry: readonly string[]
  readonly on: Readonly<Record<string, readonly string[]>>
  readonly script: readonly Happening[]
}

const firstContext = `() => ({
  log: [], queue: [], rows: [[], []], index: new Map(), open: new Set(), owners: new Map(), table: {},
  current: null, deferred: [], seen: [], serial: 0,
})`

class Statements extends Dice {
  get slot(): string {
    return this.one(['0', '1', '3', '(event.slot ?? 2)'])
  }

  get name(): string {
    return this.one(["'a'", "'b'"])
  }

  /** A list of entries. */
  get list(): string {
    return this.one(['context.log', 'context.log', 'context.queue', 'context.rows[0]', 'context.rows[1]'])
  }

  /** An entry, or nothing. Many are equal without being the same. */
  get entry(): string {
    return this.one([
      '{ n: 0, acks: new Set(), tags: [] }',
      'event.entry',
      'event.entry',
      'event.entries?.[1]',
      `${this.list}[${this.slot}]`,
      `${this.list}.at(-1)`,
      `${this.list}.find((each) => each?.n === 0)`,
      `${this.list}.shift()`,
      `context.index.get(${this.slot})`,
      `context.table[${this.name}]`,
      'context.current',
      'context.current && { ...context.current }',
      'context.deferred[0]?.entry',
      '[...context.open][0]?.entry',
      '[...context.owners.keys()].at(-1)?.entry',
    ])
  }

  /** Puts `entry` somewhere. The serial number keeps items, keys and timers distinct. */
  get storing(): string {
    return this.one([
      `${this.list}.push(entry)`,
      `${this.list}.unshift(entry)`,
      `${this.list}[${this.slot}] = entry`,
      `context.index.set(${this.slot}, entry)`,
      `context.table[${this.name}] = entry`,
      'context.current = entry',
      'enqueue.assign({ current: entry })',
      'context.open.add({ serial: context.serial++, entry })',
      '{ const job = { serial: context.serial++, entry }; context.open.add(job); context.owners.set(job, entry.tags) }',
      `enqueue.raise({ type: 'due', serial: context.serial++, entry }, { delay: ${this.one([100, 200])} })`,
      "enqueue.sendTo(system.get('p1'), { type: 'late', serial: context.serial++, entry }, { delay: 200 })",
    ])
  }

  get using(): string {
    return this.one([
      'entry.n++',
      'entry.n = 1 - entry.n',
      `entry.acks.add(${this.name})`,
      'entry.acks.clear()',
      'entry.tags.push(entry.n)',
      `entry.tags[${this.slot}] = 1`,
      'entry.tags = context.current?.tags ?? []',
      `context.seen.push(${this.list}.indexOf(entry), entry === context.current)`,
      "enqueue.sendTo(system.get('p1'), { type: 'told', entry, log: context.log })",
    ])
  }

  get onCollections(): string {
    return this.one([
      `${this.list} = ${this.list}`,
      `${this.list} = ${this.list}.slice(${this.one([0, 1])})`,
      `${this.list} = [...${this.list}]`,
      `${this.list} = event.entries ?? []`,
      `${this.list} = structuredClone(${this.list})`,
      `${this.list}.length = ${this.slot}`,
      `${this.list}.reverse()`,
      `${this.list}.splice(1, 1)`,
      `delete ${this.list}[${this.slot}]`,
      `${this.list}.forEach((each) => each && each.n++)`,
      `context.seen.push(${this.list}.every(Boolean), Object.keys(${this.list}).join())`,
      'context.rows = event.rows ?? Array(2).fill([])',
      'context.deferred.push(event)',
      'Object.assign(context.table, event.table)',
      `delete context.table[${this.name}]`,
      `context.index.delete(${this.slot})`,
      'for (const each of context.index.values()) each.n++',
      'for (const job of context.open) if (job.entry.n > 0) context.seen.push(context.owners.delete(job))',
      'for (const tags of context.owners.values()) tags.push(2)',
    ])
  }

  statement(): string {
    if (this.is(30)) return this.onCollections
    const uses = this.some(1, 3, () => (this.is(55) ? this.storing : this.using))
    return `{ const entry = ${this.entry}; if (entry) { ${uses.join('; ')} } }`
  }

  event(type: string): Happening['event'] {
    const entry = () => ({ n: 0, acks: new Set(), tags: [] })
    const entries = this.is(50) ? [entry(), entry()] : Object.assign([], { 1: entry() })
    const more = this.one([{ entries }, { rows: [[], []] }, { table: { a: entry(), b: entry() } }])
    return Object.assign({ type, slot: this.one([0, 1, 2]), entry: entry() }, more)
  }
}

export function randomInPlaceCase(seed: number): InPlaceCase {
  const dice = new Statements(new Random(seed, 'in place'))
  const statements = (least: number, most: number) => dice.some(least, most, () => dice.statement())
  return {
    entry: statements(0, 3),
    on: {
      a: statements(2, 4),
      b: statements(1, 4),
      c: statements(1, 3),
      due: [`const { entry } = event; ${dice.using}`],
    },
    script: dice.some(6, 10, () => ({ after: dice.one([0, 0, 1, 2]), event: dice.event(dice.one(['a', 'b', 'c'])) })),
  }
}

function sourceOf({ entry = [], on = {} }: InPlaceCase): string {
  const action = (statements: readonly string[]) =>
    `enqueueActions(({ context, event, enqueue, system }) => { ${statements.join('; ')} })`
  const transitions = Object.entries(on).map(([type, statements]) => `${type}: { actions: ${action(statements)} }`)
  return `{ context: ${firstContext}, entry: ${action(entry)}, on: { ${transitions} } }`
}

/** The product takes longer to look up a new script than to run a machine, so the next seeds share the script. */
const machinesPerScript = 50
let configs = new Map<string, object>()

export function runOf(seed: number, term: InPlaceCase): Run {
  if (!configs.has(sourceOf(term))) {
    const sources = Array.from({ length: machinesPerScript }, (_, at) =>
      sourceOf(at ? randomInPlaceCase(seed + at) : term),
    )
    const made = new Function('enqueueActions', `'use strict'; return [${sources}]`)(enqueueActions)
    configs = new Map(sources.map((source, at) => [source, made[at]]))
  }
  return { machine: configs.get(sourceOf(term))!, input: undefined, script: term.script ?? [] }
}
