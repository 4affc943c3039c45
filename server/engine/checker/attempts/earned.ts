/** Asserts that each `holds` of a check goes back to a complete search or a proof, however they were merged. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { getOrMake } from '../../../common/util/collections.js'
import { invariant } from '../../../common/util/invariant.js'

/** A `holds` with a trace has its witness. */
const holdsWithoutWitness = ({ properties }: CheckReport) =>
  Object.entries(properties).filter(([, { verdict, trace }]) => verdict === 'holds' && !trace)

export class EarnedVerdicts {
  /** By the declared protocol: a trial of advice declares another one, with the same names. */
  readonly #names = new Map<Protocol, Set<string>>()

  /** Notes the report of one search. */
  add(report: CheckReport, declared: Protocol): void {
    const { statistics, limits } = report
    const isWhole = statistics.complete && !statistics.storage && !limits.some(({ cut }) => cut)
    invariant(isWhole || !statistics.complete, 'no limit has cut a complete search')
    for (const [name, { proof }] of holdsWithoutWitness(report)) {
      // The report of a hunt has the verdicts of all its threads, and their own loops have checked them.
      invariant(proof || isWhole || statistics.hunt, `"${name}" holds only after a complete search or a proof`)
      getOrMake(this.#names, declared, () => new Set()).add(name)
    }
  }

  assertCovers(report: CheckReport, declared: Protocol): void {
    for (const [name] of holdsWithoutWitness(report))
      invariant(this.#names.get(declared)?.has(name), `some search of this check has shown that "${name}" holds`)
    const verdicts = Object.values(report.properties).map(({ verdict }) => verdict)
    invariant(
      report.verdict !== 'holds' || verdicts.every((verdict) => verdict === 'holds'),
      'a check holds only if all its properties do',
    )
  }
}
