/** Names the anomaly that a finding shows, and describes it in sentences. */

import type { TraceCycle } from '../../../common/report/trace/trace.js'
import { operationText, valueText } from '../../../common/wording/values.js'
import type { Sequential } from '../../semantics/index.js'
import type { Operation } from '../operations.js'
import { type Arrow, type Dependency, ownWrite } from './dependencies.js'
import type { Finding } from './isolation.js'
import { type Access, type BadRead, isWrite, type Transaction } from './transaction.js'

/** What went wrong among transactions. */
export type Anomaly =
  | (typeof anomalyOfFault)[BadRead['fault']]
  | 'dirty write'
  | 'circular flow'
  | 'lost update'
  | 'read skew'
  | 'write skew'
  | 'long fork'
  | 'stale read'
  | 'real-time inversion'

/** An edge of a dependency cycle: `from` must come before `to`. */
export interface CycleEdge {
  readonly from: Operation
  readonly to: Operation
  readonly kind: Dependency['kind']
  /** The reason, as a sentence. */
  readonly text: string
}

const anomalyOfFault = {
  garbage: 'garbage read',
  duplicate: 'duplicate write',
  result: 'wrong result',
  aborted: 'aborted read',
  intermediate: 'intermediate read',
  'missed own': 'internal',
  'saw own': 'internal',
  unrepeatable: 'non-repeatable read',
  diverged: 'incompatible order',
  torn: 'incompatible order',
} as const

/** A cycle with more transactions is described only in part. */
const maxShownEdges = 8

/** @param single specification of the single operations */
export function anomalyOf(
  single: Sequential,
  finding: Finding,
): { anomaly: Anomaly; text: string; conflict: Operation[]; cycle?: CycleEdge[]; drawn?: TraceCycle } {
  if ('cycle' in finding) {
    const first = finding.cycle.reduce(
      (best, { from }, at, all) => (from.recorded.invoked < all[best].from.recorded.invoked ? at : best),
      0,
    )
    const arrows = [...finding.cycle.slice(first), ...finding.cycle.slice(0, first)]
    const writer = new AnomalyWriter(single, [...new Set(arrows.map(({ from }) => from))])
    const cycle = arrows.map((arrow) => {
      const { from, to, kind } = arrow
      const text = `${writer.name(from)} comes before ${writer.name(to)}: ${writer.reason(arrow)}.`
      return { from: from.recorded, to: to.recorded, kind, text }
    })
    const texts = cycle.slice(0, maxShownEdges).map(({ text }) => text)
    if (texts.length < cycle.length) texts.push(`${cycle.length - texts.length} more dependencies lead back to T1.`)
    const anomaly = anomalyOfCycle(arrows)
    const edges = arrows.map((arrow) => ({
      ...writer.described(arrow.from),
      kind: arrow.kind,
      reason: `${writer.reason(arrow)}.`,
    }))
    return { ...writer.report(anomaly, texts.join(' ')), cycle, drawn: { anomaly, edges } }
  }
  if ('malformed' in finding) {
    const text = `T1 returned ${valueText(finding.malformed.recorded.result)}, not a list with one result for each operation.`
    return new AnomalyWriter(single, [finding.malformed]).report('wrong result', text)
  }
  const steps = 'other' in finding ? [finding.other, finding.step] : [finding.step]
  const writer = new AnomalyWriter(single, [...new Set(steps.map(({ transaction }) => transaction))])
  return writer.report(anomalyOfFault[finding.fault], `${writer.returned(finding.step)}, ${writer.fault(finding)}.`)
}

function anomalyOfCycle(cycle: readonly Arrow[]): Anomaly {
  const has = (kind: Arrow['kind']) => cycle.some((arrow) => arrow.kind === kind)
  const misses = cycle.filter(({ kind }) => kind === 'read-write')
  if (has('real-time')) return misses.length > 0 ? 'stale read' : 'real-time inversion'
  if (misses.length === 0) return has('write-read') ? 'circular flow' : 'dirty write'
  if (misses.some(({ step }) => ownWrite(step!))) return 'lost update'
  if (misses.length === 1) return 'read skew'
  const areAdjacent = cycle.some(({ kind }, at) => kind === 'read-write' && cycle.at(at - 1)!.kind === kind)
  return areAdjacent ? 'write skew' : 'long fork'
}

/** Describes a few transactions, which it calls T1, T2, and so on. */
class AnomalyWriter {
  readonly #names: ReadonlyMap<Transaction, string>

  constructor(
    readonly single: Sequential,
    readonly transactions: readonly Transaction[],
  ) {
    this.#names = new Map(transactions.map((transaction, at) => [transaction, `T${at + 1}`]))
  }

  report(anomaly: Anomaly, sentences: string): { anomaly: Anomaly; text: string; conflict: Operation[] } {
    const legend = this.transactions.slice(0, maxShownEdges + 1).map((transaction) => {
      const { name, transaction: text, place } = this.described(transaction)
      return `${name} is ${text}${place ? ` (${place})` : ''}.`
    })
    const title = anomaly === 'internal' ? 'Internal inconsistency' : anomaly[0].toUpperCase() + anomaly.slice(1)
    const conflict = this.transactions.map(({ recorded }) => recorded)
    conflict.sort((one, other) => (one.responded ?? -1) - (other.responded ?? -1))
    return { anomaly, conflict, text: `${title}. ${legend.join(' ')} ${sentences}` }
  }

  described(transaction: Transaction): { name: string; transaction: string; place?: string } {
    // The operations of a log know their lines.
    const recorded: Operation & { called?: string; answered?: string } = transaction.recorded
    const { process, operation, called, answered: place = called } = recorded
    const text = `${process}'s ${operationText(operation)}`
    return { name: this.name(transaction), transaction: text, ...(place && { place }) }
  }

  name(transaction: Transaction): string {
    return this.#names.get(transaction)!
  }

  returned(step: Access): string {
    return `${this.#step(step)} returned ${valueText(step.result)}`
  }

  reason({ kind, step, from, to }: Arrow): string {
    if (!step) return `${this.name(from)} ended before ${this.name(to)} began`
    const writesOf = ({ steps }: Transaction) => steps.filter((one) => one.key === step.key && isWrite(one))
    if (kind === 'write-read') return `${this.returned(step)}, and so saw ${this.#step(writesOf(from).at(-1)!)}`
    const later = this.#step(writesOf(to).at(-1)!)
    return kind === 'read-write'
      ? `${this.returned(step)}, and so missed ${later}`
      : `${this.#step(step)} took effect before ${later}`
  }

  fault(read: BadRead): string {
    if (!('other' in read)) {
      return {
        garbage: 'which no write explains',
        duplicate: 'which has a value more often than it was appended',
        result: 'which the specification does not allow',
      }[read.fault]
    }
    const [other, name] = [this.#step(read.other), this.name(read.other.transaction)]
    return {
      aborted: `and so saw ${other}, although ${name} failed`,
      intermediate: `and so saw ${other}, which was not ${name}'s last write of that key`,
      'missed own': `which does not reflect its own writes up to ${other}`,
      'saw own': `and so saw ${other} before making it`,
      unrepeatable: `although it had returned ${valueText(read.other.result)} before`,
      diverged: `but ${this.returned(read.other)}, and neither list is a prefix of the other`,
      torn: `which has a later append of ${name} without ${other} before it`,
    }[read.fault]
  }

  #step({ transaction, operation }: Access): string {
    return `${this.name(transaction)}'s ${operationText(this.single.operationAt(operation))}`
  }
}
