import { groupBy } from '../../common/wire/collections.js'
import { listed } from '../../common/wire/text/amounts.js'
import { operationText, valueText } from '../../common/wire/text/values.js'
import { finalStates, isResultIn, type Sequential } from '../semantics/index.js'
import type { Operation } from './operations.js'
import { recorded, type Violation } from './violation.js'

/**
 * Checks eventual consistency: the reads made after all writes have finished must agree.
 *
 * @param operations all operations of the history, in the order of their invocations
 * @param late the reads that must agree
 * @returns `undefined` if one final state of the object explains the late answers
 */
export function disagreementOf(
  sequential: Sequential,
  operations: readonly Operation[],
  late: (operation: Operation) => boolean,
): Violation | undefined {
  const known = operations.map((operation) => ({ operation, recorded: recorded(sequential, operation) }))
  const parts = groupBy(known, (one) => sequential.keyOf(one.operation.operation))
  for (const part of parts.values()) {
    const isWrite = ({ recorded }: (typeof known)[number]) => sequential.accessOf(recorded.operation) === 'write'
    const writes = part.filter(isWrite)
    const finals = finalStates(
      sequential,
      writes.map(({ recorded }) => recorded),
    )
    const disagree = (answers: typeof known) =>
      !finals.some((final) => answers.every(({ recorded }) => isResultIn(sequential, final, recorded)))
    let answers = part.filter((one) => !isWrite(one) && one.operation.responded !== undefined && late(one.operation))
    if (!disagree(answers)) continue
    for (const answer of answers) {
      const others = answers.filter((one) => one !== answer)
      if (disagree(others)) answers = others
    }
    // Two differing reads already show the violation, so the writes are listed only for a single read.
    const reasons = answers.length === 1 && writes.length <= maxNamed ? writes : []
    const conflict = [...reasons, ...answers].map(({ operation }) => operation)
    return { conflict, text: textOf(reasons, answers) }
  }
  return undefined
}

type Named = readonly { readonly operation: Operation }[]

/** Maximum number of writes that the explanation lists. */
const maxNamed = 4

/** "reader1's read() returns 0 again and again, although writer1 did write(1)." */
function textOf(writes: Named, answers: Named): string {
  const given = answers.map(
    ({ operation: { process, operation, result } }) =>
      `${process}'s ${operationText(operation)} returns ${valueText(result)}`,
  )
  const done = writes.map(({ operation: { process, operation } }) => `${process} did ${operationText(operation)}`)
  const although = done.length > 0 ? `, although ${listed(done)}` : ''
  return `${listed(given)} again and again${although}. Once the writes stop, all responses must come from a single state that includes them.`
}
