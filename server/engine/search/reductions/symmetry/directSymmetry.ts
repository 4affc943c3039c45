import type { ReductionReport } from '../../../../common/wire/report.js'
import { PairMemo } from '../../../interning/index.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  copyInto,
  copyOf,
  isAboutMessage,
  type Model,
  type SuccessorSink,
  slot,
  type VectorPair,
} from '../../../semantics/index.js'
import type { DirectExpander } from '../../directExpander.js'
import type { Reduction } from '../../parts.js'
import type { StateTest } from '../../vectorPairs.js'
import { NumberedPairs } from '../numbered.js'
import type { Renaming } from './renaming.js'
import type { SymmetricNodes } from './symmetricNodes.js'
import { cellsAtMost } from './symmetricNodes.js'
import type { Symmetry } from './symmetry.js'

/** Number of entries in each cache of representatives. A new entry replaces the one in its place. */
const cacheSize = 1 << 15

interface Representative extends VectorPair {
  /** Bit set of the nodes that can be swapped with the previous node of their class; see `Canonical.alike`. */
  readonly alike: number
  /** Number of the representative's orbit in {@link PlainOrbits}. */
  readonly orbit: number
}

/** Symmetry reduction for a {@link DirectExpander}. */
export class DirectSymmetry implements Reduction {
  readonly report: ReductionReport
  readonly #plain: PlainOrbits
  readonly #actions: LikeActions
  /** May actions be skipped that are renamings of another one? Not with step properties, `within` or `inFlight`. */
  readonly #skipsLikeActions: boolean
  readonly #byOrbit = new Array<Representative | undefined>(cacheSize)
  readonly #before: VectorPair

  constructor(
    readonly expander: DirectExpander,
    readonly symmetry: Symmetry,
  ) {
    const { model, judge, limits, successors } = expander.search
    this.report = { symmetry: symmetry.report }
    this.#plain = new PlainOrbits(model, symmetry.nodes, symmetry.renaming)
    this.#actions = new LikeActions(model, symmetry.nodes, symmetry.renaming)
    this.#skipsLikeActions = !judge.judgesSteps && model.protocol.within === undefined && limits.inFlight === undefined
    this.#before = copyOf(successors)
  }

  get bytes(): number {
    return this.symmetry.bytes + this.#plain.bytes
  }

  represent({ configuration, network }: VectorPair): Omit<Representative, 'orbit'> {
    const { canonical } = this.symmetry
    const orbit = this.#plain.of(configuration, network)
    const known = this.#byOrbit[orbit & (cacheSize - 1)]
    if (known?.orbit === orbit) return known
    canonical.of(configuration, network)
    if (orbit < 0) return canonical
    const found = {
      configuration: canonical.configuration.slice(),
      network: canonical.network.slice(),
      alike: canonical.alike,
      orbit,
    }
    this.#byOrbit[orbit & (cacheSize - 1)] = found
    return found
  }

  orbitOf(state: VectorPair): StateTest {
    return this.symmetry.orbitOf(state)
  }

  verifyState({ configuration, network }: VectorPair): void {
    this.symmetry.equivariance.verify(configuration, network)
  }

  verifyStep(before: VectorPair, action: CodedAction, after: VectorPair): boolean {
    return this.symmetry.properties.compareStep(before, action, after)
  }

  noteBound(state: VectorPair, configuration: number): void {
    const { search, store } = this.expander
    // Compare initial states, which arrive as `search.successors`, and representatives that are not stored yet.
    if (state === search.successors || !store.hasSelected()) this.symmetry.properties.compare(configuration, state)
  }

  forgetConfigurations(): void {
    this.symmetry.properties.forgetConfigurations()
  }

  expand(_state: number, sink: SuccessorSink): boolean {
    const { search } = this.expander
    const actions = this.#actions
    const before = this.#before
    copyInto(before, search.successors)
    actions.of(this.#skipsLikeActions ? this.represent(before).alike : 0)
    const successor: SuccessorSink['successor'] = (kind, a, b, step) => {
      if (step?.observations) this.symmetry.observers.verify(before.configuration, step.observations)
      if (actions.others === 0) return sink.successor(kind, a, b, step)
      // Skipped actions count as generated, too.
      const isSkipped = actions.isRepeated(kind, a)
      search.generated += actions.likeOf(kind, a) + Number(isSkipped)
      return isSkipped || sink.successor(kind, a, b, step)
    }
    search.successors.expand({ successor }, actions.others)
    return true
  }
}

/**
 * Finds actions that lead to the same orbit as another action of the same state. If nodes can be exchanged without
 * changing the state, an action of one is a renamed action of the other. So the actions of the first of these nodes are
 * enough. In the same way, of the messages to a node that differ only in the ids of such nodes, the message with the
 * first of them is enough.
 */
class LikeActions {
  /** Nodes whose actions are not needed, as bits: each can be exchanged with an earlier node. */
  others = 0
  /** Size of each group of interchangeable nodes, indexed by its first node. */
  readonly #sizes: number[]
  /** For each node, the first node of its group of interchangeable nodes; possibly the node itself. */
  readonly #first: number[]
  /** Second node of each group of interchangeable nodes, indexed by its first; -1 if there is none. */
  readonly #second: number[]

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
  ) {
    this.#first = model.nodes.map((_, node) => node)
    this.#second = model.nodes.map(() => -1)
    this.#sizes = model.nodes.map(() => 1)
  }

  /** Prepares for the actions of the next state. @param alike `Canonical.alike` of that state */
  of(alike: number): void {
    this.others = alike
    for (const members of this.nodes.classes) {
      for (let i = 0; i < members.length; i++) {
        const node = members[i]
        if ((alike & (1 << node)) === 0) {
          this.#first[node] = node
          this.#second[node] = -1
          this.#sizes[node] = 1
          continue
        }
        const first = this.#first[members[i - 1]]
        this.#first[node] = first
        if (this.#sizes[first]++ === 1) this.#second[first] = node
      }
    }
  }

  /**
   * Number of actions of {@link others} that an action stands for, because they differ from it only in names.
   *
   * @param a see `SuccessorSink`
   */
  likeOf(kind: number, a: number): number {
    if (kind === ActionKind.byzantine) return 0
    const actor = actorOf(this.model, kind, a)
    return actor < 0 ? 0 : this.#sizes[actor] - 1
  }

  /**
   * Does the action concern a message that differs from another one to the same node only in names?
   *
   * @param a see `SuccessorSink`
   */
  isRepeated(kind: number, a: number): boolean {
    if (!isAboutMessage(kind)) return false
    const { to } = this.model.envelopes.all[a]
    let only = -1
    const support = this.renaming.envelopeSupport(a)
    for (let i = 0; i < support.length; i++) {
      const node = support[i]
      if (node === to) continue
      if (only >= 0) return false
      only = node
    }
    if (only < 0) return false
    const first = this.#first[only]
    return only !== (first === to ? this.#second[to] : first)
  }
}

// Fast way to recognise the orbit of a state in which symmetric nodes know no other symmetric nodes: their local states
// and mailboxes contain no ids of them. Two facts determine the orbit of such a state:
// - the local state and mailbox of each node that is not symmetric, up to renaming;
// - the multiset that has, for each symmetric node, its local state and mailbox up to renaming, and the cells in which
//   the node lies in the local states and mailboxes of the first kind (see `renamedParts.ts`).
//
// So no search for a representative is necessary.

/** Pair of a local state and a mailbox. */
interface Known {
  /** An id that all renamings of this local state and mailbox share. */
  readonly root: number
  /** Nodes whose ids occur in the pair, as bits. */
  readonly bits: number
  /** For each node, an id for the sets of interchangeable nodes (cells) that contain it; 0 if it does not occur. */
  readonly places: Int32Array
}

class PlainOrbits {
  readonly #pairs = new PairMemo()
  readonly #known: Known[] = []
  readonly #roots = new NumberedPairs()
  readonly #kinds = new NumberedPairs()
  readonly #orbits = new NumberedPairs()
  /** Nodes whose role is not symmetric. */
  readonly #fixed: readonly number[]
  /** Local state and mailbox of each non-symmetric node (`#fixed`) in the current state. */
  readonly #referring: Known[] = []
  /** Sorted numbers of the nodes of a class; the number of a node stands for its pair and its cells. */
  readonly #sorted: Int32Array

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
  ) {
    this.#fixed = model.nodes.flatMap((_, node) => (nodes.classOf[node] < 0 ? [node] : []))
    this.#sorted = new Int32Array(model.nodes.length)
  }

  get bytes(): number {
    const tables = [this.#pairs, this.#roots, this.#kinds, this.#orbits]
    return tables.reduce((sum, { bytes }) => sum + bytes, this.#known.length * (64 + 4 * this.model.nodes.length))
  }

  /**
   * Number that belongs to the orbit of the state only; -1 if the orbit is not recognised. An orbit can have several
   * numbers.
   */
  of(configuration: Int32Array, network: Int32Array): number {
    const { model, nodes } = this
    const around = configuration[model.nodes.length]
    if (this.#orbits.bytes > most || this.renaming.inputs.budgets.length > 0) return -1
    if (model.observers.all.length > 0 || model.surroundings.at(around, slot.partition) !== 0) return -1
    let orbit = around
    for (let i = 0; i < this.#fixed.length; i++) {
      const node = this.#fixed[i]
      const known = this.#of(configuration[node], network[node])
      this.#referring[i] = known
      orbit = this.#orbits.of(i === 0 ? orbit : -1 - orbit, known.root)
    }
    let isFirst = this.#fixed.length === 0
    for (let index = 0; index < nodes.classes.length; index++) {
      const members = nodes.classes[index]
      if (!this.#sort(members, configuration, network)) return -1
      for (let i = 0; i < members.length; i++) {
        orbit = this.#orbits.of(isFirst ? orbit : -1 - orbit, this.#sorted[i])
        isFirst = false
      }
    }
    return orbit
  }

  /** Fills `#sorted` for the nodes of a class. @returns `false` if one of the nodes knows another node */
  #sort(members: readonly number[], configuration: Int32Array, network: Int32Array): boolean {
    const sorted = this.#sorted
    for (let i = 0; i < members.length; i++) {
      const node = members[i]
      const { root, bits } = this.#of(configuration[node], network[node])
      if ((bits & ~(1 << node)) !== 0) return false
      let kind = root
      for (let f = 0; f < this.#referring.length; f++) {
        kind = this.#kinds.of(f === 0 ? kind : -1 - kind, this.#referring[f].places[node])
      }
      let at = i
      for (; at > 0 && sorted[at - 1] > kind; at--) sorted[at] = sorted[at - 1]
      sorted[at] = kind
    }
    return true
  }

  #of(local: number, mailbox: number): Known {
    const place = this.#pairs.get(local, mailbox)
    if (place >= 0) return this.#known[place]
    const { renaming, model } = this
    const places = new Int32Array(model.nodes.length)
    const inMailbox = mailbox === 0 ? none : renaming.mailboxes.cells(mailbox)
    for (const [scale, cells] of [[1, renaming.locals.cells(local)] as const, [cellsAtMost, inMailbox] as const]) {
      for (let cell = 1; cell < cells.length; cell++) {
        for (let node = 0; node < places.length; node++) if ((cells[cell] >> node) & 1) places[node] += scale * cell
      }
    }
    const known = {
      root: this.#roots.of(renaming.locals.root(local), mailbox === 0 ? 0 : renaming.mailboxes.root(mailbox)),
      bits: renaming.knownIn(local, mailbox),
      places,
    }
    this.#pairs.add(local, mailbox, this.#known.push(known) - 1)
    return known
  }
}

/**
 * Largest size of the table of orbits, in bytes. When it is reached, `Canonical` does the work, which takes less
 * memory.
 */
const most = 16 * 2 ** 20
const none: readonly number[] = []
