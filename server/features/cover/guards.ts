/** Computes single steps with a guard forced to true, to find runs that would expose a program that omits the guard. */
import type { AnyStateMachine } from 'xstate'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { getOrMake } from '../../common/util/collections.js'
import {
  ActionKind,
  type CodedAction,
  indexIn,
  isDelivery,
  Model,
  outcomeOf,
  pickerOf,
  picksOf,
  type Step,
  withIds,
} from '../../engine/semantics/index.js'

type Guard = (...args: unknown[]) => unknown

export class Guards {
  /** The protocol, with its named guards wrapped so that they can be forced to true. */
  readonly protocol: Protocol
  /** Names of the wrapped guards, by role. */
  readonly names = new Map<string, readonly string[]>()
  /** Role and name of the guard that is currently forced to true. */
  #open: string | undefined
  /** For each guard, a separate model that holds the steps in which it is forced to true. */
  readonly #models = new Map<string, Model>()

  constructor(protocol: Protocol, roles: readonly string[]) {
    const nodes = Object.entries(protocol.nodes).map(([role, declared]) => {
      if (!roles.includes(role)) return [role, declared]
      const all = Object.entries((declared.machine.implementations.guards ?? {}) as { readonly [name: string]: Guard })
      // XState looks into the functions of and(), or() and not(), so these stay as they are.
      const own = Object.fromEntries(all.filter(([, guard]) => typeof guard === 'function' && !('check' in guard)))
      this.names.set(role, Object.keys(own))
      const guards = Object.entries(own).map(([name, guard]) => [
        name,
        (...args: unknown[]) => Boolean(guard(...args)) || this.#passes(`${role} ${name}`),
      ])
      const machine = (declared.machine as AnyStateMachine).provide({ guards: Object.fromEntries(guards) } as never)
      return [role, { ...declared, machine }]
    })
    this.protocol = { ...protocol, nodes: Object.fromEntries(nodes) }
  }

  /** Forces a guard to true only once, because an eventless transition would otherwise loop forever. */
  #passes(name: string): boolean {
    if (this.#open !== name) return false
    this.#open = undefined
    return true
  }

  /**
   * Step that a node would take if a guard were true when it is first false. `undefined` if it would do nothing, or fail.
   *
   * @param model the model of {@link protocol} that has the local state
   * @param own step of the node with the guard. The other step makes the same choices.
   */
  without(
    role: string,
    guard: string,
    model: Model,
    local: number,
    action: CodedAction,
    own: Step,
  ): Pick<Step, 'next' | 'sent'> | undefined {
    const name = `${role} ${guard}`
    const other = getOrMake(this.#models, name, () => new Model(withIds(this.protocol, 'reused'), model))
    const { localStates, envelopes } = other
    localStates.isSampled = true
    const before = localStates.adopted(model.localStates, local)
    this.#open = name
    try {
      const found = localStates.runs.once(() => twinStep(model, local, action, before, other))
      // Force the guard again: the run up to the step's first choice may have used up the override.
      this.#open = name
      const step = found && localStates.runs.once(() => outcomeOf(found, pickerOf(picksOf(own))))
      return (
        step && {
          next: model.localStates.adopted(localStates, step.next),
          sent: step.sent.map((envelope) => {
            const { from, to, sent } = envelopes.all[envelope]
            return model.envelopes.intern(from, to, sent)
          }),
        }
      )
    } catch (error) {
      if (error instanceof ProtocolError) return undefined
      throw error
    } finally {
      this.#open = undefined
    }
  }
}

/**
 * The step that another local state takes on the event of an action; `undefined` if it takes none.
 *
 * @param local local state in which the action happens
 * @param other model to which `twin` belongs
 */
export function twinStep(model: Model, local: number, { kind, a, b }: CodedAction, twin: number, other = model) {
  const { localStates, envelopes } = other
  if (isDelivery(kind)) {
    const { from, to, sent } = model.envelopes.all[a]
    return localStates.onMessage(twin, other === model ? a : envelopes.intern(from, to, sent))
  }
  if (kind === ActionKind.input) return localStates.onEvent(twin, model.inputs[indexIn(b)].event)
  if (kind !== ActionKind.timer) return undefined
  const { id } = model.localStates.all[local].timers[indexIn(b)]
  const timer = localStates.all[twin].timers.findIndex((each) => each.id === id)
  return timer < 0 ? undefined : localStates.onTimer(twin, timer)
}
