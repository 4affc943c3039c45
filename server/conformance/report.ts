/** The report of `replay` and `conforms`: a check of one run. */

import { type Protocol, ProtocolError } from '../../protocols/model/index.js'
import { assumptionsOf, overall } from '../checker/index.js'
import type { StateSpace } from '../properties/index.js'
import { now, substitutionsOf } from '../semantics/index.js'
import { assuming } from '../wire/assumptions.js'
import { type CheckReport, type PropertyReport, unknownVacuity, type Verdict } from '../wire/report.js'
import { answersFit, type Written } from './claims.js'

export interface JudgedRun {
  readonly protocol: Protocol
  /** Name of the verdict on the run itself. */
  readonly name: Written['name']
  readonly expect: { readonly [name: string]: Verdict | undefined }
  /** Verdicts on the run, without regard to what is expected. */
  readonly properties: { readonly [name: string]: PropertyReport }
  readonly states: StateSpace
  /** Number of states of the run. */
  readonly depth: number
  /** Moment at which the work began. */
  readonly started: number
}

export function reportOf(run: JudgedRun): CheckReport {
  const { protocol, states, depth, started } = run
  const properties = compared(run)
  // An `unknown` verdict on the consistency models does not affect the overall verdict.
  const verdicts = Object.entries(properties).flatMap(([name, { verdict }]) =>
    name === answersFit && verdict === 'unknown' ? [] : [verdict],
  )
  return {
    type: 'check',
    version: 1,
    protocol: protocol.name,
    ...assuming([...assumptionsOf(protocol), ...substitutionsOf(states.model.nodes)]),
    verdict: overall(verdicts, true),
    asExpected: Object.values(properties).every(({ asExpected }) => asExpected),
    properties,
    statistics: {
      distinct: states.states.size,
      generated: states.states.size,
      depth,
      seconds: (now() - started) / 1000,
      memoryBytes: states.bytes,
      outside: 0,
      missProbability: 0,
      localSteps: states.model.localStates.computed,
      configurations: states.configurations.size,
      complete: false,
    },
    limits: [],
    vacuity: unknownVacuity,
  }
}

/** Compares the verdicts with those that the author expects. */
function compared({ protocol, name: judgedName, expect, properties: given }: JudgedRun) {
  const properties: { [name: string]: PropertyReport } = { ...given }
  for (const [name, verdict] of Object.entries(expect)) {
    if (name !== judgedName && !(name in protocol.properties))
      throw new ProtocolError(`expect names the property "${name}", which "${protocol.name}" does not have.`)
    if (verdict === undefined) continue
    const { kind } = name === judgedName ? { kind: 'run' as const } : protocol.properties[name]
    const open = {
      kind,
      verdict: 'unknown' as const,
      text: 'This run does not violate it; others may.',
      asExpected: false,
    }
    const found = properties[name] ?? open
    properties[name] = { ...found, expected: verdict, asExpected: found.verdict === verdict }
  }
  return properties
}
