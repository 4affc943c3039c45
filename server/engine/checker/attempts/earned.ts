/** Internal assertion: every `holds` in a merged report must come from a complete search or a proof. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { getOrMake } from '../../../common/util/collections.js'
import { invariant } from '../../../common/util/invariant.js'

/** The properties that hold without a witness trace, and so need a complete search or a proof. */
const holdsWithoutWitness = ({ properties }: CheckReport) =>
  Object.entries(properties).filter(([, { verdict, trace }]) => verdict === 'holds' && !trace)

export class HoldsVerdictLedger {
  /** The properties shown to hold, by protocol, because a trial of a smaller model has the same property names. */
  readonly #provedNames = new Map<Protocol, Set<string>>()

  /** Asserts that each `holds` of one search rests on a complete search or a proof, and records the property. */
  add(report: CheckReport, declared: Protocol): void {
    const { statistics, limits } = report
    const isWhole = statistics.complete && !statistics.storage && !limits.some(({ cut }) => cut)
    invariant(isWhole || !statistics.complete, 'no limit has cut a complete search')
    for (const [name, { proof }] of holdsWithoutWitness(report)) {
      // A random search reports the verdicts of all its threads, and each thread has already asserted its own.
      invariant(proof || isWhole || statistics.hunt, `"${name}" holds only after a complete search or a proof`)
      getOrMake(this.#provedNames, declared, () => new Set()).add(name)
    }
  }

  assertCovers(report: CheckReport, declared: Protocol): void {
    for (const [name] of holdsWithoutWitness(report))
      invariant(this.#provedNames.get(declared)?.has(name), `some search of this check has shown that "${name}" holds`)
    const verdicts = Object.values(report.properties).map(({ verdict }) => verdict)
    invariant(
      report.verdict !== 'holds' || verdicts.every((verdict) => verdict === 'holds'),
      'a check holds only if all its properties do',
    )
  }
}
