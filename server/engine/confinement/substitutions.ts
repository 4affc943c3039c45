/** Whatever replaces or skips a part of a node's code notes that here when it is used, and the report shows it. */

import { withCleanup } from '../../../protocols/model/cleanups.js'
import type { Protocol } from '../../../protocols/model/index.js'
import type { Assumption, AssumptionOf } from '../../common/report/assumptions.js'
import { appendTo, getOrMake } from '../../common/util/collections.js'
import { browserTestsIn } from '../code/browserTests.js'
import { perCheck } from '../code/perCheck.js'
import { authorsCode } from '../code/scripts.js'

type WithoutRole<Each> = Each extends { role: string } ? Omit<Each, 'role'> : never

/** An assumption about a role. The node's role is added when the records are collected. */
type Substitution = WithoutRole<Assumption>

/** Something that a step has recorded about its node. It can be repeated for the same node of another model. */
export type Note = (node: Substitutions) => void

export class Substitutions {
  /** Returns the number of local steps that the node's model has computed so far. */
  countSteps = (): number => 0
  /** By kind and names. `after`: the number of steps that were computed before its first use. */
  readonly #uses = new Map<string, { readonly used: Substitution; readonly after: number }>()
  #isShown = false
  #collected: Note[] | undefined

  note(used: Substitution): void {
    this.#collected?.push((node) => node.note(used))
    const key = 'names' in used ? `${used.kind} ${used.names}` : used.kind
    if (this.#isShown) this.#uses.set(key, { used, after: -1 })
    else if (!this.#uses.has(key)) this.#uses.set(key, { used, after: this.countSteps() })
  }

  /** Makes a note that is kept elsewhere. */
  record(note: Note): void {
    this.#collected?.push(note)
    note(this)
  }

  /** Adds the notes that `work` makes to a list. */
  collecting<T>(notes: Note[], work: () => T): T {
    this.#collected = notes
    return withCleanup(work, () => {
      this.#collected = undefined
    })
  }

  /** Is a step of a trace running? */
  get isShown(): boolean {
    return this.#isShown
  }

  /** Runs a step of a trace. What it uses is reported, however late the search came to it. */
  runShown<T>(step: () => T): T {
    this.#isShown = true
    return withCleanup(step, () => {
      this.#isShown = false
    })
  }

  usedIn(steps: number): Substitution[] {
    return [...this.#uses.values()].filter(({ after }) => after < steps).map(({ used }) => used)
  }
}

type Loading = AssumptionOf<'loadedInBlankPage' | 'missingModules' | 'noBrowser' | 'replacedModules'>

/** What has stood in for modules and globals while the project's files loaded, by file or cell. */
export const loadingAssumptions = new Map<string, Loading[]>()

/** Names of packages, by the message of an error that they threw in top-level code. */
export const packageFailures = new Map<string, string>()

/** What the loader of a kernel knows about the running code. */
export const loadingScope: {
  /** The running cell and all that it imports, directly or not. Only their assumptions concern its checks. */
  sources?: () => readonly string[]
  /** The file whose top-level code is running. */
  file?: () => string | undefined
} = {}

export function noteLoading(source: string, kind: Loading['kind'], name: string): void {
  const isKnown = loadingAssumptions.get(source)?.some((each) => each.kind === kind && each.names[0] === name)
  if (!isKnown) appendTo(loadingAssumptions, source, { kind, names: [name] })
}

interface Machines {
  readonly protocol: Protocol
  readonly unwatchedSources: readonly Assumption[]
  readonly nodes: readonly { readonly role: string; readonly stepper: { readonly substitutions: Substitutions } }[]
  readonly coverage: { readonly propertySubstitutions: ReadonlyMap<Substitutions, string> }
}

/**
 * The substitutions that a model's nodes and properties have used, with repetitions. Sorted, so that the order of the
 * search does not show.
 *
 * @param steps number of initial local steps to consider, besides those of traces
 */
export function substitutionsOf(
  { protocol, nodes, coverage, unwatchedSources }: Machines,
  steps = Number.POSITIVE_INFINITY,
): Assumption[] {
  const sources = loadingScope.sources?.() ?? [...loadingAssumptions.keys()]
  const ofNodes = nodes.map(({ role, stepper }) => [stepper.substitutions, role] as const)
  return [...ofNodes, ...coverage.propertySubstitutions]
    .flatMap(([substitutions, role]) => substitutions.usedIn(steps).map((used): Assumption => ({ ...used, role })))
    .filter((each) => matters(each, protocol))
    .concat(sources.flatMap((source) => loadingAssumptions.get(source) ?? []))
    .concat(foundInTexts(protocol), unwatchedSources)
    .sort((one, other) => Number(one.kind > other.kind) - Number(one.kind < other.kind))
}

/** The loader notes a project's tests for a browser. This also finds those in cells, packages and Node programs. */
function foundInTexts(protocol: Protocol): Assumption[] {
  const tested = getOrMake(scans(), protocol, () => browserTestsIn(loadedTexts(), protocol.declaredAt ?? ''))
  return tested.filter((name) => !(name in globalThis)).map((name) => ({ kind: 'noBrowser', names: [name] }))
}

/** The code of the running cell, and of the cells and files that it imports. Empty in a Node program. */
export const loadedTexts = (): string[] =>
  (loadingScope.sources?.() ?? []).flatMap((source) => authorsCode.get(source) ?? [])

/** Each run of a simulation asks again. */
const scans = perCheck(() => new WeakMap<Protocol, readonly string[]>())

/** A service notes its approximations without knowing the network or the timing. */
function matters({ kind }: Assumption, { network, timing }: Protocol): boolean {
  if (kind === 'orderedCalls') return network.order === 'fifo'
  if (kind === 'expiredReceipts') return network.order !== 'fifo'
  return kind !== 'restartedTimeouts' || timing.kind !== 'asynchronous'
}
