/** Coverage of all runs together. Runs are added in their order. */

import type { CoverageReport, Covered } from '../../../common/report/simulation/campaign.js'
import { sumOf } from '../../../common/util/collections.js'
import { branchText } from '../../../common/wording/transitions.js'
import { stateText } from '../../../common/wording/values.js'
import { kindOf } from '../../../engine/code/nodeKind.js'
import { type AnyStateNode, stateNodes, transitionsOf } from '../../../engine/confinement/index.js'
import { imul, mix, NumberSet, textHashes } from '../../../engine/interning/index.js'
import {
  ActionKind,
  interningOwned,
  isAboutNode,
  type Node,
  type Step,
  transitionId,
} from '../../../engine/semantics/index.js'
import type { StepCache } from '../run/memory.js'

const kinds = ['states', 'transitions', 'steps', 'localStates'] as const

/** Numbers of newly covered states, transitions, kinds of steps and local states. */
export type Counts = Record<Kind, number>

type Kind = (typeof kinds)[number]

const byKind = <T>(make: (kind: Kind) => T) =>
  Object.fromEntries(kinds.map((kind) => [kind, make(kind)])) as Record<Kind, T>

export class Coverage {
  readonly #known = noneKnown()
  readonly #news: Counts[] = []
  #lastNew = 0

  /** @param asked maximum number of runs */
  constructor(
    readonly declared: Declared,
    readonly asked: number,
  ) {}

  /** Adds the next run. @returns the number of new items of each kind */
  add(fresh: Fresh): Counts {
    const counts = byKind((kind) => {
      const known = this.#known[kind]
      const before = known.size
      for (const number of fresh[kind]) {
        // Several threads together may know more local states than one thread would.
        if (kind === 'localStates' && known.size >= maxLocalStates) break
        known.add(number)
      }
      return known.size - before
    })
    this.#news.push(counts)
    if (counts.states + counts.transitions + counts.steps > 0) this.#lastNew = this.#news.length
    return counts
  }

  /** Number of runs since the last one that covered a new state, transition or kind of step. */
  get nothingNew(): number {
    return this.#news.length - this.#lastNew
  }

  report(): CoverageReport {
    const runs = this.asked >= 1000 ? 100 : Math.max(1, Math.ceil(this.asked / 20))
    const stretches = Array.from({ length: Math.ceil(this.#news.length / runs) }, (_, number) =>
      this.#news.slice(number * runs, (number + 1) * runs),
    )
    const curve = (kind: keyof Counts) => stretches.map((stretch) => sumOf(stretch, (counts) => counts[kind]))
    const roles = [...new Set([...this.declared.states, ...this.declared.transitions].map(({ role }) => role))]
    return {
      roles: roles.map((role) => ({
        role,
        states: this.#covered(role, 'states'),
        transitions: this.#covered(role, 'transitions'),
      })),
      localStates: this.#known.localStates.size,
      steps: this.#known.steps.size,
      nothingNew: this.nothingNew,
      curve: { runs, ...byKind(curve) },
    }
  }

  #covered(role: string, kind: 'states' | 'transitions'): Covered {
    const known = this.#known[kind]
    const own = this.declared[kind].flatMap(({ role: of, text }, number) =>
      of === role ? [{ text, isReached: known.has(number) }] : [],
    )
    const missing = own.filter(({ isReached }) => !isReached).map(({ text }) => text)
    return { reached: own.length - missing.length, all: own.length, missing }
  }
}

// Coverage of runs: the states and transitions that machines declare, kinds of steps, and local states. Each item has
// an id that depends only on its content, so that the items of several threads form one set.

/** States and transitions that the machines declare. An item's id is its index in its list. */
export type Declared = Readonly<Record<'states' | 'transitions', readonly Item[]>>

interface Item {
  readonly role: string
  readonly text: string
}

/** Coverage items that a run was the first to reach. */
export interface Fresh {
  /** Indices in {@link Declared}. */
  readonly states: number[]
  readonly transitions: number[]
  /** Kinds of steps, and local states, are identified by hashes of their contents. */
  readonly steps: number[]
  readonly localStates: number[]
}

/** Maximum number of local states. After that, no local state counts as new. */
const maxLocalStates = 1_000_000

/** Steps that are remembered for each list of transitions. */
const maxKnownSteps = 8

const noneKnown = () => byKind(() => new NumberSet())

const none = (): Fresh => ({ states: [], transitions: [], steps: [], localStates: [] })

type Transition = Step['transitions'][number]
type LocalState = StepCache['model']['localStates']['all'][number]

/**
 * Cache entry for a step that is already classified. A later step with the same data has the same kind, even if its
 * local states are new.
 */
interface KnownStep {
  /** Types of the messages and of the observations. The ids of messages may be used again. */
  readonly sent: readonly string[]
  readonly observed: readonly string[]
  /** Numbers of the shapes. */
  readonly before: number
  readonly next: number
  /** Name of the event or, for a timer, its index among the timers pending before the step. */
  readonly cause: string | number
}

export class RunCoverage {
  readonly declared: Declared
  #fresh = none()
  #known = noneKnown()
  /** The step cache to which the ids below belong. Ids change when the cache is renewed. */
  #memory: StepCache | undefined
  #steps = new Set<Step>()
  /** By the list of transitions, which all owned steps that take them share; without any, by the effects. */
  #knownSteps = new Map<object, KnownStep[]>()
  #locals: boolean[] = []
  /** For each `LocalShape`: hash of a local state without its context. */
  #places = new Map<LocalState['shape'], TextHash>()
  readonly #stateNumbers = new Map<AnyStateNode, number>()
  readonly #transitionNumbers = new Map<Transition, number>()

  /** @param nodes of the protocol */
  constructor(nodes: readonly Node[]) {
    const states: Item[] = []
    const transitions: Item[] = []
    const seen = new Set<string>()
    for (const { role, stepper, byzantine } of nodes) {
      if (seen.has(role) || byzantine) continue
      seen.add(role)
      for (const node of stateNodes(stepper.machine.root)) {
        if (node !== stepper.machine.root && node.type !== 'history') {
          this.#stateNumbers.set(node, numberIn(states, { role, text: node.path.join('.') }))
        }
        if (kindOf(stepper.machine).hidden) continue
        for (const transition of transitionsOf(node)) {
          const text = branchText(transitionId(transition))
          this.#transitionNumbers.set(transition, numberIn(transitions, { role, text }))
        }
      }
    }
    this.declared = { states, transitions }
  }

  /** Items that are new since the last call. */
  taken(): Fresh {
    const fresh = this.#fresh
    this.#fresh = none()
    return fresh
  }

  /** Forgets all runs, so that the next ones report everything that they cover. */
  forget(): void {
    this.#known = noneKnown()
    this.#memory = undefined
  }

  /** Adds the first step of a node. */
  started(memory: StepCache, node: number, step: Step): void {
    this.#stepped(memory, node, step, '', 'start')
    this.#local(step.next)
  }

  /**
   * Adds a step. For `kind`, `a` and `b`, see {@link Run.apply}.
   *
   * @param before local state before the step
   * @param counts does its local state count? Not if another thread might have left it unhashed
   */
  stepped(
    memory: StepCache,
    node: number,
    before: number,
    step: Step,
    kind: number,
    a: number,
    b: number,
    counts: boolean,
  ): void {
    const { all } = memory.model.localStates
    const { shape: from, isLive, up } = all[before]
    if (!isLive && memory === this.#memory && this.#steps.has(step)) return
    this.#useMemory(memory)
    if (counts) this.#local(step.next)
    // The shape of a live local state does not reveal its timers.
    const cause = kind === ActionKind.timer && !isLive ? b : eventOf(memory, before, kind, a, b)
    const key = step.transitions.length > 0 || isLive ? step.transitions : step.effects
    let known = this.#knownSteps.get(key)
    if (!known) this.#knownSteps.set(key, (known = []))
    const to = all[step.next].shape.number
    if (up)
      for (const other of known)
        if (
          other.before === from.number &&
          other.next === to &&
          other.cause === cause &&
          hasOutputs(memory, step, other)
        )
          return
    const sent = step.sent.map((envelope) => memory.model.envelopes.all[envelope].type)
    const observed = step.observed.map(({ type }) => type)
    if (known.unshift({ sent, observed, before: from.number, next: to, cause }) > maxKnownSteps) known.pop()
    if (counts && !isLive) this.#steps.add(step)
    this.#stepped(memory, node, step, placeOf(memory, before), eventOf(memory, before, kind, a, b))
  }

  crashed(memory: StepCache, node: number, before: number, after: number): void {
    this.#useMemory(memory)
    const { role } = memory.model.nodes[node]
    this.#add('steps', hashOf(`${role}|${placeOf(memory, before)}|crash`))
    this.#local(after)
  }

  #stepped(memory: StepCache, node: number, step: Step, before: string, on: string): void {
    this.#useMemory(memory)
    const { role } = memory.model.nodes[node]
    const { next, transitions, sent, observed } = step
    const numbers: number[] = []
    for (const transition of transitions) {
      const number = this.#transitionNumbers.get(transition)
      if (number === undefined) continue
      numbers.push(number)
      this.#add('transitions', number)
      // A state that an eventless transition leaves at once is in no snapshot, but it is the transition's source.
      for (const state of [transition.source, ...(transition.target ?? [])]) this.#entered(state)
    }
    for (const state of memory.model.localStates.all[next].chart?._nodes ?? []) this.#entered(state)
    const { envelopes } = memory.model
    const types = [...new Set(Array.from(sent, (each) => envelopes.all[each].type))].sort()
    const observedTypes = [...new Set(observed.map(({ type }) => type))].sort()
    this.#add(
      'steps',
      hashOf([role, before, on, numbers.join(), placeOf(memory, next), types.join(), observedTypes.join()].join('|')),
    )
  }

  /** Drops the ids of the previous step cache if it was renewed. */
  #useMemory(memory: StepCache): void {
    if (memory === this.#memory) return
    this.#memory = memory
    this.#steps = new Set()
    this.#knownSteps = new Map()
    this.#locals = []
    this.#places = new Map()
  }

  #entered(node: AnyStateNode): void {
    for (let at: AnyStateNode | undefined = node; at; at = at.parent) {
      const number = this.#stateNumbers.get(at)
      if (number !== undefined) this.#add('states', number)
    }
  }

  #local(local: number): void {
    if (this.#locals[local] || this.#known.localStates.size >= maxLocalStates) return
    const memory = this.#memory!
    const { localStates, nodes, values } = memory.model
    const { node, shape, context, isLive } = localStates.all[local]
    this.#locals[local] = !isLive
    const place = this.#places.get(shape) ?? this.#placeHash(memory, local)
    const { a, b } = interningOwned(nodes[node], () => values.unnoted(() => values.of(context, 'context')))
    this.#add('localStates', wholeNumber(imul(place.a ^ a, 0x01000193), imul(place.b ^ b, 0x85ebca6b)))
  }

  /** Hash of a local state without its context. */
  #placeHash(memory: StepCache, local: number): TextHash {
    const { node, shape, timers, up, isLive } = memory.model.localStates.all[local]
    const { role } = memory.model.nodes[node]
    const place = textHashes(`${role}|${placeOf(memory, local)}|${timers.map(({ id }) => id).join()}|`)
    // Do not cache the hash for a node that is down: all roles share its `shape`.
    if (up && !isLive) this.#places.set(shape, place)
    return place
  }

  #add(what: keyof Fresh, number: number): void {
    if (this.#known[what].add(number)) this.#fresh[what].push(number)
  }
}

function hasOutputs({ model }: StepCache, { effects: { sent, observed } }: Step, known: KnownStep): boolean {
  if (sent.length !== known.sent.length || observed.length !== known.observed.length) return false
  for (let i = 0; i < sent.length; i++) if (model.envelopes.all[sent[i]].type !== known.sent[i]) return false
  for (let i = 0; i < observed.length; i++) if (observed[i].type !== known.observed[i]) return false
  return true
}

function numberIn(items: Item[], item: Item): number {
  const known = items.findIndex(({ role, text }) => role === item.role && text === item.text)
  return known >= 0 ? known : items.push(item) - 1
}

/** Name of the machine's state in a local state; `down` if the node is down. */
function placeOf(memory: StepCache, local: number): string {
  const { up, chart } = memory.model.localStates.all[local]
  return up ? stateText(chart?.value) || 'running' : 'down'
}

function eventOf(memory: StepCache, before: number, kind: number, a: number, b: number): string {
  const { model } = memory
  if (kind === ActionKind.timer) return `timer ${model.localStates.all[before].timers[b].name}`
  if (kind === ActionKind.input) return memory.inputs[b].type
  return isAboutNode(kind) ? 'restart' : model.envelopes.all[a].type
}

type TextHash = ReturnType<typeof textHashes>

/** Combines two hashes into an integer below 2^53. */
const wholeNumber = (a: number, b: number): number => (mix(a) >>> 0) + ((mix(b) >>> 0) & 0x1fffff) * 2 ** 32

function hashOf(text: string): number {
  const { a, b } = textHashes(text)
  return wholeNumber(a, b)
}
