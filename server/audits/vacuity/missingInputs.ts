/**
 * Of all that a check never exercised, most is its result: a guard has refused, or the step that sends a message was
 * never due. An event that no input gives and no action names is different, because no protocol could have made it.
 */
import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import type { Protocol } from '../../../protocols/model/index.js'
import { type Assumption, withAssumptions } from '../../common/wire/assumptions.js'
import type { CheckReport } from '../../common/wire/report.js'
import { isFunction, nodesIn } from '../../engine/code/functions.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { stringOf } from '../../engine/code/syntax.js'
import { actionsOf, stateNodes } from '../../engine/confinement/index.js'
import { visitReached } from '../../engine/semantics/index.js'

/**
 * The report with its `missingInputs`, if it has any. If `inputs` names a role, its author has chosen among the events,
 * so the report also lists the others as a bound of the model.
 */
export function withMissingInputs({ nodes, inputs }: Protocol, report: CheckReport): CheckReport {
  const { verdict, statistics, vacuity, properties } = report
  const isExplained = Object.values(properties).some(({ untested }) =>
    untested?.some(({ kind }) => kind === 'silentActor'),
  )
  if (verdict !== 'holds' || !statistics.complete || isExplained) return report
  const roles = Object.values(nodes)
  const missing = new Set(vacuity.unsentMessages.filter((type) => roles.some(({ machine }) => handles(machine, type))))
  if (missing.size === 0) return report
  const senders = roles.map(({ machine, actors, effects }) => {
    const { implementations } = machine
    return [actionsOf(machine), implementations.actions, implementations.actors, actors, effects]
  })
  visitReached(senders, ({ value, parts, code: { maker } }) => {
    const literals = isFunction(value) && maker?.kind !== 'host' ? nodesIn(value).map(stringOf) : []
    const type = types.isProxy(value) ? undefined : Object.getOwnPropertyDescriptor(value, 'type')?.value
    for (const each of [...parts.map((part) => part.value), ...literals, type])
      if (typeof each === 'string') missing.delete(each)
    return missing.size === 0 ? 'stop' : undefined
  })
  if (missing.size === 0) return report
  const leftOut = Object.keys(nodes)
    .filter((role) => inputs[role])
    .flatMap((role) =>
      [...missing].filter((type) => handles(nodes[role].machine, type)).map((type) => none(role, type)),
    )
  return withAssumptions({ ...report, missingInputs: [...missing] }, leftOut)
}

/** A service does not count, because nobody needs all of its methods. */
const handles = (machine: AnyStateMachine, type: string): boolean =>
  !kindOf(machine).isGenerated && stateNodes(machine.root).some(({ transitions }) => transitions.has(type))

const none = (role: string, type: string): Assumption => ({
  kind: 'inputs',
  role,
  type,
  events: [],
  max: 0,
  conditional: false,
})
