/** Rules about the structure of a statechart: states and transitions that cannot work as written. */

import ts from 'typescript'
import { countIn } from '../../../../common/util/collections.js'
import { quotedText } from '../../../../common/wording/source.js'
import type { Effect, Guard, Machine, StateNode, Target, Transition } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { doneBy, effectsOfState, implementationOf, transitionsOf } from '../../machines/messages.js'
import { isInside, lineageOf } from '../../machines/names/targets.js'
import { argumentOf } from '../../machines/reading/follow.js'
import { propertyNamed, propertyOf, stringOf } from '../../syntax.js'
import { inserting, removing } from '../../textChanges.js'
import { isStructureKnown } from '../conversation.js'
import { type Finding, fixIn, type Rule } from '../rule.js'
import { unknownName } from '../unknown.js'

/** A state that no transition leads to. */
export const unreachableState: Rule = {
  code: 'PN101',
  name: 'unreachable-state',
  severity: 'warning',
  *find({ index }) {
    for (const machine of index.origins) {
      if (!isStructureKnown(machine)) continue
      // An unknown target may be a misspelt name of any state.
      if (machine.states.some(hasUnknownTarget)) continue
      const entered = enteredIn(machine)
      for (const state of machine.states) {
        const { name, parent, type, key } = state
        if (!name || !parent || entered.has(state) || !entered.has(parent) || type === 'history') continue
        const message = `The state "${key}" is never entered: no transition leads to it, and it is not initial. Add a transition to it, or remove the state.`
        yield { ...name, message }
      }
    }
  },
}

const hasUnknownTarget = ({ initial, transitions }: StateNode): boolean =>
  initial?.missing === true || transitions.some(({ targets }) => targets.some(({ missing }) => missing))

/** States that transitions can enter. Guards are ignored. */
function enteredIn({ root }: Machine): Set<StateNode> {
  const entered = new Set<StateNode>()
  const enter = (state: StateNode | undefined) => {
    for (const each of lineageOf(state)) entered.add(each)
  }
  enter(root)
  // `entered` is a worklist that grows during the loop.
  for (const { type, initial, children, transitions } of entered) {
    if (type === 'parallel') children.forEach(enter)
    else if (initial?.state) enter(initial.state)
    // Another rule reports the missing `initial`.
    else if (children.length > 0 && !initial) enter(children[0])
    for (const { targets } of transitions) {
      for (const target of targets) {
        enter(target.state)
        // A history state may lead to any child of its parent.
        if (target.state?.type === 'history') target.state.parent?.children.forEach(enter)
      }
    }
  }
  return entered
}

/** A transition that can never be taken, because another one always comes first or its guard is always false. */
export const neverTaken: Rule = {
  code: 'PN102',
  name: 'transition-never-taken',
  severity: 'warning',
  *find({ index }) {
    for (const machine of index.origins) {
      for (const { transitions } of machine.states) {
        for (const transition of transitions) {
          if (constantOf(index, machine, transition.guard) === false) {
            const { guard } = transition
            const message = 'This transition is never taken: its guard is always false.'
            yield { ...guard!, message, isUnusedOption: isSwitch(guard) }
            continue
          }
          const before = transitions.find(
            (other) =>
              sameTrigger(other, transition) && other.order < transition.order && isAlways(index, machine, other),
          )
          if (before) {
            const message =
              'This transition is never taken: an earlier transition for the same event has no guard. Put this transition first.'
            const { node } = transition
            const isListed = node.parent === before.node.parent && ts.isArrayLiteralExpression(node.parent)
            const changes =
              isListed && transition.guard
                ? [inserting(before.node.getStart(), `${node.getText()}, `), removing(node)]
                : []
            yield {
              ...transition,
              message,
              ...fixIn(transition, 'Put this transition first', changes),
              isUnusedOption: isSwitch(before.guard),
            }
          }
        }
      }
      yield* neverInParents(index, machine)
    }
  },
}

/** Findings for states with an unguarded `always` transition, which leaves the state before any event can arrive. */
function* neverInParents(index: MachineIndex, machine: Machine) {
  for (const state of machine.states) {
    const leaves = state.transitions.some(
      (transition) =>
        transition.trigger.kind === 'always' && isAlways(index, machine, transition) && leadsAway(state, transition),
    )
    if (!leaves || state.type === 'parallel') continue
    for (const transition of state.transitions) {
      const { kind } = transition.trigger
      if (kind !== 'event' && kind !== 'after') continue
      yield {
        ...transition,
        message: `This transition is never taken: "${state.key}" is left immediately by its own \`always\`.`,
      }
    }
  }
}

/** True for a guard that `.provide(...)` can replace. */
const isSwitch = (guard: Guard | undefined): boolean => guard?.kind === 'named'

const leadsAway = (state: StateNode, { targets }: Transition): boolean =>
  targets.length > 0 && targets.every(({ state: target }) => target && !isInside(target, state))

const isAlways = (index: MachineIndex, machine: Machine, { guard }: Transition): boolean =>
  guard === undefined || constantOf(index, machine, guard) === true

/** Constant value of a guard, if the source shows one; `undefined` if not, or if a variant provides another guard. */
function constantOf(index: MachineIndex, machine: Machine, guard: Guard | undefined): boolean | undefined {
  if (guard?.kind === 'inline') return guard.constant
  if (guard?.kind !== 'named') return undefined
  const { name } = guard.use.name
  // The guard is not constant if a variant of the machine replaces it with `.provide(...)`.
  const isSwitched = index
    .variantsOf(machine)
    .some(({ provided }) => provided.some((each) => each.kind === 'guard' && each.name.name === name))
  if (isSwitched) return undefined
  const found = implementationOf(machine, 'guard', name)?.guard
  return found?.kind === 'inline' ? found.constant : undefined
}

function sameTrigger({ trigger: a }: Transition, { trigger: b }: Transition): boolean {
  if (a.kind === 'event' && b.kind === 'event') return a.type.name === b.type.name
  if (a.kind === 'after' && b.kind === 'after') return a.delay.name === b.delay.name
  // Two `actor` triggers may belong to different actors, and two `route` triggers may lead to different states.
  if (a.kind === 'actor' || a.kind === 'route') return false
  return a.kind === b.kind
}

/** An id that two states have, so that a target finds only one of them. */
export const duplicateId: Rule = {
  code: 'PN127',
  name: 'duplicate-id',
  severity: 'error',
  *find({ index }) {
    for (const machine of index.origins) {
      const counts = new Map<string, number>()
      for (const { id, path } of machine.states) {
        // An empty id is still being typed.
        if (!id?.name || countIn(counts, id.name) === 1) continue
        const message = `Another state of this machine already has the id "${id.name}", so the target "#${id.name}" finds only one of them. Give state "${path.join('.')}" a different id.`
        yield { source: id.source, start: id.start, end: id.end, message }
      }
    }
  },
}

/** A compound state without `initial`. */
export const missingInitial: Rule = {
  code: 'PN128',
  name: 'missing-initial',
  severity: 'error',
  *find({ index }) {
    for (const machine of [...index.origins, ...index.parts]) {
      for (const state of machine.states) {
        const { type, complete, children, initialAt } = state
        const [first] = children
        if (type === 'compound' && complete && first && !initialAt) yield missing(state, first.key)
      }
    }
  },
}

function missing({ path, parent, body, place, name }: StateNode, first: string): Finding {
  const who = path.length > 0 ? `"${path.join('.')}"` : parent ? 'This state' : 'The machine'
  const property = `initial: ${quotedText(first)}`
  const message = `${who} has child states but no \`initial\`, so it cannot be entered. Add \`${property}\`, or name another child state.`
  const states = propertyNamed(body.node, 'states')?.name
  if (!states) return { ...(name ?? place), message }
  const { source } = body
  const start = states.getStart()
  const lineStart = states.getSourceFile().text.lastIndexOf('\n', start - 1) + 1
  const before = states.getSourceFile().text.slice(lineStart, start)
  const text = /^\s*$/.test(before) ? `${property},\n${before}` : `${property}, `
  const fix = { title: `Add \`${property}\``, edits: [{ source, start, end: start, text }] }
  return { source, start, end: states.end, message, fix }
}

/** A bare target string in an array of `after` transitions. XState reads only objects there, and ignores the string. */
export const lostTarget: Rule = {
  code: 'PN131',
  name: 'lost-target',
  severity: 'error',
  *find({ index }) {
    for (const machine of [...index.origins, ...index.parts]) {
      for (const { lost, targets } of transitionsOf(machine)) {
        if (!lost) continue
        const text = index.files.get(lost.source)?.text.slice(lost.start, lost.end) ?? ''
        const written = `{ target: ${text} }`
        yield {
          ...lost,
          message: `XState ignores this target: in a list of \`after\`, "${targets[0]?.name.name}" must be an object. Write \`${written}\`.`,
          fix: { title: `Change to \`${written}\``, edits: [{ ...lost, text: written }] },
        }
      }
    }
  },
}

/** A delayed event that is still raised after its state is left. */
export const uncancelledTimer: Rule = {
  code: 'PN115',
  name: 'timer-not-cancelled',
  severity: 'warning',
  *find({ index }) {
    for (const machine of index.origins) {
      const all = machine.states.flatMap((state) => doneBy(machine, effectsOfState(state)))
      const cancelled = all.filter(isCancel).map((cancel) => stringOf(argumentOf(cancel, 0)?.node))
      for (const state of machine.states) {
        // The root state is never left.
        if (!state.parent) continue
        for (const effect of doneBy(machine, state.entry)) {
          const options = effect.kind === 'send-message' && effect.how === 'raise' && argumentOf(effect, 1)?.node
          if (!options || !propertyNamed(options, 'delay')) continue
          // A `cancel` with a computed name may stop any timer.
          if (cancelled.includes(undefined) || cancelled.includes(stringOf(propertyOf(options, 'id')))) continue
          const message = `This timer keeps running when "${state.key}" is left, and can fire in a later state. Use \`after\`, which ends with its state, or give the timer an \`id\`, and call \`cancel(id)\` on exit.`
          yield { ...effect, message }
        }
      }
    }
  },
}

const isCancel = (effect: Effect): boolean => effect.kind === 'other' && effect.creator === 'cancel'

/** A target or an `initial` that names no state. */
export const unknownTarget: Rule = {
  code: 'PN103',
  name: 'unknown-target',
  severity: 'error',
  *find({ index }) {
    for (const machine of [...index.origins, ...index.parts]) {
      for (const state of machine.states) {
        if (isMissing(state.initial)) yield unknownInitial(index, state, state.initial)
        for (const { targets, guard } of state.transitions) {
          const asked = guard?.kind === 'stateIn' ? [...targets, guard.target] : targets
          for (const target of asked) if (isMissing(target)) yield unknown(index, state, target)
        }
      }
    }
  },
}

/** True if a target names no state. An empty name is still being typed. */
const isMissing = (target: Target | undefined): target is Target => target?.missing === true && target.name.name !== ''

function unknownInitial(index: MachineIndex, state: StateNode, { name }: Target): Finding {
  if (state.type === 'history') return unknown(index, state, { name, missing: true })
  const keys = state.children.map(({ key }) => key)
  return unknownName(index, name, `"${name.name}" is not a state of ${nameOf(state)}.`, keys)
}

function unknown(index: MachineIndex, source: StateNode, { name }: Target): Finding {
  const text = name.name
  const candidates = targetsFrom(source)
  // The same name with or without a leading dot is a better guess than a similar name.
  const other = candidates.find((candidate) => candidate === `.${text}` || text.replace(/^[.#]/, '') === candidate)
  const alike = candidates.filter((candidate) => candidate[0] === text[0] || !/^[.#]/.test(candidate))
  const elsewhere = source.machine.states.find(({ key, parent }) => parent && key === text)
  const problem = `There is no state "${text}": ${missingText(source, text)}.`
  const found = unknownName(index, name, problem, alike, other)
  if (found.fix || !elsewhere) return found
  const hint = `The state "${elsewhere.path.join('.')}" is elsewhere in the machine: give it an id, and write "#id".`
  return { ...found, message: `${problem} ${hint}` }
}

function missingText(source: StateNode, text: string): string {
  if (text.startsWith('#')) return 'no state has this id'
  if (text.startsWith('.')) return `${nameOf(source)} has no such child state`
  return source.parent ? `${nameOf(source)} has no such sibling` : 'the machine itself has no siblings'
}

/** All valid target strings for a transition of this state. */
function targetsFrom({ machine, parent, children }: StateNode): string[] {
  return [
    ...(parent?.children.map(({ key }) => key) ?? []),
    ...children.map(({ key }) => `.${key}`),
    ...machine.states.flatMap(({ id }) => (id ? [`#${id.name}`] : [])),
  ]
}

const nameOf = ({ path, parent }: StateNode): string =>
  path.length > 0 ? `"${path.join('.')}"` : parent ? 'this state' : 'the machine'
