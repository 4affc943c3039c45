/** Laws 2 and 4 for macro steps: they reach all that properties read, keep all verdicts on liveness, and find real runs. */
import * as fc from 'fast-check'
import type { Protocol } from '../../../protocols/model/index.js'
import { withOnlyProperties } from '../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure, restartFor } from '../../../server/engine/confinement/index.js'
import { fairnessFor, propertiesOf, propertyOf } from '../../../server/engine/properties/index.js'
import {
  dropsOnlyDeadLetters,
  fitsMacroSteps,
  obstacleToMacroSteps,
} from '../../../server/strategies/macroSteps/scope.js'
import { compareMacroSteps } from '../../server/strategies/reductions/macroSearches.js'
import { comparePaths } from '../../server/strategies/reductions/pathSearches.js'
import { livenessSpec, protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertFair } from './support/fairLoops.js'
import { type Law, unlessRefused } from './support/law.js'

const states = 600

type View = Record<string, readonly { readonly value: unknown }[]>

/** Random properties read nearly everything, so every other trial has only an invariant that reads one role's states. */
function compare(declared: Protocol, isSymmetric: boolean, choice: number): string | undefined {
  if (obstacleToMacroSteps(declared)) return undefined
  const roles = Object.keys(declared.nodes)
  const role = roles[(choice >> 1) % roles.length]!
  const valuesIn = (view: View) => String(view[role]!.map(({ value }) => JSON.stringify(value)).sort())
  const names = propertiesOf(declared).flatMap(([name, property]) =>
    choice % 2 && fitsMacroSteps(property) ? name : [],
  )
  const { properties } = withOnlyProperties(declared, names)
  const reads = { kind: 'always', predicate: (view: View) => valuesIn(view) !== '' }
  const protocol = { ...declared, properties: { ...properties, reads } } as Protocol
  const symmetry = isSymmetric ? roles.slice(0, 1) : []
  return compareMacroSteps({ protocol, symmetry, valuesIn, patience: 1 + (choice % 5) }, states)
}

async function compareLiveness(spec: ProtocolSpec, declared: Protocol, choice: number): Promise<string | undefined> {
  const outcomes = await comparePaths(declared, states, choice, (trace) => {
    if (trace.loop !== undefined) assertFair(trace, spec, fairnessFor(declared, propertyOf(declared, trace.property)!))
  })
  return outcomes && `liveness in ${outcomes[0] ?? 'as many states'}`
}

export const macroSteps: Law = {
  protocols: fc
    .oneof(protocolSpec, livenessSpec)
    .filter(
      ({ timing, capacity, faults }) =>
        (timing.kind === 'asynchronous' && !capacity) || faults.crash?.restart === false,
    )
    .map((spec) => ({ ...spec, growing: undefined })),
  verify: ({ spec, choice }) =>
    unlessRefused(async () => {
      const declared = protocolOf(spec)
      if (dropsOnlyDeadLetters(declared)) return compareLiveness(spec, declared, choice)
      const isSymmetric = spec.symmetric && spec.roles[0]!.count > 1
      const ofSafety = await inTask(() => pure(() => compare(declared, isSymmetric, choice)))
      return ofSafety && ((await compareLiveness(spec, declared, choice)) ?? ofSafety)
    }).catch((error) => {
      if (restartFor(error, 'order')) return undefined
      throw error
    }),
}
