/** Compares the search for proofs with the search of all states. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { obstacleToProofs } from '../../../../../server/engine/checker/anyMessages.js'
import { withOnlyProperties } from '../../../../../server/engine/checker/attempts/attempt.js'
import { declaredNames } from '../../../../../server/engine/properties/implied.js'
import { directSearch } from '../../../../../server/engine/search/assemble.js'
import { pairOf } from '../../../../../server/engine/search/index.js'
import { type InnerNodeView, type Model, stepsFrom } from '../../../../../server/engine/semantics/index.js'
import { checkProof } from '../../../../../server/strategies/messageSets/proofs/checker.js'
import { GoalSolver } from '../../../../../server/strategies/messageSets/proofs/goalSolver.js'
import { neg, type Proof } from '../../../../../server/strategies/messageSets/proofs/proof.js'
import { findGenerators, renamingsOf } from '../../../../../server/strategies/messageSets/proofs/renamings.js'
import type { Prover } from '../../../../../server/strategies/messageSets/proofs/search.js'
import { isMessage } from '../../../../../server/strategies/messageSets/proofs/tables/tables.js'
import { boundOnEachNode } from './drawnTables.js'
import { finish, outcomeOf, searchedProofs } from './searchedProofs.js'

const max = { states: 3000, work: 100_000, listed: 400 }

/** Always true. Because it calls `can`, each local state is a class of its own. */
const exact = {
  kind: 'always',
  predicate(state: Record<string, InnerNodeView[]>) {
    for (const role in state) if (role !== 'messages') state[role]?.[0]?.can?.({ type: '?' })
    return true
  },
}

interface Comparison {
  /** What was compared, and which parts of the search that took. */
  readonly reached: readonly string[]
  readonly proofs: readonly Proof[]
}

/** All combinations of local states that the search admits, with a checked proof that there are no more. */
function listConfigurations(prover: Prover): { admitted: Set<string>; proof: Proof } | undefined {
  const { model } = prover.search
  const { meter } = prover.task
  const goal = { ...prover.task.proofs.get('exact')!.goal, diagram: true }
  const guesses = new GoalSolver(goal, renamingsOf(goal, finish(findGenerators(model, goal.tables))), [], meter)
  const admitted = new Set<string>()
  finish(guesses.prepare())
  for (let run = finish(guesses.findRun()); run; run = finish(guesses.findRun())) {
    const vertices: number[] = []
    for (const { node, edge } of run) vertices[node] = goal.tables.nodes[node].targets[edge]
    admitted.add(vertices.map((vertex, node) => goal.tables.nodes[node].locals[vertex]).join())
    if (admitted.size > max.listed) return undefined
    const other = vertices.map((vertex, node) => neg(guesses.formula.endsIn[node][goal.classOf[node][vertex]]))
    guesses.solver.add(other, { kind: 'given' })
  }
  const proof = guesses.proof()
  finish(checkProof(proof, meter))
  return { admitted, proof }
}

function* partsOf({ clauses, goal }: Proof): Generator<string> {
  for (const { reason } of clauses) {
    if (reason.kind === 'circle') yield 'circles'
    if (reason.kind === 'searched') yield 'joint search'
    if (reason.kind !== 'lemma') continue
    const { node, needs, original } = reason.lemma
    yield 'lemmas'
    if (original && original.node !== node) yield 'renamings'
    if (needs.some((signal) => !isMessage(goal.tables.signals[signal]))) yield 'tokens'
  }
}

/** Does the protocol lack all that tables ignore? Otherwise they may admit more configurations than there are. */
function isExactFor({ protocol, hasConditions }: Model): boolean {
  const { within = boundOnEachNode, initially, faults, network } = protocol
  const isRestricted = within !== (boundOnEachNode as unknown) || initially || faults.crash?.maxDown || hasConditions
  return network.duplication === 'unbounded' && !isRestricted
}

/** @returns `undefined` if proofs do not apply, or take too long @throws AssertionError, WrongProof */
export function compareProofs(declared: Protocol, states = max.states): Comparison | undefined {
  const names = declaredNames(declared).filter((name) => !obstacleToProofs(withOnlyProperties(declared, [name])))
  const protocol = { ...declared, properties: { ...withOnlyProperties(declared, names).properties, exact } } as Protocol
  const prover = obstacleToProofs(protocol) ? undefined : searchedProofs(protocol, max.work)
  if (!prover?.proved.has('exact')) return undefined
  const { model } = prover.search
  const all = directSearch(model, { states, complete: true })
  all.run(() => 0, 1)
  const isComplete = all.done && !all.cutByStates
  const isExact = isExactFor(model)
  const reached = names.map((name) => {
    const outcome = outcomeOf(prover, name)
    const hasRun = all.findings.some(({ property }) => property === name)
    if (hasRun || isComplete) assert.notEqual(outcome, hasRun ? 'proved' : 'found', `"${name}" is wrongly ${outcome}`)
    if (isExact && outcome === 'left') assert.match(prover.task.failures.get(name)!.message, /^It reads/)
    return `${protocol.properties[name].kind} ${outcome}`
  })
  if (names.some((name) => prover.proved.get(name)?.facts)) reached.push('verdict from lemmas')
  if (all.outside > 0) reached.push('within')
  if (model.hasConditions) reached.push('when')

  const proofs = [...prover.task.proofs.values()]
  const listed = listConfigurations(prover)
  if (listed) {
    const keyOf = (state: number) => pairOf(all, state).configuration.slice(0, model.nodes.length).join()
    const real = new Set(Array.from({ length: all.states.size }, (_, state) => keyOf(state)))
    for (const key of real) assert.ok(listed.admitted.has(key), 'a configuration is missed')
    for (let state = 0; isComplete && all.outside > 0 && state < all.states.size; state++)
      for (const { configuration } of stepsFrom(all.successors, pairOf(all, state), () => true))
        assert.ok(listed.admitted.has(configuration.slice(0, model.nodes.length).join()), 'a step out is missed')
    const { nodes } = prover.tables!.recording
    const isInside = (key: string) => key.split(',').every((local, node) => !nodes[node].outside.has(Number(local)))
    const inside = [...listed.admitted].filter(isInside)
    if (isExact && isComplete) assert.equal(inside.length, real.size, 'a configuration is invented')
    reached.push(isExact && isComplete ? 'same configurations' : 'no configuration missed')
    proofs.push(listed.proof)
  }
  return { reached: [...new Set([...reached, ...proofs.flatMap((proof) => [...partsOf(proof)])])], proofs }
}
