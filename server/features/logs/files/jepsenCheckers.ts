/** The invariants of Jepsen's checkers for sets, counters and banks. They search no order, and take linear time. */

import { plural, shortened } from '../../../common/util/amounts.js'
import { getOrMake } from '../../../common/util/collections.js'
import { operationText, valueText } from '../../../common/wording/values.js'
import type { Operation, Violation } from '../../../engine/history/index.js'
import { canonicalText, nameIn } from '../formats/edn.js'

/** Empty if the invariant holds. */
export interface Judgement {
  readonly violation?: Violation | undefined
  /** Why a history without a violation does not hold either. */
  readonly undecided?: string | undefined
}

/** The operations on one object. */
interface ObjectHistory {
  /** The reads that succeeded, in the order of their answers. There is at least one. */
  readonly reads: readonly Operation[]
  /** The other operations, unless they failed. */
  readonly updates: readonly Operation[]
  readonly failedUpdates: readonly Operation[]
}

export interface Checker {
  /** What `holds` means, as a sentence. */
  readonly claim: string
  judge(history: ObjectHistory): Judgement
}

export const callOf = ({ operation }: Operation) => operation as { type?: string; key?: unknown; value?: unknown }

/** Judges each key as an object of its own. */
export function judgeByKey(
  checker: Checker,
  operations: readonly Operation[],
  failed: readonly Operation[],
): Judgement {
  const objects = new Map<string, Record<keyof ObjectHistory, Operation[]>>()
  for (const [at, one] of [...operations, ...failed].entries()) {
    const { type, key } = callOf(one)
    const name = key === undefined ? '' : `Key ${canonicalText(key)}: `
    const object = getOrMake(objects, name, () => ({ reads: [], updates: [], failedUpdates: [] }))
    if (type !== 'read') object[at < operations.length ? 'updates' : 'failedUpdates'].push(one)
    else if (one.responded !== undefined) object.reads.push(one)
  }
  let undecided: string | undefined
  for (const [name, object] of objects) {
    object.reads.sort((one, other) => one.responded! - other.responded!)
    const found: Judgement = object.reads.length > 0 ? checker.judge(object) : { undecided: 'No read succeeded.' }
    if (found.violation) return found
    if (found.undecided) undecided ??= name + found.undecided
  }
  return { undecided }
}

const blame = (read: Operation, fault: string, ...causes: Operation[]): Judgement => ({
  violation: { text: `${read.process}'s ${operationText(read.operation)} ${fault}`, conflict: [...causes, read] },
})

const maxListLength = 80
const listText = (values: readonly unknown[]): string => shortened(values.map(valueText).join(', '), maxListLength)

export const setChecker: Checker = {
  claim:
    'The last read has every acknowledged element, and only elements that a client tried to add, even if that failed. Earlier reads are not judged.',
  judge({ reads, updates, failedUpdates }) {
    const read = reads[reads.length - 1]
    if (read.result === null) return { undecided: 'The last read returned nil instead of the elements.' }
    const elements = [...(read.result as Iterable<unknown>)]
    const present = new Set(elements.map(canonicalText))
    const elementOf = (add: Operation) => canonicalText(callOf(add).value)
    const missing = updates.filter((add) => add.responded !== undefined && !present.has(elementOf(add)))
    const lost = missing.filter((add) => add.responded! < read.invoked)
    if (lost.length > 0) {
      const list = listText(lost.map((add) => callOf(add).value))
      return blame(read, `lacks ${plural(lost.length, 'acknowledged element')}: ${list}.`, lost[0])
    }
    const begun = [...updates, ...failedUpdates].filter((add) => add.invoked < read.responded!)
    const attempted = new Set(begun.map(elementOf))
    const unexpected = elements.filter((element) => !attempted.has(canonicalText(element)))
    if (unexpected.length > 0)
      return blame(read, `has ${plural(unexpected.length, 'element')} that nobody had added: ${listText(unexpected)}.`)
    if (missing.length === 0) return {}
    return {
      undecided: `The last read began too early to show ${plural(missing.length, 'add')}. End the test with a read.`,
    }
  },
}

export const counterChecker = (initial: bigint): Checker => ({
  claim: 'Each read lies between the least and the greatest sum that the adds until then allow.',
  judge({ reads, updates }) {
    const moments = [...reads, ...updates]
      .flatMap((one) => [one.invoked, one.responded].flatMap((at) => (at === undefined ? [] : [{ at, one }])))
      .sort((one, other) => one.at - other.at)
    const attempted = { up: 0n, down: 0n }
    const acknowledged = { up: 0n, down: 0n }
    const acknowledgedBefore = new Map<Operation, typeof acknowledged>()
    for (const { at, one } of moments) {
      const { type, value } = callOf(one)
      if (type === 'add') {
        const delta = BigInt(value as number)
        const sums = at === one.invoked ? attempted : acknowledged
        sums[delta > 0 ? 'up' : 'down'] += delta
      } else if (at === one.invoked) acknowledgedBefore.set(one, { ...acknowledged })
      else {
        const { up, down } = acknowledgedBefore.get(one)!
        const least = initial + up + attempted.down
        const most = initial + down + attempted.up
        const read = one.result as number
        if (read >= least && read <= most) continue
        return blame(
          one,
          `returned ${read}, but the adds allow only ${least === most ? least : `${least} to ${most}`}.`,
        )
      }
    }
    return {}
  },
})

export interface BankOptions {
  readonly total?: number | undefined
  readonly accounts?: readonly unknown[] | undefined
  readonly negativeBalances?: boolean | undefined
}

/** Jepsen's default `:total-amount`. */
const defaultTotal = 100

export function bankChecker({ total = defaultTotal, accounts, negativeBalances }: BankOptions): Checker {
  // A name matches the key of a JSON object, and a keyword or a string of EDN.
  const known = accounts && new Set(accounts.flatMap((account) => [String(nameIn(account)), canonicalText(account)]))
  const faultOf = (balances: readonly [string, number | null][]): string | undefined => {
    let sum = 0n
    for (const [account, balance] of balances) {
      if (known && !known.has(account)) return `has the unknown account ${account}.`
      if (balance === null) return `has no balance for account ${account}.`
      sum += BigInt(balance)
    }
    if (sum !== BigInt(total)) return `sums to ${sum}, but the option total is ${total}.`
    const overdrawn = negativeBalances ? undefined : balances.find(([, balance]) => balance! < 0)
    return overdrawn && `has the negative balance ${overdrawn[1]} in account ${overdrawn[0]}.`
  }
  const claim = `Each read sums to ${total}${negativeBalances ? '' : ', without a negative balance'}.`
  return {
    claim: known ? claim : `${claim} Without the option accounts, any account may appear.`,
    judge({ reads }) {
      for (const read of reads) {
        const fault = faultOf(Object.entries(read.result as object))
        if (fault) return blame(read, fault)
      }
      return {}
    },
  }
}
