/**
 * A trace: an initial state, and the changes of each step. Plain JSON, complete in itself: it can be drawn without the
 * protocol and without a kernel. Every message has its own id, so that a drawing can join its sending to its delivery.
 */
import type { JsonValue } from '../../util/json.js'
import type { StateOrder } from '../chart/stateColours.js'
import type { SourcePosition } from '../sourcePosition.js'
import type { Explanation } from './explanation.js'
import type { Picture } from './picture.js'

export type NodeId = string

/** A node's local state. */
export interface NodeState {
  readonly up: boolean
  /** Set if the node has left, or has not joined yet. It is not up then. */
  readonly absent?: true
  /** XState's state value: `"leader"` or `{ "up": "leader" }`; `{}` while the node is down. */
  readonly value: JsonValue
  readonly context: JsonValue
  readonly status: 'active' | 'done' | 'error' | 'stopped'
  /** Names of the pending timers, sorted. */
  readonly timers: readonly string[]
  /** Live child actors and their descendants, by path: `job`, `job/step`. `undefined` if there are none. */
  readonly children?: { readonly [path: string]: ChildState }
  /** The error that stopped the machine, if its status is `error`. */
  readonly error?: JsonValue
}

/** An actor that a node's machine, or another child, has invoked or spawned. */
export interface ChildState {
  readonly kind: 'machine' | 'transition' | 'promise' | 'callback' | 'observable' | 'event observable'
  /** State value of a machine. */
  readonly value?: JsonValue
  readonly context?: JsonValue
}

/** A message of the trace. Its id is unique in the trace: "m1", "m2", ... in the order of sending. */
export interface TraceMessage {
  readonly id: string
  readonly from: NodeId
  readonly to: NodeId
  readonly type: string
  /** The event that the receiver gets, without `from`. */
  readonly event: JsonValue
  /** The call of a handler that the message requests or answers. */
  readonly awaited?: TraceAwait
  /** Set for a request that a ready-made store writes in its own language. */
  readonly statement?: TraceStatement
  /**
   * Fields of the event that decide a later guard or the property, such as `term` or `partition.leader`. `undefined` if
   * none is known to.
   */
  readonly deciding?: readonly string[]
  /** Those of `deciding` that carry a value which the property reads, or by which a node refuses a message. */
  readonly traced?: readonly string[]
  /**
   * Number of a step of its receiver, or of a timeout that it would have prevented. Had it arrived before that step, and
   * had nothing else gone wrong, the property would not be violated.
   */
  readonly lateFor?: number
  /** True if it is still in flight at the end, and the property depends on that. */
  readonly judged?: true
  /**
   * Why the message never arrives, in a run after whose last state nothing happens. `refused`: the receiver has no
   * enabled transition for it. `down`: the receiver is down. `cutOff`: a partition blocks it. `queued`: it waits behind
   * an earlier message of a FIFO link.
   */
  readonly stuck?: 'refused' | 'down' | 'cutOff' | 'queued'
}

/** A request to a store, as its users write it. */
export interface TraceStatement {
  /** Such as `select * from users where id = $1`, or `GET stock`. */
  readonly text: string
  /** Only SQL has these: the literals for `$1`, `$2` and so on. */
  readonly values?: readonly string[]
  /** Set if it is written as a call, of which `text` is the name. */
  readonly args?: readonly JsonValue[]
  /** The tables that it reads or writes. */
  readonly tables?: readonly string[]
  /** The id in the name of its {@link TraceSession}. */
  readonly session?: string
}

/** A row of a database, or a lock on it. */
export interface TraceRowLock {
  /** Empty for an advisory lock. */
  readonly table: string
  readonly row: string
  /** Such as `KEY SHARE`. `undefined` for a row that is only written. */
  readonly mode?: string
}

/** A connection to a database that holds or does something. */
export interface TraceSession {
  /** The id is a number once the client has left. */
  readonly name: readonly [node: NodeId, id: string | number]
  /** Level of its transaction. `undefined` for a single statement, which commits by itself. */
  readonly isolation?: string
  readonly locks: readonly TraceRowLock[]
  /** The rows that others have changed since it took its snapshot. */
  readonly outdated: readonly TraceRowLock[]
  /** Without a `lock`, it waits to learn whether a row that the others have written will be committed. */
  readonly waitsFor?: { readonly sessions: readonly TraceSession['name'][]; readonly lock?: TraceRowLock }
}

/** A call of a handler that rejects without an answer. */
export interface FailedCall {
  /** Such as `charge(10)`. */
  readonly call: string
  readonly timedOut?: true
  /**
   * When the service runs it: before it fails, after that, or never. `pending`: not in the trace, but it still may.
   * `none`: the service runs it, and that changes nothing.
   */
  readonly effect: 'earlier' | 'later' | 'never' | 'none' | 'pending'
}

/** A call or a sleep that a machine of `fromAsync` begins. */
export interface TraceAwait {
  readonly node: NodeId
  /** Tells the concurrent runs of one node apart. */
  readonly run: number
  /** Such as `db.save`, or `sleep`. */
  readonly call: string
  /** Its line in the user's code. Only a notebook has `at`. */
  readonly place?: { readonly text: string; readonly at?: SourcePosition }
}

/** The action of a step. */
export type TraceAction =
  /** `handled`: whether the receiver had a transition for the message. If not, the trace shows it as ignored. */
  | {
      readonly type: 'deliver'
      readonly message: string
      readonly node: NodeId
      readonly handled: boolean
      /** Set if connections overlap, and the message opens a new one or is left over from a replaced one. */
      readonly connection?: 'new' | 'old'
    }
  /** The message is delivered, and a copy stays in the network. */
  | { readonly type: 'duplicate'; readonly message: string; readonly node: NodeId; readonly handled: boolean }
  /** With `byCrash`, the receiver or the sender is down. With `byPartition`, the link is cut. Neither spends a budget. */
  | { readonly type: 'lose'; readonly message: string; readonly byCrash?: true | 'sender'; readonly byPartition?: true }
  /** The node turns the message away, because its queue is full. */
  | { readonly type: 'lose'; readonly message: string; readonly node: NodeId }
  /**
   * `isOutcome`: a promise settles, or a callback sends an event. `timer` then says so: "charge rejects".
   * `isPremature`: it spends the budget `prematureTimeouts`.
   * `label`: its event, which is drawn in place of `timer` if that is an id: "expire(member consumer1)".
   */
  | {
      readonly type: 'timer'
      readonly node: NodeId
      readonly timer: string
      readonly label?: string
      readonly isOutcome?: true
      readonly isPremature?: true
    }
  | { readonly type: 'input'; readonly node: NodeId; readonly event: JsonValue }
  /** `leaves`: the node leaves by itself. This is not a failure. `whileSyncing`: its last step has not completed its syncs. */
  | { readonly type: 'crash'; readonly node: NodeId; readonly leaves?: true; readonly whileSyncing?: true }
  /** `joins`: the node joins by itself. */
  | { readonly type: 'restart'; readonly node: NodeId; readonly joins?: true }
  /** `blocked`: the links that are cut, each in the direction `[from, to]`. */
  | { readonly type: 'partition'; readonly blocked: readonly (readonly [NodeId, NodeId])[] }
  | { readonly type: 'heal' }
  /** The connection between two running nodes breaks. */
  | { readonly type: 'disconnect'; readonly between: readonly [NodeId, NodeId] }
  /** Time passes by one tick, or jumps to the next timer. */
  | { readonly type: 'tick'; readonly milliseconds: number; readonly isJump?: true }
  /** The network stabilises: after this step, messages and timers keep their time bounds. */
  | { readonly type: 'stabilise' }
  /** A byzantine node sends a message of its choice, which is the only one in `sent`. */
  | { readonly type: 'byzantine'; readonly node: NodeId; readonly to: NodeId }
  /**
   * An event at a node in the log of a real system. The log has only its text. `label`: what is drawn beside the node,
   * such as a line that a program has printed. Default: nothing.
   */
  | { readonly type: 'event'; readonly node: NodeId; readonly label?: string }

/**
 * One change in a node's state. `path` is its place, such as `value`, `context.term`, `context.log[2].term` or
 * `timers`. Those of a child are `actor job`, `actor job: value` and `actor job: context.attempts`.
 */
export interface Change {
  readonly path: string
  /** Value before the step. `undefined` if there was none. */
  readonly before?: JsonValue
  /** Value after the step. `undefined` if there is none. */
  readonly after?: JsonValue
  /**
   * Items that a list or Set lost (`taken`) and gained (`put`). `undefined` if they do not describe the change well.
   */
  readonly taken?: readonly JsonValue[]
  readonly put?: readonly JsonValue[]
  /** True if this part of a context decides a guard or the property. */
  readonly decides?: true
  /** True if it writes a value that ends up in what the property reads, or by which a node refuses a message. */
  readonly traced?: true
}

/**
 * State of the machine that judges the property of the trace: the machine of a monitor, or the abstract machine of a
 * refinement. It is not a node of the protocol.
 */
export interface WatcherState {
  readonly role: 'monitor' | 'abstract machine'
  /** XState's state value. */
  readonly value: JsonValue
  readonly context: JsonValue
}

/** Identity of a transition: its place in the configuration of the machine. */
export interface TransitionId {
  /** Path of the state that declares the transition, such as `a.b`. Empty for the machine itself. */
  readonly state: string
  /**
   * Trigger of the transition: "on requestVote", "after electionTimeout", "always", "when done" or "onError", as in
   * `StateOutline`.
   */
  readonly on: string
  /** Index among the transitions of the state with the same trigger, from 0. XState tries them in this order. */
  readonly order: number
  /** Name of the child whose machine has the transition, such as `job.step`. `undefined` for the node's own machine. */
  readonly actor?: string
  /** The guard in words, if there is one. */
  readonly guard?: string
  /** Paths of the target states. Reports up to release 0.5.0 have neither these nor `guard`. */
  readonly target?: readonly string[]
}

/** Times on the clocks of the nodes, in milliseconds since the start. */
export type Clocks = { readonly [id: NodeId]: number }

/** Why a node does nothing with a message, or why it lets an event through. */
export interface TraceRefusal {
  /** The condition, with the values of its operands: "`event.term` (1) < `context.term` (2)". */
  readonly text: string
  /** Its line. Only a notebook has it. */
  readonly at?: SourcePosition
}

/** A test or a write in the user's code, as one step has run it. */
export interface TraceCondition {
  readonly step: number
  /** The node that takes the step. Release 0.9.0 has none. */
  readonly node?: NodeId
  /** With its values, and with code in backticks. Empty if the step only takes its transitions. */
  readonly text: string
  /** The name of its guard, if it has one. */
  readonly name?: string
  /** Its line in the user's code. Only a notebook has `at`. */
  readonly place?: { readonly text: string; readonly at?: SourcePosition }
}

/** What is most likely the mistake behind a violation. */
export interface TraceRule {
  readonly step: number
  /** One to three sentences, with names of code in backticks. */
  readonly text: string
  /** For a rule that lets an event through: the most telling part of its condition. */
  readonly note?: string
  /** Code to append to the protocol, which makes an erased key durable. */
  readonly fix?: string
  /** Its line in the user's code. Only a notebook has `at`. */
  readonly place?: { readonly text: string; readonly at?: SourcePosition }
}

/** The deviations that matter. Each was made to go well, and in the fault-free schedule the violation was then gone. */
export interface TraceBlame {
  /** Numbers of the steps: faults, early timeouts, and steps for which a message is late. */
  readonly steps: readonly number[]
  /** Those of the steps whose deviation is a duration. */
  readonly timings?: readonly TraceTiming[]
  /** Skew and drift, as clauses: "client1's clock starts 30 ms behind server1's". */
  readonly clocks?: readonly string[]
  /** Set if a run without any deviation violates the property: its inputs, such as "`stall` at member1". */
  readonly inputs?: readonly string[]
}

/** A message that has taken too long, or a timer that has run out before a shorter one. */
export interface TraceTiming {
  readonly step: number
  /** How long the message has taken, or the timer's delay. */
  readonly ms: number
  /** For a timer: the shorter one. */
  readonly beats?: { readonly node: NodeId; readonly ms: number }
}

/** A step of a trace: an action, and what it changed. */
export interface TraceStep {
  /** Time of the step in milliseconds of virtual time. Only in simulated runs. */
  readonly time?: number
  readonly action: TraceAction
  /** The step in one line: "server2 receives requestVote(term 1) from server1". */
  readonly text: string
  /** The step's message or input as a JavaScript expression, if its JSON stands for another value, as that of `-0` does. */
  readonly eventSource?: string
  /** Results of the calls of `choose()` and `toss()` in this step, in order. `undefined` if there were none. */
  readonly chosen?: readonly JsonValue[]
  /** The calls and sleeps that handlers begin. */
  readonly awaits?: readonly TraceAwait[]
  /** The earlier call or sleep whose request, reply or timer the step takes. */
  readonly awaited?: TraceAwait
  /** The calls that fail in this step, because of the option `failures`, a timeout or a broken connection. */
  readonly failedCalls?: readonly FailedCall[]
  /** The runs that a handler has under way after its step. Only set if it has several, before or after. */
  readonly runs?: readonly number[]
  /** The calls that wait at each service that the step changes. Only set if some wait there, before or after. */
  readonly waitingCalls?: { readonly [id: NodeId]: readonly { readonly from: NodeId; readonly type: string }[] }
  /** The sessions of each database that the step changes. */
  readonly sessions?: { readonly [id: NodeId]: readonly TraceSession[] }
  /** For a call of a service that changes nothing: the keys of its context whose simple values decide the answer. */
  readonly read?: readonly string[]
  /** Set if the node turns its message down, by a guard or by an `if` in an action. */
  readonly refusal?: TraceRefusal
  /** For any other step: the guards and `if`s that make it go as it does. */
  readonly condition?: TraceRefusal
  /** True if it is the last step to change something that decides the property, such as a state or a key. */
  readonly judged?: true
  /** New local states of the nodes that changed, mostly of one node. */
  readonly nodes: { readonly [id: NodeId]: NodeState }
  /** What the step changed in each node, for display. */
  readonly changes: { readonly [id: NodeId]: readonly Change[] }
  /** Messages that were sent in this step, in order. */
  readonly sent: readonly TraceMessage[]
  /** Ids of the messages that a broken connection lost in this step, which may also have sent them. */
  readonly lost?: readonly string[]
  /** Events that the machines emitted in this step, in order. */
  readonly observed: readonly JsonValue[]
  /**
   * Transitions that were taken, in order: "follower → candidate on electionTimeout". Empty if no transition handled
   * the event.
   */
  readonly transitions: readonly string[]
  /** Identities of `transitions`, in the same order. `undefined` if they are not known. */
  readonly taken?: readonly TransitionId[]
  /** New state of the machine that judges the property. `undefined` if the step did not change it. */
  readonly watcher?: WatcherState
  /** What the step changed in the machine that judges the property, for display. */
  readonly watcherChanges?: readonly Change[]
  /** Clocks after a tick or a clock adjustment. `undefined` if no machine reads them. */
  readonly clocks?: Clocks
  /** Picture of the state after the step. `undefined` if the step did not change it, or if the protocol draws none. */
  readonly picture?: Picture
  /**
   * True if the step belongs to the causal cone: the steps that could influence the violation, or the state that the
   * trace shows. A step outside it could be left out. `undefined` if the cone was not computed.
   */
  readonly inCone?: boolean
}

/** The causal cone of a trace. Its steps have `inCone: true`. */
export interface TraceCone {
  /** Nodes whose states decide the property in the last state. */
  readonly nodes: readonly NodeId[]
  /**
   * Ids of the messages that carried an influence: sent at the start or in a step of the cone, and delivered in a step
   * of the cone.
   */
  readonly messages: readonly string[]
}

/** An operation of a history, for properties that judge histories. Steps are numbered from 1; 0 is the start. */
export interface TraceOperation {
  readonly process: string
  /** Description: "write(1)". */
  readonly text: string
  /** Step in which the operation was invoked. */
  readonly invoked: number
  /** Step in which the operation was answered. `undefined` if it had no answer. */
  readonly responded?: number
  /** Result of the operation, such as "1". `undefined` if it returned nothing. */
  readonly result?: string
  /** True if the operation belongs to the conflict that makes every order of the operations impossible. */
  readonly conflicting: boolean
  /** What the trace's cycle calls this transaction: "T1". */
  readonly nameInCycle?: string
}

/** Transactions of which each must come before the next one, and the last before the first. */
export interface TraceCycle {
  /** Name of the anomaly: "write skew". */
  readonly anomaly: string
  /** Each transaction, with the dependency that leads from it to the next one. */
  readonly edges: readonly {
    /** What the reasons call the transaction: "T1". */
    readonly name: string
    /** Description: "client1's [read(x), write(y, 1)]". */
    readonly transaction: string
    /** Where a log has it: "line 3". */
    readonly place?: string
    readonly kind: 'write-write' | 'write-read' | 'read-write' | 'real-time'
    readonly reason: string
  }[]
}

/** How a run stops getting anywhere. Steps are numbered from 1. */
export interface TraceStall {
  /** The last step that changes a node in a new way that does not keep recurring; 0 if none does. */
  readonly progress: number
  /** Names that step, the faults that may have caused the stall and, for a simulated run, what repeats. */
  readonly text: string
  /** In a simulated run: number of the state after which one round of what repeats is shown. */
  readonly round?: number
  /** Only in reports up to release 0.9.0, in place of the trace's `shown`. */
  readonly shown?: readonly number[]
}

/** A counterexample or a witness. */
export interface Trace {
  /**
   * Meaning of the trace. `violation`: the last state or the last step violates the property. `witness`: the last state
   * satisfies it. `record`: the trace is the log of a real system; no property was checked, and `property` is the name
   * of the log.
   */
  readonly purpose: 'violation' | 'witness' | 'record'
  readonly property: string
  /** One sentence that says what is wrong in the last state, or what the trace shows. */
  readonly text: string
  /**
   * Why the property has its value, in the protocol's words: "server1 and server3 are both `leader`, with `term` 1." One
   * or two sentences, with names of code in backticks. `undefined` if `text` says it best. Read it with `reasonOf`.
   */
  readonly reason?: string
  /** The steps that a derived reason names by their numbers. */
  readonly reasonSteps?: readonly number[]
  /**
   * By node, the keys of its context that the verdict depends on, such as `term` and `votedFor`. The most telling
   * come first: what the property read, then what decided the guards on the way. `undefined` if they are not known.
   */
  readonly matters?: { readonly [id: NodeId]: readonly string[] }
  /** By node, the paths in its context that the property itself reads, such as `term` or `files[0].to`. */
  readonly judged?: { readonly [id: NodeId]: readonly string[] }
  /** By node, the paths in its context through which the deciding values have passed, such as `owners[0].epoch`. */
  readonly traced?: { readonly [id: NodeId]: readonly string[] }
  /** `undefined` for a witness, a simulated run, a schedule of handlers, and a report up to release 0.6.0. */
  readonly blame?: TraceBlame
  /** At most one, and only of a kind that is nearly always the mistake. Release 0.8.0 has up to three guesses. */
  readonly rules?: readonly TraceRule[]
  /** The code that the violation depends on, in the order of the steps. A long run has only the nearest of it. */
  readonly conditions?: readonly TraceCondition[]
  /** The steps that tell the story of a long counterexample, in order. `undefined` if it is short enough to read whole. */
  readonly shown?: readonly number[]
  /** Source position at which the trace's unhandled error was thrown, if that is in a cell or an imported file. */
  readonly thrownAt?: SourcePosition
  /** How `text` names that position: "line 7". */
  readonly thrownAtText?: string
  /** True if the trace's unhandled error is the failure of an actor, and no `onError` takes it. */
  readonly lacksOnError?: true
  /** True if no shorter trace exists. For a trace with a loop: true if no trace has a shorter stem. */
  readonly shortest: boolean
  /**
   * Number of faults (crashes, restarts, partitions, losses, duplicates, byzantine messages) and of acting nodes in a
   * shortest trace. No other trace of the same length has fewer faults, or as many faults and fewer nodes. For a trace
   * with a loop, both numbers count the stem only. `undefined` if this is not known.
   */
  readonly least?: { readonly faults: number; readonly nodes: number }
  /** Number of first steps that the option `from` has given. `undefined` without that option. */
  readonly given?: number
  /** Tick of the run in milliseconds, if the check has found it with a finer tick than that of the protocol. */
  readonly tick?: number
  /**
   * Set if the run is from a simulation, and so may go beyond the declared model. Says how well its steps repeat it.
   * `approximate`: they ignore the protocol's timing, or an input's `when`. `unreplayable`: the violation needs more than
   * the steps, as a missed deadline does.
   */
  readonly simulated?: 'replayable' | 'approximate' | 'unreplayable'
  /** The argument of `with` that gives the protocol a fault which it leaves out, if `doubt` has found the run with that. */
  readonly variant?: JsonValue
  /** Nodes in the order of their declaration. Each is a lane of the diagram. */
  readonly nodes: readonly { readonly id: NodeId; readonly role: string }[]
  /** The nodes that are services. Only set if all others are handlers: the diagram then has a column for each run. */
  readonly services?: readonly NodeId[]
  /** Order of the machines' states, which decides their colours. `undefined` if it is not known. */
  readonly stateOrder?: StateOrder
  /** Nodes that were real programs. `undefined` if there were none. See `isRepeatable`. */
  readonly programs?: readonly NodeId[]
  readonly initial: {
    readonly nodes: { readonly [id: NodeId]: NodeState }
    /** Messages that the nodes sent at the start, in their entry actions. */
    readonly sent: readonly TraceMessage[]
    /** What nodes have chosen at their start; see {@link TraceStep.chosen}. `undefined` if none has. */
    readonly chosen?: { readonly [id: NodeId]: readonly JsonValue[] }
    /** Set if the protocol may also start in other ways. */
    readonly isOneOfSeveral?: true
    /** Set if those ways are too many to list, so that a replay has to name its start. */
    readonly isOneOfTooMany?: true
    /** The calls and sleeps that handlers begin. */
    readonly awaits?: readonly TraceAwait[]
    /** Initial times on the nodes' clocks. `undefined` if no machine reads them. */
    readonly clocks?: Clocks
    /** State of the machine that judges the property. `undefined` if the property has none. */
    readonly watcher?: WatcherState
    /** Picture of the initial state. `undefined` if the protocol draws none. */
    readonly picture?: Picture
  }
  readonly steps: readonly TraceStep[]
  /**
   * Position of the trace in a longer run of which it shows only a part. `before`: number of steps before the part.
   * `of`: number of steps of the run.
   */
  readonly part?: { readonly before: number; readonly of: number }
  /**
   * Number of the state at which the loop begins; 0 is the initial state. The steps before it are the stem. The steps
   * after it repeat forever, and the last one leads back to this state. If there are none, the state itself lasts for
   * ever. `undefined` if the trace has no loop.
   */
  readonly loop?: number
  /** The `growing` keys that each round of the loop raises. Only apart from them does it lead back. */
  readonly raised?: readonly string[]
  /** True if each round of the loop leaves more messages that are never delivered. */
  readonly deadLetters?: true
  /** Set for a lasso, or a simulated run that misses a goal, if it has stopped making progress. */
  readonly stall?: TraceStall
  /** True if the last step puts the goal of `alwaysPossible` out of reach, or leads into a dead end. */
  readonly trap?: true
  /**
   * Messages that take the place of others when the loop repeats: maps the id of a message in flight at the end of the
   * loop to the id of the message that it corresponds to at the start. Messages that stay in flight during the whole
   * loop are left out.
   */
  readonly renewed?: { readonly [later: string]: string }
  /** Causal cone of the state or step that decides the property. `undefined` if it was not computed. */
  readonly cone?: TraceCone
  /**
   * Values of the property's sub-expressions in each state. `undefined` if the source of the property is not known, or
   * if it has no sub-expressions.
   */
  readonly explanation?: Explanation
  /**
   * Operations that the clients recorded, in the order of their invocations. `undefined` if the property does not judge
   * operations.
   */
  readonly operations?: readonly TraceOperation[]
  /** The dependency cycle that violates an isolation level. `undefined` for any other violation. */
  readonly cycle?: TraceCycle
}

/** True if the model can replay the trace. Logs and runs of real programs cannot be replayed, debugged or explored. */
export const isRepeatable = ({ purpose, programs }: Trace): boolean => purpose !== 'record' && programs === undefined
