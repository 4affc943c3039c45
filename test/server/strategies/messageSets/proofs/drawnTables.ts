/**
 * Small protocols whose nodes forget what they have sent, so that pairs say little and lemmas are needed.
 *
 * Thousands are tried, and reading a closure costs more than a proof. So contexts hold no objects, and predicates
 * name no variables: they ask for tags, which are drawn.
 */
import { assign, createMachine } from 'xstate'
import { broadcast, type NodeInput, type Protocol, protocol, reply } from '../../../../../protocols/model/index.js'
import { Random } from '../../../../../server/engine/search/index.js'

type Context = { readonly others: string; readonly mark: number }
type State = { readonly node: readonly { readonly context: Context; hasTag(tag: string): boolean }[] }
type States = Record<string, { on: Record<string, object>; after?: object; tags?: string[] }>

const ways = ['left', 'right']

const oneOf = <T>(random: Random, options: readonly T[]): T => options[random.below(options.length)]

const tell = (type: string) => broadcast({ type }, { to: ({ context }) => context.others.split(',') })

const fail = assign(() => {
  throw 'drawn failure'
})

/** Each state reacts to some messages, and most transitions lead forward. */
function drawLadder(random: Random, types: readonly string[], length: number, mayFail: boolean): States {
  const type = () => oneOf(random, types)
  const stateAt = (at: number) => {
    const target = () => `s${random.below(12) === 0 ? 0 : Math.min(length - 1, at + 1 + random.below(2))}`
    const reactions = () => [
      { target: target() },
      { target: target(), actions: reply({ type: type() }) },
      { target: target(), actions: tell(type()) },
      { target: target(), actions: mayFail ? fail : assign({ mark: 1 }) },
      { actions: reply({ type: type() }) },
    ]
    const own = () => ({ target: target(), actions: random.below(4) > 0 ? tell(type()) : [] })
    const on = Object.fromEntries(types.map((each) => [each, reactions()[random.below(9)] ?? []]))
    return { on: { ...on, go: at < length - 2 ? own() : [] }, after: at === 0 ? { 1: own() } : {} }
  }
  return Object.fromEntries(Array.from({ length }, (_, at) => [`s${at}`, stateAt(at)]))
}

/**
 * Two or three ways from the start to one end, each of which sends and receives in an order of its own. Such nodes
 * wait for each other, which needs circles and the joint search.
 */
function drawWays(random: Random, types: readonly string[]): States {
  const states: States = { s0: { on: {} }, end: { on: {} }, early: { on: {} } }
  const type = () => oneOf(random, types)
  for (const start of ways) {
    const [first, second] = [`${start}1`, `${start}2`]
    states.s0.on[start] = { target: first, actions: random.below(4) > 0 ? tell(type()) : [] }
    states[first] = { on: { [type()]: { target: oneOf(random, [second, 'end']), actions: tell(type()) } } }
    states[second] = { on: { [type()]: { target: 'end', actions: random.below(2) ? tell(type()) : [] } } }
  }
  states.s0.on.go = { target: oneOf(random, ['early', 'early', 'left1']), actions: [tell(type()), tell(type())] }
  return states
}

/** The only bound here that tables follow exactly. */
export const boundOnEachNode = ({ node }: State): boolean => node.every((each) => !each.hasTag('far'))

const bounds = [
  boundOnEachNode,
  boundOnEachNode,
  ({ node }: State) => !node[0].hasTag('far') || node[1].hasTag('x'),
  ({ node }: State) => node.filter((each) => each.hasTag('far') || each.hasTag('y')).length < 2,
]

const condition = ({ node }: State): boolean => !node[0].hasTag('y')

export function drawnTables(seed: number): Protocol {
  const random = new Random(seed)
  const isOneIn = (cases: number) => random.below(cases) === 0
  const count = isOneIn(8) ? 3 : 2
  const hasWays = count === 2 && isOneIn(3)
  const mayFail = !hasWays && isOneIn(8)
  const states = hasWays
    ? drawWays(random, ['a', 'b', 'c'].slice(random.below(2)))
    : drawLadder(random, count === 3 ? ['a'] : ['a', 'b'], count === 3 ? 4 : 5, mayFail)
  for (const tag of ['x', 'y', 'z', 'far']) {
    // Pairs say least about a state in which ways join.
    const state = hasWays && isOneIn(2) ? states.end : oneOf(random, Object.values(states).slice(1))
    state.tags = [...(state.tags ?? []), tag]
  }
  const machine = createMachine({
    initial: 's0',
    states,
    context: ({ input }: { input: NodeInput }) => ({ others: input.peers.join(), mark: 0 }),
  } as never)
  const go = { event: { type: 'go' }, max: oneOf(random, [1, 1, 2]), ...(isOneIn(30) && { when: condition as never }) }
  return protocol({
    name: `tables ${seed}`,
    nodes: { node: { machine, count } },
    network: { duplication: 'unbounded' },
    inputs: { node: hasWays ? [go, ...ways.map((type) => ({ event: { type }, max: 'unbounded' as const }))] : [go] },
    faults: count === 2 && !hasWays && isOneIn(8) ? { crash: { max: 1 } } : {},
    within: bounds[random.below(40)] as never,
    properties: ({ always, reachable, step, noUnhandledError }) => ({
      invariant: oneOf(random, [
        always(({ node }) => node.filter((each) => each.hasTag('x')).length < 2),
        always(({ node }) => !node[0].hasTag('y') || !node[1].hasTag('z')),
      ]),
      other: oneOf(random, [
        reachable(({ node }) => node.every((each, index) => each.hasTag('xyz'[index]))),
        reachable(({ node }) => node.every((each) => each.hasTag('z') || each.context.mark === 1)),
        step(({ node }, after) => after.node[0].hasTag('x') || !node[0].hasTag('x') || !node[1].hasTag('y')),
        step(({ node }, after) => after.node[0].context === node[0].context || !node[1].hasTag('z')),
      ]),
      ...Object.fromEntries(mayFail ? [['errors', noUnhandledError()]] : []),
    }),
  }) as unknown as Protocol
}
