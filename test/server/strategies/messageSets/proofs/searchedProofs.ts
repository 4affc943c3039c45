import type { Protocol } from '../../../../../protocols/model/index.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { WrongProof } from '../../../../../server/strategies/messageSets/proofs/checker.js'
import { type Prover, proofSearch } from '../../../../../server/strategies/messageSets/proofs/search.js'
import { ProofTask } from '../../../../../server/strategies/messageSets/proofs/task.js'
import type { Resumable } from '../../../../../server/strategies/messageSets/proofs/work.js'

/** Searches for proofs, without a check around it. @throws WrongProof, which a check would keep to itself */
export function searchedProofs(protocol: Protocol, maxWork = Number.POSITIVE_INFINITY): Prover {
  const task = new ProofTask(protocol.within)
  const search = proofSearch(new Model(protocol), {}, task)
  search.pauseAbove = maxWork
  search.run(() => 0, 1)
  for (const reason of task.failures.values()) if (reason instanceof WrongProof) throw reason
  return search.expander
}

export function outcomeOf({ proved, search }: Prover, name: string): 'proved' | 'found' | 'left' {
  if (proved.has(name)) return 'proved'
  return search.findings.some(({ property }) => property === name) ? 'found' : 'left'
}

export function outcomesOf(declared: unknown): string[] {
  const prover = searchedProofs(declared as Protocol)
  return Object.keys((declared as Protocol).properties).map((name) => outcomeOf(prover, name))
}

export function finish<T>(work: Resumable<T>): T {
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
  }
}
