/** Notebooks with the type errors that their author sees, drawn below the lines. */

export const server = `import { assign, setup } from 'xstate'
import { broadcast, type Message, type NodeId, type NodeInput, protocol, reply } from 'protocol-notebook'

type RequestVote = { type: 'requestVote'; term: number }
type Vote = { type: 'vote'; granted: boolean }
const server = setup({
  types: {
    context: {} as { id: NodeId; peers: readonly NodeId[]; term: number; votes: NodeId[] },
    events: {} as Message<RequestVote> | Message<Vote>,
    input: {} as NodeInput,
  },
  guards: { majority: ({ context }) => context.votes.length * 2 > context.peers.length + 1 },
  delays: { electionTimeout: 150 },
}).createMachine({
  context: ({ input }) => ({ id: input.id, peers: input.peers, term: 0, votes: [] }),
  initial: 'follower',
  states: {
    follower: {
      after: { electionTimeout: 'candidate' },
      on: { requestVote: { actions: reply(({ event }) => ({ type: 'vote', granted: event.term > 0 })) } },
    },
    candidate: {
      entry: [assign({ term: ({ context }) => context.term + 1 }), broadcast(({ context }) => ({ type: 'requestVote', term: context.term }))],
      on: { vote: { actions: assign({ votes: ({ context, event }) => [...context.votes, event.from] }) } },
      always: { guard: 'majority', target: 'leader' },
    },
    leader: {},
  },
})`

export const raft = `const raft = protocol({
  name: 'raft',
  nodes: { server: { machine: server, count: 3, durable: ['term'] } },
  properties: ({ always }) => ({
    'one leader': always(({ server }) => server.filter((node) => node.matches('leader')).length <= 1),
  }),
})`

/** Notebooks with their names. A line of dashes separates the cells. */
export const fixtures: readonly (readonly [string, string])[] = [
  [
    'types of earlier cells',
    `const n = 1
---
type N = typeof n
---
const s: string = n
      ^ Type 'number' is not assignable to type 'string'
const m: N = 2
      ^ Type '2' is not assignable to type '1'`,
  ],
  [
    'a machine of an earlier cell keeps its context, events and states',
    `${server.replace('protocol, ', '')}
---
const snapshot = server.getInitialSnapshot
type Context = ReturnType<typeof snapshot>['context']
const term: Context['term'] = 'one'
      ^^^^ Type 'string' is not assignable to type 'number'
const bad = server.provide({ guards: { majorty: () => true } })
                                       ^^^^^^^ Did you mean 'majority'?`,
  ],
  [
    'a protocol knows its roles, states and contexts, in cells below its machines',
    `${server}
---
${raft}
---
protocol({ name: 'x', nodes: { server: { machine: server, durable: ['nope'] } } })
                                                                    ^^^^^^ 'nope' is not known here
---
const machine = server
protocol({ name: 'x', nodes: { machine: { machine } }, properties: ({ always }) => ({ a: always((s) => s.sever.length > 0) }) })
                                                                                                         ^^^^^ Property 'sever' does not exist
---
protocol({
  name: 'x',
  nodes: { server: { machine: server } },
  properties: ({ always }) => ({
    a: always(({ server }) => server.every((node) => node.matches('leadr'))),
                                                                  ^^^^^^^ Did you mean 'leader'?
    b: always(({ server }) => server.every((node) => node.context.tern > 0)),
                                                                  ^^^^ Property 'tern' does not exist
  }),
})`,
  ],
  [
    'check knows the names of the properties',
    `${server}
---
${raft}
---
import { check } from 'protocol-notebook'
const result = await check(raft, { depth: 5, expect: { 'one leader': 'holds' } })
result.properties['one leader'].verdict.length
result.properties['two leaders']
^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ Property 'two leaders' does not exist
---
await check(raft, { expect: { 'one leadr': 'holds' } })
                              ^^^^^^^^^^^ Did you mean 'one leader'?`,
  ],
  [
    'a cell with mistakes does not break the others',
    `const a = 1
const o = { x: [a, { y:
                       ^ Expression expected
---
const b: number = o.x.length
const c: string = a
      ^ Type 'number' is not assignable to type 'string'`,
  ],
  [
    'names of later cells',
    `later
^^^^^ 'later' is declared in a later cell; move this cell below it
const o = { other }
            ^^^^^ 'other' is declared in a later cell; move this cell below it
let t: Later
       ^^^^^ 'Later' is declared in a later cell; move this cell below it
---
const later = 1, other = 2; type Later = 1`,
  ],
  [
    'a global that a later cell redeclares is still the global',
    `const m = new Map<string, number>()
---
class Map {}
---
new Map(1)
        ^ Expected 0 arguments, but got 1`,
  ],
  [
    'redeclaring shadows for the cells below',
    `const a = 1
---
const a = 'one'
---
const n: number = a
      ^ Type 'string' is not assignable to type 'number'`,
  ],
  [
    'a value may take the name of an earlier type, and the other way round',
    `type Mark = { x: number }
---
const Mark: Mark = { x: 'one' }
                     ^ Type 'string' is not assignable to type 'number'
---
const mark: Mark = Mark
Mark.y
     ^ Property 'y' does not exist`,
  ],
  [
    'names of earlier cells cannot be assigned',
    `let n = 1
---
n = 2
^ Cannot assign to 'n' because it is an import`,
  ],
  [
    'what a cell exports itself is not exported twice',
    `export const a = 1
export type B = string
const c = 2
export { c, c as d }
export default a
---
const s: B = a + c
      ^ Type 'number' is not assignable to type 'string'`,
  ],
  [
    'console is there, and Node with its modules; the browser is not',
    `console.log(structuredClone({ a: 1 }).a)
window
^^^^^^ Cannot find name 'window'
import { existsSync } from 'node:fs'
setTimeout(() => existsSync(new URL(import.meta.url)), Buffer.from(process.platform).length)
const status: string = (await fetch('')).status
      ^^^^^^ Type 'number' is not assignable to type 'string'`,
  ],
  [
    'code without effect is told',
    `function f() {
  const unused = 1
        ^^^^^^ 'unused' is declared but its value is never read
}`,
  ],
  [
    'a wrong state is an error of the property, not of the machine',
    `import { setup } from 'xstate'
const m = setup({}).createMachine({ initial: 'a', states: { a: {} } })
---
m.getInitialSnapshot(undefined as never).matches('b')
                                                 ^^^ is not assignable to parameter of type`,
  ],
]
