/** Messages between the computer that runs the notebook and the workers of a check. */

import type { IgnoredOrders } from '../../../engine/checker/attempts/orders.js'
import type { Incident, OrderMatters } from '../../../engine/confinement/index.js'
import {
  type BorderFacts,
  type CutFacts,
  hasInstantSteps,
  type RankedStates,
  type Search,
  type SearchCounts,
} from '../../../engine/search/index.js'
import type { SharedAction } from '../search/dictionary.js'

/** Files that all computers can read and write. Names are paths with `/`. */
export interface Store {
  /** Writes a file. Readers see all of it or nothing. */
  put(name: string, bytes: Uint8Array): Promise<void>
  /** @returns `undefined` if there is no such file */
  get(name: string): Promise<Uint8Array | undefined>
  /** All files in a folder and below it, with the time of their last change in milliseconds since 1970. */
  list(folder: string): Promise<{ readonly name: string; readonly modified: number }[]>
  remove(names: readonly string[]): Promise<void>
}

/** Other computers that share a check. */
export interface Cluster {
  readonly store: Store
  /** Shared secret that signs the checkpoint. */
  readonly key?: string | undefined
  /** Number of available workers; 0 while waiting for the first, `undefined` if this computer must do the tasks. */
  readonly workers: number | undefined
  /** Number of the workers' threads. It waits a while for the first worker. */
  threads(): Promise<number>
  /** Lets a worker do a task. @returns `undefined` if none can, so that this computer has to */
  perform<T extends Task>(task: T, progress: (now: TaskProgress) => void): Promise<ResultOf<T> | undefined>
  /** Ends the check for the workers. */
  close(): Promise<void>
}

export interface Shard {
  readonly name: string
  readonly states: number
}

/** What one partition has written for another one in a level. */
export interface Parcel {
  /** File name of the sender's new dictionary entries; `undefined` if it has none. */
  readonly page: string | undefined
  readonly shards: readonly Shard[]
}

/** Work of one partition. A task is complete in itself, so that any worker can do it. */
export type Task = LevelTask | ChoiceTask

export type ResultOf<T extends Task> = T extends ChoiceTask ? ChoiceResult : LevelResult

export interface PartitionTask {
  /** Id of the search. Within a search, a partition's list of `parcels` only grows at its end. */
  readonly search: string
  /** Digest of the protocol and its limits. */
  readonly identity: string
  readonly folder: string
  readonly partition: number
  readonly partitions: number
  readonly orders: IgnoredOrders
  /** Whether the search handles node errors (`error`) and too many live children (`excess`). */
  readonly incidents: readonly Incident[]
  /** The batches of states sent to this partition, by earlier level and by sending partition. */
  readonly parcels: readonly (readonly Parcel[])[]
  /** Properties that earlier levels have decided. */
  readonly decided: readonly string[]
}

/** Task to receive and expand the next level, whose states are in the last `parcels`. */
export interface LevelTask extends PartitionTask {
  /** `false`: the states of the level are only judged, because the check ends afterwards. */
  readonly expands: boolean
  /** Checkpointed levels that the partition must confirm first. Only in the first task after a resume. */
  readonly saved?: readonly SavedLevel[]
}

/** Findings, errors and `within` count that a checkpoint records for one level of one partition. */
export interface SavedLevel extends Pick<LevelResult, 'receiving' | 'expanding' | 'outside'> {
  /** Properties that were decided before the level. */
  readonly decided: readonly string[]
}

export interface TaskProgress {
  /** Number of new states in the level. `expanded` says how many of them are done. */
  readonly distinct: number
  readonly expanded: number
  readonly generated: number
}

/** A finding in a state of the level. */
export interface LevelFinding {
  readonly property: string
  /** Position of the state among all that the partition received in the level. */
  readonly position: number
  /** Action of the transition; `undefined` if the state decides the property. */
  readonly last?: SharedAction
}

/** Error of a machine or predicate. */
export interface Fault {
  readonly message: string
  /** Stack of the author's function; `undefined` if none has failed. */
  readonly stack: string | undefined
  /** A finer tick with which the check can begin again, in milliseconds. */
  readonly tick?: number
}

/** Result of receiving the states of a level, or of expanding them. */
export interface Stage {
  readonly findings: readonly LevelFinding[]
  readonly fault?: Fault
  /** Set if the stage was aborted because an ignored order of Sets, Maps or keys matters. */
  readonly orderMatters?: OrderMatters
}

/** Its counts are those of this level. */
export interface LevelResult extends Omit<SearchCounts, 'depth' | 'configurations' | 'localSteps'> {
  readonly receiving: Stage
  readonly expanding: Stage
  /** True if the partition's memory is full. The level is incomplete then. */
  readonly isFull: boolean
  /** Set if the predicates contradict the saved levels of the task. The rest of the result means nothing then. */
  readonly isStale?: true
  /** Sizes of the partition's tables. */
  readonly configurations: number
  readonly bytes: number
  readonly page: string | undefined
  /** The files with the level's successors, by the partition that receives them. */
  readonly shards: readonly (readonly Shard[])[]
  /** States of machines that the partition has never seen entered. Only partitions run abstract machines. */
  readonly unentered: readonly string[]
  /** What the partition has seen at the bound. Checkpoints leave it out, because their levels are judged again. */
  readonly border?: BorderFacts
  /** Which bounds have cut this level or an earlier one. Checkpoints leave it out, too. */
  readonly cuts?: CutFacts
  /** Stored results of earlier releases lack it. */
  readonly judging?: Judging
  /** Fault budgets that any state of the partition has drawn on, as values of `slot`. */
  readonly spent: readonly number[]
}

/** Questions about the states of a level, after the search has ended; see `chosenStates.ts`. */
export interface ChoiceTask extends PartitionTask {
  readonly level: number
  readonly questions: readonly Question[]
}

/** A state, as the entries of its components in the dictionary. */
export type SharedState = readonly number[]

/** Asks for the best states of a level for the run that decides a property. */
export interface Question {
  readonly property: string
  /** States that were chosen in the next level; `undefined` if the run ends in this one. */
  readonly targets: readonly SharedState[] | undefined
}

/** The partition's best states for a {@link Question}; `undefined` if it has no candidate. */
export type Answer = RankedStates<SharedState> | undefined

export interface ChoiceResult extends Pick<Stage, 'orderMatters'> {
  /** Answer to each question; `undefined` if the partition's memory is full, or if an order matters. */
  readonly answers: readonly Answer[] | undefined
}

/** What the properties have seen in a partition. The notebook's host judges few states, and needs this for notes. */
interface Judging {
  readonly operations: readonly (readonly [type: string, hasResult: boolean])[]
  readonly questions: readonly (readonly [json: string, askers: readonly string[]])[]
  readonly testedObservers: readonly string[]
  readonly hasRepeatedOperation: boolean
  readonly hasJudgedStuck: boolean
  readonly hasInstantSteps?: boolean
}

export const judgingOf = (search: Search): Judging => ({
  operations: [...search.model.coverage.operations],
  questions: [...search.model.coverage.questions.askers].map(([json, askers]) => [json, [...askers]]),
  testedObservers: [...search.model.coverage.testedObservers],
  hasRepeatedOperation: search.model.coverage.hasRepeatedOperation,
  hasJudgedStuck: search.hasJudgedStuck,
  hasInstantSteps: hasInstantSteps(search),
})

export function learnJudging(search: Search, judging: Judging): void {
  const { coverage } = search.model
  for (const [type, hasResult] of judging.operations) coverage.operation({ type }, hasResult)
  for (const [json, askers] of judging.questions) for (const name of askers) coverage.questions.askersOf(json).add(name)
  for (const property of judging.testedObservers) coverage.testedObservers.add(property)
  coverage.hasRepeatedOperation ||= judging.hasRepeatedOperation
  search.hasJudgedStuck ||= judging.hasJudgedStuck
  search.hasInstantStepsElsewhere ||= judging.hasInstantSteps ?? true
}
