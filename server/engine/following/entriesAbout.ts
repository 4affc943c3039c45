/**
 * Finds the log entries that may refer to a message. Entries are indexed by the message fields that they mention,
 * because a log can have very many entries and messages.
 */
import type { RunStep } from '../../../protocols/model/index.js'
import { appendTo, getOrMake } from '../../common/util/collections.js'
import type { Model } from '../semantics/index.js'
import { fitsMessage, kindOf, messageOf } from './fits.js'

/** Entries that describe a message by the same parts: its type, perhaps its sender, and some of its fields. */
interface Shape {
  readonly type: string | undefined
  readonly from: string | undefined
  readonly fields: readonly string[]
  /** Ascending indices of log entries, keyed by the values of `fields`. */
  readonly entries: Map<string, number[]>
}

export class EntriesAbout {
  /** For each receiving node: its log entries, grouped by the message fields that they mention. */
  readonly #shapes: readonly Map<string, Shape>[]

  constructor(
    readonly model: Model,
    readonly entries: readonly { readonly step: RunStep }[],
  ) {
    this.#shapes = model.nodes.map(() => new Map())
    for (const [index, { step }] of entries.entries()) this.#add(step, index)
  }

  /** @returns ascending indices of the log entries that may refer to the message */
  of(envelope: number): number[] {
    const { from, to, sent } = this.model.envelopes.all[envelope]
    const sender = this.model.nodes[from].id
    const found: number[] = []
    for (const shape of this.#shapes[to].values()) {
      if (shape.type !== undefined && shape.type !== sent.type) continue
      if (shape.from !== undefined && shape.from !== sender) continue
      for (const entry of shape.entries.get(valuesOf(sent, shape.fields)) ?? [])
        if (fitsMessage(this.entries[entry].step, sender, sent)) found.push(entry)
    }
    return found.sort((a, b) => a - b)
  }

  #add(step: RunStep, index: number): void {
    const pattern = messageOf(step)
    const isBare = kindOf(step) === undefined && 'at' in step
    if (pattern === undefined && !isBare) return
    const receiver = 'to' in step ? step.to : 'at' in step ? step.at : undefined
    const node = this.model.nodes.findIndex(({ id }) => id === receiver)
    if (node < 0) return
    const event: Readonly<Record<string, unknown>> =
      pattern === undefined ? {} : typeof pattern === 'string' ? { type: pattern } : pattern
    const type = event.type as string | undefined
    const from = 'from' in step ? step.from : undefined
    const fields = Object.keys(event)
      .filter((name) => name !== 'type' && isSimple(event[name]))
      .sort()
    const key = JSON.stringify([type, from, fields])
    const shape = getOrMake(this.#shapes[node], key, () => ({ type, from, fields, entries: new Map() }))
    appendTo(shape.entries, valuesOf(event, fields), index)
  }
}

const isSimple = (value: unknown): boolean => ['string', 'number', 'boolean'].includes(typeof value)

/** Key of the fields' values. Different values may have the same key, but equal values never have different keys. */
const valuesOf = (event: Readonly<Record<string, unknown>>, fields: readonly string[]): string =>
  fields.length === 0 ? '' : JSON.stringify(fields.map((name) => (isSimple(event[name]) ? event[name] : null)))
