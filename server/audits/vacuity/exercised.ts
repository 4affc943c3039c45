/** Number of local steps in which a search took each transition. */

import type { AnyStateMachine, EventObject } from 'xstate'
import { rolesWithNodes } from '../../../protocols/model/roles/nodes.js'
import { type CheckReport, type ExercisedRole, unknownVacuity } from '../../common/report/report.js'
import { sumOf } from '../../common/util/collections.js'
import { knownActors } from '../../engine/checker/actors/knownActors.js'
import type { AnyTransition } from '../../engine/confinement/index.js'
import { raisedBy, sentBy } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import {
  type Gaps,
  type Logic,
  type Model,
  prefixOf,
  snapshotKey,
  transitionId,
  transitionsIn,
  transitionText,
} from '../../engine/semantics/index.js'

/**
 * Exercised transitions by role. The remembered local steps are counted once, after the search, so that
 * the search itself stays fast.
 *
 * @returns `undefined` if the search did not remember all local steps, or if a partial-order reduction left some out
 */
export function exercisedBy({ model, storage, reductions }: Search): ExercisedRole[] | undefined {
  if (storage || reductions?.partialOrder) return undefined
  const counts = new Map<AnyTransition, number>()
  const reached = model.nodes.map(() => new Set<number | string>())
  const keyOf = localKey(model)
  for (const { taken, transitions, next } of model.localStates.remembered()) {
    if (!taken) continue
    reached[model.localStates.all[next].node].add(keyOf(next))
    // A transition that one step takes twice counts once.
    for (const transition of new Set(transitions)) counts.set(transition, (counts.get(transition) ?? 0) + 1)
  }
  return rolesWithNodes(model.protocol).map(([role]) => {
    const own = model.nodes.flatMap((node, index) => (node.role === role ? [index] : []))
    const declared = own.length > 0 ? transitionsIn(model.nodes[own[0]].stepper.machine) : []
    return {
      role,
      nodes: own.length,
      localStates: sumOf(own, (node) => reached[node].size),
      transitions: declared.map((transition) => ({
        ...transitionId(transition),
        words: transitionText(transition),
        steps: counts.get(transition) ?? 0,
      })),
    }
  })
}

/** Key of a local state without the time left on its timers and without its unsynced writes. */
function localKey({ localStates, clock, values, protocol }: Model): (local: number) => number | string {
  if (!clock && !protocol.faults.storage) return (local) => local
  return (local) => {
    const { snapshot, timers } = localStates.all[local]
    return snapshot ? `${snapshotKey(snapshot, values).key}|${timers.map(({ id }) => id).join()}` : 'down'
  }
}

// Parts of the machines that no step has used, those of child machines included.

/** Coverage gaps of the nodes' machines and of the properties, including unentered states of child machines. */
export function gapsOf(model: Model): Gaps {
  const { coverage, inputs, envelopes, nodes, protocol } = model
  const gaps = coverage.gaps(
    inputs.map(({ role, event }) => ({ role, type: event.type })),
    envelopes.all.map(({ to, sent }) => ({ role: nodes[to].role, type: sent.type })),
  )
  const actors = knownActors(protocol, nodes)
  const fromWithin = new Set([
    ...nodes.flatMap(({ stepper }) => [...raisedBy(stepper.machine)]),
    ...actors.flatMap(({ logics }) => logics.flatMap(typesSent)),
  ])
  const ofChildren = actors.flatMap(({ role, logics }) =>
    logics.flatMap(({ kind, name, runs, charts }) => {
      if (kind !== 'machine') return []
      for (const { _nodes } of charts.values()) coverage.visited(_nodes)
      return coverage.unentered(runs as AnyStateMachine).map((path) => `${role}.${name}: ${path}`)
    }),
  )
  return {
    ...gaps,
    states: [...gaps.states, ...new Set(ofChildren)],
    unsentMessages: gaps.unsentMessages.filter((type) => !fromWithin.has(type)),
  }
}

/** Types of the events that an actor may send, as far as they are known without running it. */
function typesSent({ kind, source, options }: Logic): string[] {
  if (kind === 'machine') return [...sentBy(source as AnyStateMachine)]
  return Array.isArray(options?.sends) ? options.sends.map((event: EventObject | null) => event?.type ?? '') : []
}

export function coverageOf(search: Search, complete: boolean): Pick<CheckReport, 'vacuity' | 'exercised'> {
  const { model } = search
  const roles = exercisedBy(search)
  // Tables that include steps which no run takes can only show that something never happens.
  const hasOtherSteps = search.reductions?.proofs || search.reductions?.macroSteps || prefixOf(model.protocol)
  const neverFalse = complete && !search.distributedResult ? model.coverage.neverFalse() : []
  const vacuity = search.reductions?.partialOrder
    ? unknownVacuity
    : {
        ...gapsOf(model),
        ...(neverFalse.length > 0 && { neverFalse }),
        ...(roles && { transitions: neverTaken(roles) }),
        antecedents: [],
      }
  return { vacuity, ...(roles && !hasOtherSteps && { exercised: roles }) }
}

const neverTaken = (roles: readonly ExercisedRole[]): string[] =>
  roles.flatMap(({ role, transitions }) =>
    transitions.filter(({ steps }) => steps === 0).map(({ words }) => `${role}: ${words}`),
  )
