/** The snippets of cells, in the syntax of the Language Server Protocol. `#{` stands for `${`. */

export interface Snippet {
  /** Name in *Insert Snippet* and in users' key bindings. */
  readonly name: string
  readonly prefix: string
  readonly description: string
  /** What the text is: statements, an expression, or a member of an object. */
  readonly form: 'statement' | 'expression' | 'member'
  readonly body: string
  /** Names that the text needs from XState and from the library. */
  readonly xstate?: readonly string[]
  readonly kit?: readonly string[]
  /** Property constructor, such as `always`, that the snippet needs from the argument of `properties`. */
  readonly kind?: string
}

const text = (...lines: readonly string[]): string => lines.join('\n').replaceAll('#{', '${')

export const snippets: readonly Snippet[] = [
  {
    name: 'Imports',
    prefix: 'imports',
    description: 'Imports for protocols',
    form: 'statement',
    body: text(
      "import { assign, setup } from 'xstate'",
      "import { broadcast, check, type Message, type NodeId, type NodeInput, protocol, reply, send } from 'protocol-notebook'",
      '$0',
    ),
  },
  {
    name: 'Machine',
    prefix: 'machine',
    description: 'A kind of node, as an XState machine',
    form: 'statement',
    body: text(
      'const #{1:server} = setup({',
      '  types: {',
      '    context: {} as { #{2:count}: number },',
      "    events: {} as Message<{ type: '#{3:request}' }>,",
      '  },',
      '  delays: { #{4:timeout}: #{5:100} },',
      '}).createMachine({',
      '  context: { #{2:count}: 0 },',
      "  initial: '#{6:idle}',",
      '  states: {',
      '    #{6:idle}: {',
      '      on: { #{3:request}: { actions: assign({ #{2:count}: ({ context }) => context.#{2:count} + 1 }) } },',
      '    },',
      '  },',
      '})',
      '$0',
    ),
    xstate: ['assign', 'setup'],
    kit: ['type Message'],
  },
  {
    name: 'Machine that knows its peers',
    prefix: 'machine peers',
    description: 'A machine whose context has the name of its node and of the peers',
    form: 'statement',
    body: text(
      'interface #{1/(.*)/#{1:/capitalize}/} {',
      '  readonly id: NodeId',
      '  readonly peers: readonly NodeId[]',
      '}',
      '',
      'const #{1:server} = setup({',
      "  types: { context: {} as #{1/(.*)/#{1:/capitalize}/}, events: {} as Message<{ type: '#{2:request}' }>, input: {} as NodeInput },",
      '}).createMachine({',
      '  context: ({ input: { id, peers } }) => ({ id, peers }),',
      "  initial: '#{3:idle}',",
      '  states: { #{3:idle}: {$0} },',
      '})',
    ),
    xstate: ['setup'],
    kit: ['type Message', 'type NodeId', 'type NodeInput'],
  },
  {
    name: 'Protocol',
    prefix: 'protocol',
    description: 'Machines on a network, with their properties',
    form: 'statement',
    body: text(
      'const #{1:model} = protocol({',
      "  name: '#{2:Name}',",
      '  nodes: { #{3:server}: { machine: #{3:server}, count: #{4:3} } },',
      "  network: { loss: #{5:'unbounded'} },",
      '  within: ({ messages }) => messages.length <= #{6:3},',
      '  properties: ({ always, reachable }) => ({',
      "    '#{7:nothing bad happens}': always(({ #{3:server} }) => #{3:server}.every((node) => #{8:true})),",
      "    '#{9:something good can happen}': reachable(({ #{3:server} }) => #{3:server}.some((node) => #{10:node.up})),",
      '  }),',
      '})',
      '$0',
    ),
    kit: ['protocol'],
  },
  {
    name: 'Check',
    prefix: 'check',
    description: 'Visit every reachable state',
    form: 'statement',
    body: text('await check(#{1:model})'),
    kit: ['check'],
  },
  {
    name: 'Check that expects a violation',
    prefix: 'check violated',
    description: 'A check that expects a violation',
    form: 'statement',
    body: text("await check(#{1:model}, { expect: { '#{2:property}': 'violated' } })"),
    kit: ['check'],
  },
  {
    name: 'Variant',
    prefix: 'with',
    description: 'A variant of a protocol',
    form: 'statement',
    body: text("const #{1:variant} = #{2:model}.with({ name: '#{3:Variant}' })"),
  },
  {
    name: 'always',
    prefix: 'always',
    description: 'Invariant: true in every reachable state',
    form: 'member',
    body: text("'#{1:name}': always(({ #{2:server} }) => #{2:server}.every((node) => #{3:true})),"),
    kind: 'always',
  },
  {
    name: 'step',
    prefix: 'step',
    description: 'Property: true for every step, with the states before and after it',
    form: 'member',
    body: text("'#{1:name}': step((before, after) => #{2:true}),"),
    kind: 'step',
  },
  {
    name: 'reachable',
    prefix: 'reachable',
    description: 'Property: true in some reachable state',
    form: 'member',
    body: text("'#{1:name}': reachable(({ #{2:server} }) => #{2:server}.some((node) => #{3:true})),"),
    kind: 'reachable',
  },
  {
    name: 'noDeadlock',
    prefix: 'noDeadlock',
    description: 'Property: in every state, an action is possible',
    form: 'member',
    body: text("'#{1:never stuck}': noDeadlock(),"),
    kind: 'noDeadlock',
  },
  {
    name: 'eventually',
    prefix: 'eventually',
    description: 'Liveness: eventually true in every fair run',
    form: 'member',
    body: text("'#{1:name}': eventually(({ #{2:server} }) => #{2:server}.some((node) => #{3:true})),"),
    kind: 'eventually',
  },
  {
    name: 'leadsTo',
    prefix: 'leadsTo',
    description: 'Liveness: whenever one condition holds, another eventually follows',
    form: 'member',
    body: text(
      "'#{1:name}': leadsTo(",
      "  ({ #{2:client} }) => #{2:client}[0].matches('#{3:asking}'),",
      "  ({ #{2:client} }) => #{2:client}[0].matches('#{4:answered}'),",
      '),',
    ),
    kind: 'leadsTo',
  },
  {
    name: 'Send',
    prefix: 'send',
    description: 'Action: send a message to a node',
    form: 'expression',
    body: text("send('#{1:server1}', { type: '#{2:request}' })"),
    kit: ['send'],
  },
  {
    name: 'Broadcast',
    prefix: 'broadcast',
    description: 'Action: send a message to all peers',
    form: 'expression',
    body: text("broadcast({ type: '#{1:request}' })"),
    kit: ['broadcast'],
  },
  {
    name: 'Reply',
    prefix: 'reply',
    description: 'Action: send a message to the sender of the event',
    form: 'expression',
    body: text("reply({ type: '#{1:answer}' })"),
    kit: ['reply'],
  },
  {
    name: 'Assign',
    prefix: 'assign',
    description: 'Action: change the context',
    form: 'expression',
    body: text('assign({ #{1:count}: ({ context, event }) => #{2:context.count} })'),
    xstate: ['assign'],
  },
  {
    name: 'Timer',
    prefix: 'after',
    description: 'A transition on a timer',
    form: 'member',
    body: text("after: { #{1:timeout}: { target: '#{2:idle}', reenter: true } },"),
  },
  {
    name: 'Crashes',
    prefix: 'crash',
    description: 'Faults: nodes crash, and restart with their durable data',
    form: 'member',
    body: text('faults: { crash: { max: #{1:1}, restart: #{2|true,false|} } },'),
  },
  {
    name: 'Partitions',
    prefix: 'partition',
    description: 'Faults: the network splits and heals',
    form: 'member',
    body: text('faults: { partition: { max: #{1:1} } },'),
  },
]
