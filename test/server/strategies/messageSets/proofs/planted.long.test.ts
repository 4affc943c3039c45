/** Faults in the search for proofs must be caught: by its checker, or by the comparison if the checker trusts the part. */
import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { WrongProof } from '../../../../../server/strategies/messageSets/proofs/checker.js'
import { ClassTuples } from '../../../../../server/strategies/messageSets/proofs/goals/tuples.js'
import { NodePathSearch } from '../../../../../server/strategies/messageSets/proofs/paths.js'
import type { ClauseReason } from '../../../../../server/strategies/messageSets/proofs/proof.js'
import { SatSolver } from '../../../../../server/strategies/messageSets/proofs/solver/solver.js'
import { LocalBound } from '../../../../../server/strategies/messageSets/proofs/tables/localBound.js'
import { LocalSteps, none } from '../../../../../server/strategies/messageSets/proofs/tables/localSteps.js'
import { AtomPairs } from '../../../../../server/strategies/messageSets/proofs/tables/pairs.js'
import { TableBuilder } from '../../../../../server/strategies/messageSets/proofs/tables/tables.js'
import { compareProofs } from './compareProofs.js'
import { drawnTables } from './drawnTables.js'

const maxSeed = 2000

/** Puts a fault around a method, until the test ends. */
function plant<T extends object, Name extends keyof T>(
  { prototype }: { prototype: T },
  name: Name,
  around: (real: T[Name]) => T[Name],
): void {
  type Method = (...args: unknown[]) => unknown
  const real = prototype[name] as Method
  mock.method(prototype as Record<string, Method>, name as string, function (this: T, ...args: unknown[]) {
    return (around(real.bind(this) as T[Name]) as Method)(...args)
  })
}

function shortenLemmas(part: 'sends' | 'needs' | 'ends'): void {
  plant(
    NodePathSearch,
    'explain',
    (explain) =>
      function* (question) {
        const lemma = yield* explain(question)
        return { ...lemma, [part]: lemma[part].slice(1) }
      },
  )
}

function shortenClauses(isHit: (reason: ClauseReason) => boolean, maxLength = -1): void {
  plant(SatSolver, 'add', (add) => (literals, reason) => {
    add(isHit(reason) ? literals.slice(0, maxLength) : literals, reason)
  })
}

/** The solver reasons without a literal of each lemma, but its log has the true clause. */
function overlookLiterals(): void {
  const stated = new Map<ClauseReason, readonly number[]>()
  plant(SatSolver, 'add', (add) => (literals, reason) => {
    if (reason.kind === 'lemma') stated.set(reason, literals)
    add(stated.has(reason) ? literals.slice(0, -1) : literals, reason)
  })
  plant(SatSolver, 'refutation', (refutation) => () => {
    return refutation().map((each) => Object.assign(each, { literals: stated.get(each.reason) ?? each.literals }))
  })
}

const forChecker: Record<string, () => void> = {
  'pairs that do not follow later changes': () =>
    plant(AtomPairs, 'addStep', (addStep) => (state, cause, ended, begun, isRepeated) => {
      if (!isRepeated) addStep(state, cause, ended, begun, isRepeated)
    }),
  'pairs in which a delivery ends its message': () =>
    plant(AtomPairs, 'addStep', (addStep) => (state, cause, ended, ...rest) => {
      addStep(state, cause, [...ended, cause], ...rest)
    }),
  'a lemma that lacks a premise': () => shortenLemmas('sends'),
  'a lemma that lacks a need': () => shortenLemmas('needs'),
  'a lemma that lacks an end': () => shortenLemmas('ends'),
  'a renamed lemma whose clause is too short': () =>
    shortenClauses((reason) => reason.kind === 'lemma' && reason.lemma.node !== reason.lemma.original?.node),
  'a circle without its ways out': () => shortenClauses(({ kind }) => kind === 'circle', 1),
  'a solver that overlooks a literal': overlookLiterals,
  'a solver that uses a clause which it has not shown': () =>
    plant(SatSolver, 'refutation', (refutation) => () => refutation().filter(({ reason }) => reason.kind !== 'lemma')),
  'a solver that ends before the contradiction': () =>
    plant(SatSolver, 'refutation', (refutation) => () => refutation().slice(0, -1)),
}

const forComparison: Record<string, () => void> = {
  'a table without the deliveries that only send': () =>
    plant(LocalSteps, 'deliveries', (deliveries) => (node, local, envelope) => {
      return deliveries(node, local, envelope).filter(({ next }) => next !== local)
    }),
  'a table whose steps lose all messages but the first': () =>
    plant(LocalSteps, 'own', (own) => (node, local) => {
      return own(node, local).map((step) => ({ ...step, sent: step.sent.slice(0, 1) }))
    }),
  'a table whose steps spend no budget': () =>
    plant(LocalSteps, 'own', (own) => (node, local) => own(node, local).map((step) => ({ ...step, budget: none }))),
  'an unfolding that loses the edges of one message': () =>
    plant(TableBuilder, 'addEdge', (addEdge) => (target, cause, list) => {
      if (cause !== 2) addEdge(target, cause, list)
    }),
  'a bound that is judged only while the other nodes are at their start': () =>
    plant(
      LocalBound,
      'wronglyExcluded',
      () =>
        function* () {
          yield
          return []
        },
    ),
  'a goal without last steps': () =>
    plant(ClassTuples, 'select', (select) => (isSought) => {
      return select((tuple) => isSought(tuple) && !tuple.some(({ next }) => next))
    }),
  'a solver that cuts long clauses of the formula': () => shortenClauses(({ kind }) => kind === 'given', 5),
  'a joint search that excludes too much': () => shortenClauses(({ kind }) => kind === 'searched', 1),
}

function compareUntilCaught(): void {
  for (let seed = 1; seed <= maxSeed; seed++) {
    const protocol = drawnTables(seed)
    pure(() => compareProofs(protocol))
  }
}

for (const [catcher, faults, error] of [
  ['checker', forChecker, WrongProof],
  ['comparison', forComparison, assert.AssertionError],
] as const) {
  for (const [fault, plantFault] of Object.entries(faults)) {
    test(`the ${catcher} catches ${fault}`, (context) => {
      context.after(() => mock.reset())
      plantFault()
      assert.throws(compareUntilCaught, error)
    })
  }
}
