import { assign, emit, enqueueActions, setup } from 'xstate'
import { broadcast, type Message, type NodeId, type NodeInput, send } from '../../model/index.js'
import { bodyOf } from './client.js'
import { type Body, type Exchange, type Exercise, same } from './exercise.js'

interface ControlContext {
  readonly nodes: NodeInput['nodes']
  readonly seed: number
  /** Number of the current round of messages. */
  readonly round: number
  /** Type of the answers in this round. */
  readonly awaited: string
  /** Nodes that have not answered in this round. */
  readonly waiting: readonly NodeId[]
  /** What the clients know, by client. */
  readonly known: { readonly [client: NodeId]: unknown }
  /** The final requests so far. The one with index `i` has the `msg_id` `firstFinalId + i`. */
  readonly asked: readonly { readonly node: NodeId; readonly request: Body }[]
  /** By node: what its answers to the final requests have shown. */
  readonly shown: { readonly [node: NodeId]: unknown }
  /** Each node's latest response to the final request. */
  readonly answers: { readonly [node: NodeId]: Exchange }
}

/** Above the numbers of all rounds. A final request has an id of its own, because any node may answer it. */
const firstFinalId = 1_000_000

/**
 * Coordinates a Maelstrom workload: initialises the nodes, starts and stops the clients, then repeats the final request
 * until all nodes agree. The run ends when this machine is done.
 *
 * - Delays: `work`, how long the clients run; `settling`, the time limit for convergence; `patience`, the response
 *   timeout; `again`, the retransmission interval.
 */
export const control = <Known>({ first, last, known, learn, workMs = 2000 }: Exercise<string, Known>) => {
  const shownBy = (node: NodeId, { shown }: ControlContext) => (shown[node] ?? known) as Known
  const requestTo = (node: NodeId, context: ControlContext) => last?.request(shownBy(node, context)) as Body
  /** The exchange that a message completes, unless it is an error or answers an outdated request. */
  const exchangeOf = (context: ControlContext, event: Message<Body>): Exchange | undefined => {
    const asked = context.asked[event.in_reply_to - firstFinalId]
    if (!asked || event.type === 'error' || !same(asked.request, requestTo(asked.node, context))) return undefined
    return { ...asked, client: 'control1', answer: bodyOf(event), isLast: true }
  }
  return setup({
    types: {
      context: {} as ControlContext,
      input: {} as Pick<ControlContext, 'nodes' | 'seed'>,
      events: {} as Message<Body>,
      emitted: {} as Body,
    },
    delays: { work: workMs, settling: 10_000, patience: 5000, again: 1000 },
    guards: {
      isAnswer: ({ context, event }) =>
        event.in_reply_to === context.round && event.type === context.awaited && context.waiting.includes(event.from),
      haveAnswered: ({ context }) => context.waiting.length === 0,
      allAreKnown: ({ context }) => context.nodes.n.every((node) => context.answers[node]),
      areSettled: ({ context: { nodes, answers, known } }) =>
        nodes.n.every((node) => answers[node]) &&
        Boolean(last?.isSettled(Object.values(answers), Object.values(known) as Known[])),
    },
    actions: {
      awaitNodes: assign(({ context }) =>
        nextRound(context, `${first?.(context.nodes.n[0], context.nodes.n).type}`, context.nodes.n),
      ),
      awaitBegin: assign(({ context }) => nextRound(context, 'begin', context.nodes.c)),
      awaitEnd: assign(({ context }) => nextRound(context, 'end', context.nodes.c)),
      complain: emit(({ context: { waiting, awaited } }) => ({
        type: 'unanswered',
        text: `${waiting[0]} does not answer control1 with "${awaited}".`,
      })),
      learn: assign(({ context, event }) => ({ known: { ...context.known, [event.from]: event.known } })),
      crossOff: assign(({ context, event }) => ({ waiting: context.waiting.filter((node) => node !== event.from) })),
      prepare: toWaiting((node, { nodes }) => first?.(node, nodes.n)),
      begin: toWaiting((_, { seed }) => ({ type: 'begin', seed })),
      end: toWaiting(() => ({ type: 'end' })),
      ask: enqueueActions(({ context, enqueue }) => {
        const more = context.nodes.n.map((node) => ({ node, request: requestTo(node, context) }))
        for (const [index, { node, request }] of more.entries())
          enqueue(send(node, { ...request, msg_id: firstFinalId + context.asked.length + index }) as never)
        enqueue.assign({ asked: [...context.asked, ...more] })
      }),
      remember: enqueueActions(({ context, event, enqueue }) => {
        const exchange = exchangeOf(context, event)
        if (!exchange) return
        const { node } = exchange
        const seen = learn?.(shownBy(node, context), exchange.request, exchange.answer) ?? shownBy(node, context)
        const request = last?.request(seen) as Body
        if (same(request, exchange.request))
          return enqueue.assign({ answers: { ...context.answers, [node]: exchange } })
        // The node has more to show.
        const { [node]: _, ...answers } = context.answers
        enqueue.emit({ type: 'answered', exchange: { ...exchange, isLast: false } })
        enqueue(send(node, { ...request, msg_id: firstFinalId + context.asked.length }) as never)
        enqueue.assign({
          answers,
          shown: { ...context.shown, [node]: seen },
          asked: [...context.asked, { node, request }],
        })
      }),
      report: enqueueActions(({ context, enqueue }) => {
        for (const node of last ? context.nodes.n : []) {
          const exchange = context.answers[node]
          const text = `${node} does not answer ${JSON.stringify(requestTo(node, context))} of control1.`
          enqueue.emit(exchange ? { type: 'answered', exchange } : { type: 'unanswered', text })
        }
      }),
      finish: emit({ type: 'over' }),
    },
  }).createMachine({
    context: ({ input }) => ({
      ...input,
      round: 0,
      awaited: '',
      waiting: [],
      known: {},
      asked: [],
      shown: {},
      answers: {},
    }),
    initial: first ? 'preparing' : 'beginning',
    states: {
      preparing: {
        entry: 'awaitNodes',
        ...sending('prepare'),
        always: { guard: 'haveAnswered', target: 'beginning' },
        after: { patience: { actions: 'complain' } },
      },
      beginning: {
        entry: 'awaitBegin',
        ...sending('begin'),
        always: { guard: 'haveAnswered', target: 'working' },
      },
      working: { after: { work: 'ending' } },
      ending: {
        entry: 'awaitEnd',
        ...sending('end', 'learn'),
        always: { guard: 'haveAnswered', target: last ? 'settling' : 'done' },
      },
      settling: {
        initial: 'asking',
        states: {
          asking: {
            entry: 'ask',
            after: { again: { target: 'asking', reenter: true } },
          },
        },
        on: { '*': { actions: 'remember' } },
        always: { guard: 'areSettled', target: 'done' },
        after: { settling: 'listening' },
      },
      // The timeout starts again with each answer, so a node has time to show a long log.
      listening: {
        on: { '*': { target: 'listening', reenter: true, actions: 'remember' } },
        always: { guard: 'allAreKnown', target: 'done' },
        after: { patience: 'done' },
      },
      done: { type: 'final', entry: ['report', 'finish'] },
    },
  })
}

const nextRound = ({ round }: ControlContext, type: string, waiting: readonly NodeId[]) => ({
  round: round + 1,
  awaited: `${type}_ok`,
  waiting,
})

/** A state that keeps resending a message to the nodes that have not answered. */
const sending = <const Send extends string, const Learn extends string = never>(action: Send, ...learn: Learn[]) =>
  ({
    initial: 'sending',
    states: { sending: { entry: action, after: { again: { target: 'sending', reenter: true } } } },
    on: { '*': { guard: 'isAnswer', actions: ['crossOff', ...learn] } },
  }) as const

const toWaiting = (message: (node: NodeId, context: ControlContext) => Body | undefined) =>
  broadcast<ControlContext, Message<Body>, undefined, Message<Body>>(
    ({ context, to }) => ({ ...(message(to, context) as Body), msg_id: context.round }),
    { to: ({ context }) => context.waiting },
  )
