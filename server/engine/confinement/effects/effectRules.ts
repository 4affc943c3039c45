/**
 * Decides which plain actions run. An action that only computes, prints, asserts or sends is run. One that may have
 * side effects is skipped, and recorded as an observation. A role's options `effects` and `runs` override this.
 * One that changes only plain memory is run and recorded. Its writes are undone, but a simulation keeps the notebook's.
 */

import { type AnyStateMachine, enqueueActions } from 'xstate'
import { withCure } from '../../../../protocols/model/errorSubject.js'
import { isSync, type Protocol, type Role } from '../../../../protocols/model/index.js'
import { heedingRefusals, isMarkedRefusal } from '../../../../protocols/model/refusal.js'
import { anonymous, type WrittenAction, withActions } from '../../../../protocols/model/roles/actionNames.js'
import { listed } from '../../../common/util/amounts.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { Reading } from '../../code/effects/reader.js'
import { engineName } from '../../code/standIns.js'
import { refuseClients } from '../outside/machines.js'
import { ImpureError, UndeclaredRead, unguarded } from '../values/purity.js'
import { during, noting, running } from '../values/running.js'
import { type Conduct, conductOf, type Info } from './conduct.js'
import { Dependents, type Effect } from './dependents.js'
import { DryRuns } from './dryRun/dryRun.js'
import { type Undoing, undoingFor } from './plainMemory.js'
import { Readings } from './readings.js'
import { findOutsideVariable, type OutsideVariable } from './sharedState.js'
import { type Skipped, skipped } from './skipped.js'

type Plain = (info: Info, params: unknown) => unknown

interface Simulated extends Protocol {
  /** The protocol with all its properties: a simulation judges monitors outside of its model. */
  readonly simulationOf: Protocol
}

/** Marks a protocol as simulated. Copies that are made by spreading keep the mark. */
export const asSimulated = (protocol: Protocol): Simulated => ({ ...protocol, simulationOf: protocol })

/** What a machine runs in. In a real program, all side effects must happen. */
type Mode = 'check' | 'simulation' | 'program'

export const modeOf = (protocol: Protocol): Mode => ('simulationOf' in protocol ? 'simulation' : 'check')

/** What an action with side effects returns, so that the step records it. */
export class Skip {
  /**
   * @param laterEvents types of the inputs that stand for what the action would send later
   * @param changed name of an object that it would change, and of which a step or a property may read the same part
   * @param mayThrow true if it may throw, but perhaps not in the application
   */
  constructor(
    readonly observation: Skipped,
    readonly laterEvents: string[] = [],
    readonly changed?: string,
    readonly mayThrow = false,
  ) {}
}

const sendsEvent = 'send an event'

/** Marks a function that is already wrapped to run or skip itself. */
const ruled = Symbol('ruled')

/** Names of an action, most specific first: qualified by its machine's path, by each suffix of that path, then bare. */
function namesOf(path: string, name: string): string[] {
  const parts = path ? path.split('.') : []
  return [...parts.map((_, i) => [...parts.slice(i), name].join('.')), name]
}

const applied = new WeakMap<AnyStateMachine, EffectRules>()

/** The rules that decide which of a machine's plain actions run. @param machine result of `prepareMachine` */
export const rulesOf = (machine: AnyStateMachine): EffectRules => applied.get(machine)!

export class EffectRules {
  /** The side effect of each skipped action that the role's options do not mention, by the action's name. */
  readonly reasons = new Map<string, string>()
  readonly isProgram: boolean
  readonly #readings = new Readings('nobody')
  readonly #memoryReadings = new Readings('user')
  readonly #undoings = new WeakMap<Reading, Undoing | false>()
  readonly #dependents: Dependents
  /** These include the actions that change plain memory. They refuse nothing, because such an action may be skipped. */
  readonly #memoryDependents: Dependents
  readonly #dryRuns = new DryRuns()
  /** In a simulation: analyses that allow changes of the notebook's own variables. */
  readonly #ownReadings: Readings | undefined

  /** @param role name of the role; `undefined` for the machine of a property, which has no options */
  constructor(
    readonly role?: string,
    readonly options: Pick<Role, 'effects' | 'runs'> = {},
    mode: Mode = 'check',
    readonly protocol?: Protocol,
  ) {
    this.isProgram = mode === 'program'
    this.#ownReadings = mode === 'simulation' ? new Readings('notebook') : undefined
    const restarts = Boolean(protocol?.faults.crash || protocol?.membership) || mode === 'simulation'
    this.#dependents = new Dependents(this.#readings, protocol, role as string, restarts)
    this.#memoryDependents = new Dependents(this.#memoryReadings, protocol, role as string, restarts)
  }

  /**
   * The machine's configuration and named actions, with each plain action wrapped to run or skip itself.
   *
   * @param path names of the actors from the node down to this machine, joined by dots; empty for the node's own
   *   machine
   */
  applyTo(
    machine: AnyStateMachine,
    path: string,
  ): { config: AnyStateMachine['config']; actions: Record<string, unknown> } {
    this.#dependents.add(machine)
    this.#memoryDependents.add(machine)
    const named = machine.implementations.actions as Record<string, Plain | undefined>
    const actions: Record<string, unknown> = {}
    const ruledAction = (action: Plain | undefined, name: string): unknown => {
      const names = namesOf(path, name)
      const meaning = this.#meaningOf(names)
      if (meaning === undefined || (meaning === null && this.isProgram)) return action && this.#guarded(action, names)
      const record = recording(names[0])
      if (meaning === null && !(action && this.#isNamesake(action, names))) return record
      if (meaning === null) {
        if ('resolve' in action!) return this.#guarded(action, names)
        const either: Plain = (info, params) => this.#unlessItSends(action!, names, false, info, params)
        return Object.assign(either, record)
      }
      const parts = [meaning].flat().map((part: WrittenAction, i) => {
        if (typeof part !== 'function') return () => part
        // Register the function under a name, because XState passes parameters only to named actions.
        const type = `meaning ${i + 1} of ${name}`
        actions[type] = this.#guarded(part as Plain, [type])
        return (params: unknown) => ({ type, params: () => params })
      })
      return enqueueActions(({ enqueue }, params) => {
        if (!this.isProgram) enqueue(Object.assign((info: Info) => record(info, params), record) as never)
        for (const part of parts) enqueue(part(params) as never)
      })
    }
    const names = new Set(Object.keys(named))
    const config = withActions(machine.config, (action, name) => {
      if (typeof action === 'function') return ruledAction(action as Plain, name)
      names.add(name)
      return action
    })
    // `enqueue` may name an action that the machine neither implements nor lists.
    for (const name of Object.keys(this.options.effects ?? {})) names.add(name.slice(name.lastIndexOf('.') + 1))
    for (const name of names) {
      const action = ruledAction(named[name], name)
      if (action || !this.isProgram) actions[name] = action ?? recording(namesOf(path, name)[0])
    }
    return { config, actions }
  }

  /** Associates these rules with a machine built from the result of {@link applyTo}, for {@link rulesOf}. */
  adopt(prepared: AnyStateMachine): void {
    applied.set(prepared, this)
  }

  /** Runs or skips an action that is not XState's own. @param name `type` by which XState reports it */
  run(action: Plain | undefined, name: string, info: Info, params: unknown): unknown {
    if (this.isProgram || (action && (ruled in action || isSync(action)))) return action?.(info, params)
    // An action that `applyTo` has not wrapped must come from `enqueue`.
    const own = name === '' || name === '(anonymous)' ? action?.name || anonymous : name
    if (action && this.#meaningOf([own]) !== null) return this.#decide(action, [own], true, info, params)
    if (action && own === anonymous) return this.#unlessItSends(action, [own], true, info, params)
    return new Skip(skipped(own, params))
  }

  /** Is this an action of a child that `effects` names only because the node has another, plain one of that name? */
  #isNamesake(action: Plain, names: readonly string[]): boolean {
    const own = this.#declared?.implementations.actions[names.at(-1)!]
    const isOther = own !== undefined && own !== action && !('resolve' in own)
    return isOther && names.length > 1 && this.#meaningOf(names.slice(0, -1)) === undefined
  }

  /** Skips one of several actions that share a `null`. That is not meant for one which sends and has no side effect. */
  #unlessItSends(action: Plain, names: readonly string[], isEnqueued: boolean, info: Info, params: unknown): unknown {
    const reading = this.#readings.of(action, info, isEnqueued)
    const { touches, sends } = conductOf(reading, info, params, this.#readings, () => true)
    if (sends && touches === undefined) return this.#decide(action, names, isEnqueued, info, params)
    return new Skip(skipped(names[0], params))
  }

  #meaningOf(names: readonly string[]): WrittenAction | readonly WrittenAction[] | null | undefined {
    const { effects = {}, runs = [] } = this.options
    const name = names.find(
      (each) => runs.includes(each) || (Object.hasOwn(effects, each) && effects[each] !== undefined),
    )
    return name === undefined || !Object.hasOwn(effects, name) ? undefined : (effects[name] as WrittenAction | null)
  }

  #guarded(action: Plain, names: readonly string[]): unknown {
    if (this.isProgram || typeof action !== 'function' || isSync(action)) return action
    if ('resolve' in action) return noting(action, names[0])
    const guarded: Plain = (info, params) => this.#decide(action, names, false, info, params)
    return Object.assign(Object.defineProperty(guarded, 'name', { value: action.name }), { [ruled]: true })
  }

  #decide(action: Plain, names: readonly string[], isEnqueued: boolean, info: Info, params: unknown): unknown {
    const [name] = names
    const reading = this.#readings.of(action, info, isEnqueued)
    if (reading.drops) throw dropped(name, reading.drops)
    if (this.options.runs?.some((each) => names.includes(each))) return unguarded(() => action(info, params))
    const judge = (read: Reading) =>
      conductOf(read, info, params, this.#readings, () => this.#dependents.readsStorage(info))
    const { touches, sends, changesContext, changedClients, clients } = judge(reading)
    if (touches === undefined) return perform(action, name, info, params)
    const enqueued = isEnqueued ? action.toString() : undefined
    const effect: Effect = { action, reading, info, enqueued, changedClients, clients }
    const own = this.#ownReadings?.of(action, info, isEnqueued)
    const reason = own ? judge(own).touches : touches
    if (reason === undefined) {
      const ownEffect: Effect = { ...effect, reading: own!, changedClients: new Set() }
      const feedback = this.#feedback(ownEffect)
      if (feedback) throw this.#unclear(name, touches, feedback, 'assign({ ... })')
      perform(action, name, info, params)
      // Record it all the same: monitors must observe what they would in a check.
      return new Skip({ ...skipped(name, params), ran: true }, [], this.#dependents.inData(ownEffect))
    }
    const shared = this.#dependents.certain(effect)
    const inMemory: Effect = { ...effect, reading: this.#memoryReadings.of(action, info, isEnqueued) }
    const changed = shared ?? this.#dependents.possible(effect) ?? this.#memoryDependents.any(inMemory)
    const record = changed ? undefined : this.#runInMemory(inMemory, judge(inMemory.reading), name, params)
    if (!record?.observation.ran) this.reasons.set(name, reason)
    if (record) return record
    if (sends) throw this.#unclear(name, touches, sendsEvent, "raise({ type: '...' })")
    const laterEvents = [...reading.laterEvents].sort()
    if (laterEvents.length > 0) this.#requireInputs(laterEvents, name, touches, info)
    if (changesContext) throw this.#unclear(name, touches, 'change the context', 'assign({ ... })')
    if (reading.fails) throw this.#unclear(name, touches, 'throw an error', '({ context }) => assert(...)')
    if (shared) throw this.#unclear(name, touches, `change ${shared}, which the machine reads`, 'assign({ ... })')
    const mayThrow = this.#dryRuns.run(action, reading, isEnqueued, info, params)
    return new Skip(skipped(name, params), laterEvents, changed, mayThrow)
  }

  /** Runs an action and undoes its writes; `undefined` unless it touches only plain memory and the console. */
  #runInMemory(effect: Effect, conduct: Conduct, name: string, params: unknown): Skip | undefined {
    const { action, reading, info, enqueued } = effect
    const acts = conduct.sends || conduct.changesContext
    if (conduct.touches || conduct.clients.length > 0 || reading.storage || reading.laterEvents.size > 0)
      return undefined
    // Ids, choices and clocks would add states for the sake of a log.
    if (!acts && (reading.varies || (reading.readsClock && reading.asserts))) return undefined
    const prepare = () => undoingFor(action, reading, info.system, enqueued !== undefined && !reading.isGeneral)
    const undoing = getOrMake(this.#undoings, reading, () => unguarded(prepare) ?? false)
    if (!undoing) return undefined
    const run = () => during('isTentative', !acts, () => perform(action as Plain, name, info, params))
    try {
      undoing(acts ? run : () => heedingRefusals(run), !acts)
      return new Skip({ ...skipped(name, params), ...(acts && { ran: true }) })
    } catch (error) {
      if (acts || reading.fails) throw error
      if (isMarkedRefusal(error)) return undefined
      // The error may come from a stub, or from memory that nothing has filled. A dry run relies on neither.
      this.#dryRuns.run(action, reading, enqueued !== undefined, info, params)
      return new Skip(skipped(name, params), [], undefined, true)
    }
  }

  /** Refuses a skipped action unless inputs stand for the events that it would send later. */
  #requireInputs(types: readonly string[], name: string, touches: string, { self = {} }: Info): void {
    // Inputs do not reach a child.
    if (this.role === undefined || !(engineName in self))
      throw this.#unclear(name, touches, sendsEvent, "raise({ type: '...' })")
    const inputs = this.protocol?.inputs[this.role] ?? []
    const missing = types.filter((type) => !inputs.some(({ event }) => event.type === type))
    if (missing.length === 0) return
    throw new ImpureError(
      `The action "${name}" ${touches}, so it is not run. But it may also send ` +
        `${listed(missing.map((type) => `"${type}"`))} later. Add each such event to inputs.${this.role}, as in ` +
        `{ event: { type: '${missing[0]}' }, max: 'unbounded' }, or replace the action with the option effects.`,
    )
  }

  /** The role's machine, without the wrappers that measure coverage. */
  get #declared(): AnyStateMachine | undefined {
    return this.protocol?.nodes[this.role as string].machine
  }

  /**
   * Refuses a machine whose steps would use a real client.
   * @param child the machine, unless it is the node's own
   * @param data its input or its first context, by that name
   */
  refuseClients(child: AnyStateMachine | undefined, data: object): void {
    const machine = child ?? this.#declared
    if (this.isProgram || !machine) return
    unguarded(() => {
      refuseClients(machine, this.options, data)
      if (child || !('input' in data)) return
      for (const { event } of this.protocol?.inputs[this.role as string] ?? [])
        refuseClients(machine, this.options, { event })
    })
  }

  /** May a step see the order in which actors were registered? */
  get listsActors(): boolean {
    return unguarded(() => this.#dependents.listsActors())
  }

  /** A variable outside of the role's machines that their guards or assigners change. */
  findOutsideVariable(): OutsideVariable | undefined {
    return unguarded(() => this.#declared && findOutsideVariable(this.#declared))
  }

  /**
   * Describes a change of a variable on which a step or a verdict depends. They would be wrong, because a step may be
   * computed several times, or taken from the cache.
   */
  #feedback(effect: Effect): string | undefined {
    const shared = this.#dependents.certain(effect)
    if (shared) return `change ${shared}, which the machine reads`
    const name = this.#dependents.inProtocol(effect, (this.protocol as Simulated).simulationOf, this.#ownReadings!)
    return name && `change ${name}, which a machine or a property reads`
  }

  #unclear(name: string, touches: string, might: string, example: string): ImpureError {
    const key = /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(name) ? name : `'${name}'`
    const meaning =
      name === anonymous ? 'give the action around it a meaning in effects' : `effects: { ${key}: ${example} }`
    const advice =
      this.role === undefined
        ? 'Split it into two actions.'
        : `Say what it means in nodes.${this.role}: ${meaning}, or effects: { ${key}: null } if it means nothing ` +
          `for the model. If it is safe to run, write runs: ['${name}'].`
    return new ImpureError(
      `The action "${name}" ${touches}, so it is not run. But it may also ${might}, and skipping that could hide a violation. ${advice}`,
      { kind: 'ignoreEffect', action: name, might, sends: might === sendsEvent },
    )
  }
}

function perform(action: Plain, name: string, info: Info, params: unknown): unknown {
  running.actions.push(name)
  try {
    const result = action(info, params)
    if (typeof result === 'function' && 'resolve' in result) throw dropped(name, result.name)
    return result
  } catch (error) {
    if (!(error instanceof UndeclaredRead)) throw error
    error.message += ` Or set the action "${name}" to null in effects.`
    throw withCure(error, { kind: 'ignoreReader', action: name })
  }
}

const recording = (name: string): Plain =>
  Object.assign((_: Info, params: unknown) => new Skip(skipped(name, params)), { [ruled]: true })

const dropped = (name: string, creator: string): ImpureError =>
  new ImpureError(
    `The action "${name}" calls ${creator}(...) inside a plain function, where it does nothing: ${creator}(...) only ` +
      `returns an action. Use ${creator}(...) as the action itself, or write ` +
      `enqueueActions(({ enqueue }) => { enqueue(${creator}(...)) }).`,
  )
