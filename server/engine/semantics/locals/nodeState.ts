import { toJson } from '../../../common/wire/text/json.js'
import type { ChildState, NodeState } from '../../../common/wire/trace/trace.js'
import { type ActorState, actorsOf } from '../actors/tree.js'
import type { LocalState } from './localStateTable.js'

/** State of a node as traces show it. */
export const nodeStateOf = ({ up, isAbsent, snapshot, context, timers }: LocalState): NodeState => ({
  up,
  ...(isAbsent && { absent: true }),
  value: toJson(snapshot?.value ?? {}),
  context: toJson(context),
  status: (snapshot?.status ?? 'stopped') as NodeState['status'],
  timers: timers.flatMap(({ name, held, outcome }) => (held === undefined && !outcome ? [name] : [])).sort(),
  ...childrenIn(actorsOf(snapshot).filter(({ phase }) => phase === 'running')),
  ...(snapshot?.status === 'error' && { error: toJson(snapshot.error) }),
})

const childrenIn = (actors: readonly ActorState[]): Pick<NodeState, 'children'> =>
  actors.length > 0 ? { children: Object.fromEntries(actors.map((actor) => [actor.ref.$actor, childOf(actor)])) } : {}

const childOf = ({ kind, chart, snapshot: { context } }: ActorState): ChildState => ({
  kind,
  ...(chart && { value: toJson(chart.value) }),
  ...(context !== undefined && { context: toJson(context) }),
})
