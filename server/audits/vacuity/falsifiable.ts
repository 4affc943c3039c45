/**
 * Could a property fail if the machines did anything at all? Its predicate is run on every state that their
 * declarations allow, as far as it reads that state: any state of each machine, and any value of each flag. Other
 * values cannot be listed, so a predicate that reads one counts as one that can fail.
 */
import type { AnyMachineSnapshot, AnyStateNode, StateValue } from 'xstate'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { memoize } from '../../engine/code/syntax.js'
import { pure, tryBriefly } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { type Model, watchObject } from '../../engine/semantics/index.js'
import { occurrenceOf, type Premise } from './premises.js'

/** With more cases than this, a predicate counts as one that can fail. */
const maxCases = 2000

export function falsifiability(name: string, property: KnownProperty, model: Model): Premise[] {
  if (!('predicate' in property) || property.isGoal || property.instances || writesOutside(property.predicate))
    return []
  const predicate = property.predicate as (...states: unknown[]) => unknown
  const premise = { text: 'some next state would violate it', absence: { kind: 'cannotFail' } } as const
  if (property.kind === 'step') {
    // The state before a step is one that the machines have reached.
    const isAtRisk = (before: unknown) => canFail(model, (after, action) => !predicate(before, after, action))
    // A `StatePredicate` would first analyse all the code that the condition leads to, and that is the whole engine.
    const risk = occurrenceOf(name, property, premise.text, isAtRisk, (views) => ({
      at: (_, locals, network) => isAtRisk(views.of(locals, network)),
      knownValue: () => undefined,
    }))
    return predicate.length > 1 ? [{ ...risk, ...premise }] : []
  }
  const fails = (state: object) => Boolean(predicate(state)) === Boolean(property.decisive)
  if (pure(() => tryBriefly(() => canFail(model, fails))) !== false) return []
  function* occursIn() {
    yield
    return false
  }
  return [{ ...premise, occursIn }]
}

/** Tries all answers to the questions that `fails` asks, depth-first. */
function canFail(model: Model, fails: (state: object, action: object) => boolean): boolean {
  let answers: boolean[] = []
  for (let cases = 0; cases < maxCases; cases++) {
    let asked = 0
    let isOpen = false
    const giveUp = (): never => {
      // The predicate may catch the error.
      isOpen = true
      throw new Error('These values cannot be listed.')
    }
    const only = (known: object) => watchObject(known, (key) => (key !== undefined && key in known) || giveUp(), giveUp)
    const state = anyState(model, () => (answers[asked++] ??= true), only)
    if (unlessThrown(() => fails(state, only({}))) !== false || isOpen) return true
    if (!answers.includes(true)) return false
    answers = [...answers.slice(0, answers.lastIndexOf(true)), false]
  }
  return true
}

/** @param only guards an object against the reading of other members */
function anyState(model: Model, answer: () => boolean, only: (known: object) => object): object {
  const state: Record<string, object[]> = {}
  for (const [index, { id, role, byzantine }] of model.nodes.entries()) {
    // `undefined` stands for a node that is down.
    let possible: (AnyMachineSnapshot | undefined)[] | undefined
    const ask = (test: (snapshot: AnyMachineSnapshot) => boolean): boolean => {
      possible ??= [undefined, ...snapshotsOf(model.protocol.nodes[role].machine.root)]
      const passes = (snapshot: AnyMachineSnapshot | undefined) => snapshot !== undefined && test(snapshot)
      const result = possible.some(passes) && (possible.every(passes) || answer())
      possible = possible.filter((each) => passes(each) === result)
      return result
    }
    const [context, flags] = [{}, new Map<string, [boolean | undefined]>()]
    for (const key of flagsOf(model)[index]) {
      const get = () => getOrMake(flags, key, (): [boolean | undefined] => [answer() ? answer() : undefined])[0]
      Object.defineProperty(context, key, { get })
    }
    const matches = (value: StateValue) => ask((each) => each.matches(value as never))
    const hasTag = (tag: string) => ask((each) => each.hasTag(tag as never))
    const node = { id, byzantine, matches, hasTag, context: only(context) }
    state[role] = [...(state[role] ?? []), only(Object.defineProperty(node, 'up', { get: () => ask(() => true) }))]
  }
  return only(state)
}

/** For each node, the keys of its context that have only held booleans. */
const flagsOf = memoize(({ nodes, localStates }: Model): string[][] =>
  nodes.map((_, index) => {
    const contexts = localStates.all
      .filter(({ node, up }) => node === index && up)
      .map(({ context }) => Object(context))
    return Object.keys(contexts[0] ?? {}).filter((key) => contexts.every((each) => typeof each[key] === 'boolean'))
  }),
)

const snapshotsOf = memoize((root: AnyStateNode): AnyMachineSnapshot[] =>
  valuesOf(root).map((value) => root.machine.resolveState({ value, context: {} })),
)

function valuesOf({ type, states }: AnyStateNode): Record<string, StateValue>[] {
  const children = Object.values<AnyStateNode>(states).filter((child) => child.type !== 'history')
  const byChild = children.map((child) => valuesOf(child).map((value) => ({ [child.key]: value })))
  if (type === 'compound') return byChild.flat()
  if (byChild.reduce((count, { length }) => count * length, 1) > maxCases) throw new RangeError('Too many states.')
  return byChild.reduce((all, values) => all.flatMap((rest) => values.map((value) => ({ ...rest, ...value }))), [{}])
}
