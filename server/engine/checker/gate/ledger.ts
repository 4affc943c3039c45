/** Records which verdicts rest on a complete search or a proof. No other verdict may lack a run. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { getOrMake } from '../../../common/util/collections.js'
import { invariant } from '../../../common/util/invariant.js'

export class ProofLedger {
  /** The names of the properties, by protocol, because a trial of a smaller model has the same names. */
  readonly #provedNames = new Map<Protocol, Set<string>>()

  /** Records the verdicts of one search, and asserts that it has earned each `holds`. */
  add({ statistics, limits, properties }: CheckReport, declared: Protocol): void {
    const isWhole = statistics.complete && !statistics.storage && !limits.some(({ cut }) => cut)
    invariant(isWhole || !statistics.complete, 'no limit has cut a complete search')
    for (const [name, { verdict, trace, proof }] of Object.entries(properties)) {
      if (trace || verdict === 'unknown') continue
      if (proof || isWhole) getOrMake(this.#provedNames, declared, () => new Set()).add(name)
      else invariant(verdict !== 'holds', `"${name}" holds only after a complete search or a proof`)
    }
  }

  has(declared: Protocol, name: string): boolean {
    return this.#provedNames.get(declared)?.has(name) ?? false
  }

  assertCovers({ properties }: CheckReport, declared: Protocol): void {
    for (const [name, { verdict, trace }] of Object.entries(properties))
      if (verdict === 'holds' && !trace)
        invariant(this.has(declared, name), `some search of this check has shown that "${name}" holds`)
  }
}
