/** Directed traps of `forEach`, and of inputs that are fair by themselves. */
import { assign } from 'xstate'
import { anyNode } from '../../../../../protocols/model/index.js'
import { type Claim, graph, isIn, node, trap } from '../../../../trap.js'

const eachOf =
  (names: string[], claim: (name: string) => Claim): Claim =>
  (kinds) =>
    kinds.forEach(names, (name) => claim(name)(kinds))

const demands: ((name: string) => Claim)[] = [
  (name) => (kinds) => kinds.eventually(isIn(name)),
  (name) => (kinds) => kinds.leadsTo(isIn('start'), isIn(name)),
  (name) => (kinds) => kinds.infinitelyOften(isIn(name)),
  (name) => (kinds) => kinds.alwaysPossible(isIn(name)),
]

trap('each instance is judged by itself, although no state satisfies both', {
  ...graph({ start: { go: 'left' }, left: { go: 'right' }, right: { go: 'left' }, nowhere: {} }),
  fairness: { inputs: 'weak' },
  holds: demands.map((demand) => eachOf(['left', 'right'], demand)),
  violated: demands.flatMap((demand) => [eachOf(['left', 'nowhere'], demand), eachOf(['nowhere', 'left'], demand)]),
})

trap('a safety property is demanded of every instance', {
  ...graph({ start: { go: 'end' }, end: {}, nowhere: {} }),
  holds: [eachOf(['nowhere'], (name) => (kinds) => kinds.always((state) => !isIn(name)(state)))],
  violated: [
    eachOf(['nowhere', 'end'], (name) => (kinds) => kinds.always((state) => !isIn(name)(state))),
    eachOf(['nowhere', 'end'], (name) => (kinds) => kinds.step((_, after) => !isIn(name)(after))),
    eachOf(['end', 'start'], (name) => (kinds) => kinds.quiescent(isIn(name))),
  ],
})

trap('the steps of `from` leave each instance its own debt', {
  ...graph({ start: { go: 'left' }, left: { go: 'end' }, end: {}, nowhere: {} }),
  fairness: { inputs: 'weak' },
  options: {
    from: [
      { input: 'go', at: 'a1' },
      { input: 'go', at: 'a1' },
    ],
  },
  holds: eachOf(['left', 'end'], demands[0]),
  violated: eachOf(['left', 'nowhere'], demands[0]),
})

trap('a bound that cuts one instance in debt leaves the whole unknown', {
  ...graph({ start: { go: 'left' }, left: { go: 'right' }, right: { go: 'far' }, far: {} }),
  fairness: { inputs: 'weak' },
  within: (state) => !isIn('far')(state),
  holds: eachOf(['left', 'right'], demands[0]),
  unknown: [eachOf(['far', 'left'], demands[0]), eachOf(['left', 'far'], demands[0])],
})

const desk = node({ context: { last: '' }, on: { serve: { actions: assign({ last: ({ event }) => event.who }) } } })
const serving = (who: string) => ({ event: { type: 'serve', who }, max: 'unbounded' as const })
const served =
  (who: string): Claim =>
  ({ infinitelyOften }) =>
    infinitelyOften(({ a: [a] }) => a.context.last === who)

trap('another payload does not stand in for an input that is fair by itself', {
  nodes: { a: desk },
  inputs: { a: [serving('x'), { ...serving('y'), fairness: 'weak' }, { ...serving('z'), fairness: 'weak' }] },
  fairness: { inputs: 'strong' },
  holds: [served('y'), served('z')],
  violated: served('x'),
})

trap('an input is fair by itself at each node, and for each node in its payload', {
  nodes: { a: { ...desk, count: 2 } },
  inputs: { a: [{ ...serving(anyNode('a')), fairness: 'weak' }] },
  holds: ({ forEach, infinitelyOften }) =>
    forEach('a', (at) => forEach('a', (_, id) => infinitelyOften(({ a }) => a[at].context.last === id))),
})

for (const [fairness, verdict] of [
  ['weak', 'violated'],
  ['strong', 'holds'],
] as const) {
  trap(`an input that is ${fairness}ly fair by itself, and comes and goes`, {
    ...graph({ open: { flip: 'shut', leave: 'out' }, shut: { flip: 'open' }, out: {} }),
    inputs: {
      a: [
        { event: { type: 'flip' }, max: 'unbounded', fairness: 'weak' },
        { event: { type: 'leave' }, max: 'unbounded', fairness },
      ],
    },
    [verdict]: (({ eventually }) => eventually(isIn('out'))) satisfies Claim,
  })
}
