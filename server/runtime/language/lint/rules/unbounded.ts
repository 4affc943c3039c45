import { getOrMake } from '../../../../common/wire/collections.js'
import type { Effect, StateNode, Transition } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { DeclaredProtocol } from '../../machines/reading/declaredProtocol.js'
import { isWithin, placeIn } from '../codeOf.js'
import { grows, isConditional, writesOf } from '../context.js'
import { Endless } from '../endless.js'
import type { Functions } from '../functions.js'
import type { Rule } from '../rule.js'

/** A counter or a list that may grow forever, in a protocol without a bound. */
export const unbounded: Rule = {
  code: 'PN116',
  name: 'unbounded-growth',
  severity: 'warning',
  *find({ index, functions }) {
    const known = new Map<DeclaredProtocol, Endless>()
    const loopsOf = (protocol: DeclaredProtocol) => getOrMake(known, protocol, () => loopsIn(functions, protocol))
    for (const machine of index.origins) {
      const protocols = index.protocolsWith(machine)
      if (protocols.length === 0 || protocols.some((protocol) => isBounded(index, protocol))) continue
      /**
       * Findings for the keys that some actions make grow forever.
       * @param when event that runs the actions, in words
       * @param isEndless returns true if this event happens forever
       */
      function* growing(actions: readonly Effect[], when: string, isEndless: (loops: Endless, key: string) => boolean) {
        for (const write of writesOf(functions, machine, actions)) {
          const { key, at, assign } = write
          if (!grows(functions, write) || !isWithin(assign, at) || isConditional(assign.node)) continue
          if (!protocols.some((protocol) => isEndless(loopsOf(protocol), key))) continue
          const message = `"${key}" grows each time ${when}, so there may be infinitely many states. If a check does not end, bound the model with \`within\`, or add a guard to this transition.`
          yield { ...placeIn(assign, at), message }
        }
      }

      for (const state of machine.states) {
        const entering = `"${state.key}" is entered, which may repeat for ever`
        yield* growing(state.entry, entering, (loops, key) => loops.enters(state, key))
        for (const each of state.transitions)
          yield* growing(each.actions, occasionText(state, each), (loops, key) => loops.repeats(each, key))
      }
    }
  },
}

function loopsIn(functions: Functions, protocol: DeclaredProtocol): Endless {
  const machines = protocol.roles.flatMap(({ machine }) => machine ?? [])
  const network = protocol.settings.get('network')?.node.getText() ?? ''
  return new Endless(functions, [...new Set(machines)], /\bduplication:\s*['"]unbounded/.test(network))
}

function occasionText({ key }: StateNode, { trigger }: Transition): string {
  if (trigger.kind === 'after') return 'this timer fires'
  return trigger.kind === 'event'
    ? 'this message arrives, which may repeat for ever'
    : `this transition leaves "${key}", which may repeat for ever`
}

function isBounded(index: MachineIndex, protocol: DeclaredProtocol): boolean {
  const { checks, protocols, experiments, replays } = index
  if (!protocol.complete || protocol.settings.has('within')) return true
  const own = checks.filter((check) => check.protocol === protocol)
  if (own.some(({ node }) => /\b(depth|states|seconds|inFlight|order)\b/.test(node.getText()))) return true
  if (own.length > 0) return false
  // An unchecked protocol needs no bound if it is simulated or replayed (those runs are finite), or if it is the base
  // of a variant, which the user may check instead.
  return [...experiments, ...replays, ...protocols.map(({ base }) => ({ protocol: base }))].some(
    (each) => each.protocol === protocol,
  )
}
