/** Inputs that never happen, and whether a property depends on them. */
import { eventsOf } from '../../../protocols/model/validation/machineNames.js'
import type { Untested } from '../../common/report/untested.js'
import { unlessReportUnread, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { checkVariant } from '../../engine/checker/attempts/extraSearches.js'
import { stateNodes } from '../../engine/confinement/index.js'
import { type Search, unprepared } from '../../engine/search/index.js'

/** The inputs that no transition ever takes. One payload that passes, at one node, is enough. */
export function idleInputs({ model: { inputs, nodes, coverage, localStates }, reductions }: Search): Untested[] {
  return [...Map.groupBy([...inputs.entries()], ([, { role, event }]) => `${role} ${event.type}`).values()].flatMap(
    (same): Untested | [] => {
      const [[, { role, event }]] = same
      const { machine } = nodes.find((node) => node.role === role)!.stepper
      // A proof ignores conditions.
      const isAllowed = same.some(
        ([input, { when }]) => !when || reductions?.proofs || coverage.allowedInputs.has(input),
      )
      const isUnknown = eventsOf(machine)?.includes(event.type) === false
      // An eventless transition may take any event.
      const mayBeTaken = () =>
        isAllowed
          ? Iterator.from(localStates.origins()).some(({ input }) => same.some(([own]) => own === input))
          : stateNodes(machine.root).some(({ always }) => always)
      if (isUnknown && !mayBeTaken()) return { kind: 'idleInput', name: event.type }
      if (!isAllowed) return { kind: 'disabledInput', role, name: event.type }
      const unentered = coverage.unentered(machine)
      const asked = stateNodes(machine.root).flatMap(({ path, transitions }) =>
        unentered.includes(path.join('.')) ? [] : (transitions.get(event.type) ?? []),
      )
      const isRefused = asked.length > 0 && asked.every((each) => each.guard && !coverage.hasTaken(each))
      return isRefused && eventsOf(machine) && !reductions?.partialOrder
        ? { kind: 'refusedInput', name: event.type }
        : []
    },
  )
}

const isDisabled = (each: Untested) => each.kind === 'disabledInput'

/** A property depends on the inputs whose `when` is never true if it is violated without these conditions. */
export const tryDisabledInputs = unlessReportUnread(async (report, attempt) => {
  const properties = { ...report.properties }
  const names = Object.keys(properties).filter(
    (name) =>
      properties[name].verdict === 'holds' && !properties[name].trace && properties[name].untested?.some(isDisabled),
  )
  if (names.length === 0) return report
  const disabled = names.flatMap((name) => properties[name].untested!.filter(isDisabled))
  const protocol = withOnlyProperties(unprepared(attempt.protocol), names)
  const inputs = Object.entries(protocol.inputs).map(([role, all]) => {
    const isFreed = (type: string) => disabled.some((each) => each.role === role && each.name === type)
    return [role, all.map(({ when, ...input }) => (isFreed(input.event.type) ? input : { ...input, when }))]
  })
  const { states = Math.max(attempt.thresholds.many, report.statistics.distinct) } = attempt.options
  // What happens in the variant must not count as tested.
  const found = await checkVariant(
    { ...attempt, audits: [] },
    { ...protocol, inputs: Object.fromEntries(inputs) },
    states,
  )
  for (const name of names.filter((each) => found?.properties[each]?.verdict === 'violated')) {
    const untested = properties[name].untested!.map(
      (each): Untested => (isDisabled(each) ? { kind: 'idleInput', name: each.name } : each),
    )
    properties[name] = { ...properties[name], untested }
  }
  return { ...report, properties }
})
