/** Compares the search for lassos with a test of every set of states, on thousands of small random graphs. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { FairPaths } from '../../../../../server/engine/search/liveness/fairPaths.js'
import type { Lasso } from '../../../../../server/engine/search/liveness/lasso.js'
import { effort, longTest, scaledTest, test, trials } from '../../../../effort.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { type Case, fairGraphOf, faultsOf, randomCase, shortestStem } from './randomGraph.js'

const seed = seedOr(20261121)
const numRuns = trials(5000)

/** Result of a generator that pauses. */
function run<R>(paused: Generator<void, R>): R {
  for (;;) {
    const { done, value } = paused.next()
    if (done) return value as R
  }
}

const lassoOf = ({ graph, forbidden }: Case) => run(new FairPaths(fairGraphOf(graph)).lasso(forbidden))

scaledTest('a lasso is found where there is one, with the shortest stem, and it is fair', async () => {
  await fc.assert(
    fc.property(randomCase, (found) => {
      const lasso = lassoOf(found)
      assert.equal(lasso && lasso.stem.length - 1, shortestStem(found.graph, found.forbidden))
      if (lasso) assert.deepEqual(faultsOf(found.graph, found.forbidden, lasso), [])
    }),
    { seed, numRuns },
  )
})

/** Is there a fair loop with fewer steps from the first state of a lasso's loop? Tries all loops. */
function hasShorterLoop({ graph, forbidden }: Case, lasso: Lasso): boolean {
  const start = lasso.stem.at(-1)!
  const tried = (loop: Lasso['loop'], here: number): boolean => {
    if (loop.length >= lasso.loop.length) return false
    if (here === start && faultsOf(graph, forbidden, { ...lasso, loop }).length === 0) return true
    const own = graph.arcs.filter(({ from }) => from === here)
    return own.some(({ to }, edge) => to >= 0 && tried([...loop, { from: here, edge, to }], to))
  }
  return tried([], start)
}

scaledTest('no fair loop from where the path begins to repeat is shorter', async () => {
  const counts = new Counts({ compared: effort(205, 1018), longLoops: effort(20, 71) })
  await counts.draw(
    fc.property(randomCase, (found) => {
      const lasso = lassoOf(found)
      if (!lasso || lasso.loop.length > 6) return counts.add('skipped')
      counts.add('compared')
      assert.ok(lasso.isLeastLoop)
      if (lasso.loop.length > 2) counts.add('longLoops')
      assert.ok(!hasShorterLoop(found, lasso), 'a shorter loop is fair')
    }),
    { seed },
  )
})

/**
 * A graph with arcs `from-to` or `from-label-to`. A label is weakly fair, or strongly fair if it is a capital letter.
 */
function graphOf(...arcs: string[]): Case['graph'] {
  const names: string[] = []
  const parts = arcs.map((arc) => arc.split('-'))
  const size = 1 + Math.max(...parts.map((part) => Math.max(Number(part[0]), Number(part.at(-1)))))
  const numbered = parts.map((part) => {
    const name = part.length === 3 ? part[1]! : ''
    if (name && !names.includes(name)) names.push(name)
    return { from: Number(part[0]), to: Number(part.at(-1)), label: name ? names.indexOf(name) : -1 }
  })
  const predecessors = Array.from({ length: size }, (_, state) => numbered.find(({ to }) => to === state)?.from ?? -1)
  predecessors[0] = -1
  return { size, arcs: numbered, strong: [0, 1, 2].map((label) => /[A-Z]/.test(names[label] ?? '')), predecessors }
}

const never = (...states: number[]) => ({
  among: (state: number) => !states.includes(state),
  entered: (state: number) => state === 0,
})

test('a state after a join that was visited on a path where the property held is looked at again', () => {
  // 0 → 1 (holds) → 3, and 0 → 2 → 3. On the second path the property never holds.
  const lasso = lassoOf({ graph: graphOf('0-a-1', '0-b-2', '1-a-3', '2-a-3'), forbidden: never(1) })
  assert.deepEqual(lasso, { stem: [0, 2, 3], loop: [], isLeastLoop: true })
})

test('what is weakly fair and possible all the time happens, what is interrupted need not', () => {
  const steady = graphOf('0-a-1', '1-b-0', '0-c-2', '1-c-2')
  assert.equal(lassoOf({ graph: steady, forbidden: never(2) }), undefined)
  const interrupted = lassoOf({ graph: graphOf('0-a-1', '1-b-0', '0-c-2'), forbidden: never(2) })
  assert.deepEqual(
    interrupted?.loop.map(({ to }) => to),
    [1, 0],
  )
  assert.equal(lassoOf({ graph: graphOf('0-a-1', '1-b-0', '0-C-2'), forbidden: never(2) }), undefined)
})

test('taking out states for the sake of one strong action can make another one impossible to take', () => {
  // A is possible in 0, but no path among 0, 1 and 2 takes it. Without 0, B cannot be taken, and only 2 remains.
  const graph = graphOf('0-A-3', '0-B-1', '1-x-0', '1-x-2', '2-x-1')
  const lasso = lassoOf({ graph, forbidden: never(3) })
  assert.deepEqual(lasso && { start: lasso.stem.at(-1), loop: lasso.loop.map(({ to }) => to) }, {
    start: 1,
    loop: [2, 1],
  })
})

test('a path may stay where nothing fair is possible, though something unfair is', () => {
  const lasso = lassoOf({ graph: graphOf('0-a-1', '1-2'), forbidden: never(2) })
  assert.deepEqual(lasso, { stem: [0, 1], loop: [], isLeastLoop: true })
})

longTest('a long chain and a long cycle need no recursion', () => {
  const length = 300_000
  const targets = new Int32Array(1)
  const graph = {
    size: length,
    targets,
    discharged: [[0]],
    enabled: [0],
    expand(state: number) {
      targets[0] = state === length - 1 ? length / 2 : state + 1
      return 1
    },
    inOrder: () => [0],
    levelOf: () => 1,
    groupOf: (label: number) => label,
    predecessor: (state: number) => state - 1,
  }
  const lasso = run(new FairPaths(graph).lasso({ among: (state) => state >= length / 2 }))
  assert.deepEqual([lasso?.stem.length, lasso?.loop.length], [length / 2 + 1, length / 2])
  assert.equal(lasso?.isLeastLoop, false, 'too much to try')
})

test('a predicate that fails only outside the fair components does no harm, even if these are large', () => {
  const size = 10_000
  const targets = new Int32Array(1)
  const graph = {
    ...{ size, targets, discharged: [[0]], enabled: [0], inOrder: () => [0], levelOf: () => 1 },
    expand(state: number) {
      targets[0] = state === size - 1 ? 1 : state + 1
      return 1
    },
    groupOf: (label: number) => label,
    predecessor: (state: number) => state - 1,
  }
  const failingIn = (bad: number) => (state: number) => (state === bad ? assert.fail('fails here') : state !== 5)
  assert.equal(run(new FairPaths(graph).lasso({ among: failingIn(0) })), undefined)
  assert.throws(() => run(new FairPaths(graph).lasso({ among: failingIn(1) })), /fails here/)
})
