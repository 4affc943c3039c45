import { getOrMake } from '../../common/wire/collections.js'
import type { TableRun } from './circles.js'
import type { Goal } from './goals/goal.js'
import type { Guess } from './paths.js'
import { none } from './tables/localSteps.js'
import { isMessage } from './tables/tables.js'
import { type Meter, NoProof, type Work } from './work.js'

const maxConfigurations = 200_000

interface State {
  readonly vertices: readonly number[]
  /** The signals of the guess that can be received, as bits. */
  readonly present: bigint
  readonly run: TableRun
}

/**
 * The last resort, if the paths are stuck without a circle: a plain search of all nodes together, which delivers only
 * the guessed signals.
 *
 * @returns `undefined` if no such run ends in the guessed classes
 */
export function* searchJointly({ tables, classOf }: Goal, guess: Guess, meter: Meter): Work<TableRun | undefined> {
  let count = 0n
  const bits = Array.from(guess.access, (isGuessed) => (isGuessed ? 1n << count++ : 0n))
  const tokens = tables.signals.reduce((set, signal, index) => (isMessage(signal) ? set : set | bits[index]), 0n)
  const visited = new Map<string, bigint[]>()
  const stack: State[] = [{ vertices: tables.nodes.map(() => 0), present: tokens, run: [] }]
  for (let state = stack.pop(); state; state = stack.pop()) {
    if (state.vertices.every((vertex, node) => classOf[node][vertex] === guess.ends[node])) return state.run
    if (visited.size > maxConfigurations) throw new NoProof('A guess has too many runs.')
    for (const [node, vertex] of state.vertices.entries()) {
      const { firstEdges, causes, targets, lists, sent } = tables.nodes[node]
      for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
        if (causes[edge] !== none && !(state.present & bits[causes[edge]])) continue
        meter.count('call')
        const vertices = state.vertices.with(node, targets[edge])
        const present = lists[sent[edge]].reduce((set, message) => set | bits[message], state.present)
        const known = getOrMake(visited, vertices.join(), () => [])
        if (known.some((other) => (other & present) === present)) continue
        known.push(present)
        stack.push({ vertices, present, run: [...state.run, { node, edge }] })
      }
    }
    yield
  }
  return undefined
}
