/** Sequences. No rollback gives a number back, but a crash may, until a commit has written it to disk. */
import { choose } from '../../../model/index.js'
import type { Row } from './query.js'
import type { State } from './state.js'

export function nextval({ sequences, durableNumbers }: State, name: string): number {
  const last = Object.hasOwn(sequences, name) ? sequences[name] : 0
  if (!Object.hasOwn(durableNumbers, name)) durableNumbers[name] = last
  sequences[name] = last + 1
  return last + 1
}

/** Notes that a transaction has committed a number, if it came from this sequence. */
export function commitNumber({ sequences, durableNumbers }: State, name: string, id: Row['id']): void {
  if (typeof id === 'number' && id > durableNumbers[name] && id <= sequences[name]) durableNumbers[name] = id
}

/** PostgreSQL logs numbers ahead of their use, so a crash may also skip some. One stands for any such gap. */
export function recoverSequences({ sequences, durableNumbers }: State): void {
  for (const name of Object.keys(durableNumbers).sort()) {
    const next = sequences[name] + 1
    const takenBack = Array.from({ length: sequences[name] - durableNumbers[name] }, (_, at) => next - 1 - at)
    const outcomes = [next, ...takenBack, next + 1]
    const texts = outcomes.map((each) => `the next number of ${name} is ${each}`)
    sequences[name] = outcomes[texts.indexOf(choose(texts))] - 1
    delete durableNumbers[name]
  }
}
