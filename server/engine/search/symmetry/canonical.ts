/**
 * Computes the representative of an orbit: the canonical form shared by a state and all its renamings.
 * Each node gets a colour, which depends on its local state and mailbox with ids erased, and on how other nodes refer
 * to it. Colours are refined by the other nodes' colours until they are stable. They do not depend on names, so if the
 * nodes of each role have distinct colours, sorting by colour gives the same vectors forevery state of the orbit.
 * Nodes of equal colour may stay in any order if swapping them leaves the state unchanged. Otherwise each in turn is
 * given a colour of its own, and the smallest resulting vector wins. This is the search tree of McKay, "Practical Graph
 * Isomorphism" (1981). A node is skipped if swapping it with one already tried leaves the state unchanged. Colours and
 * skipped nodes are the same throughout an orbit, and so is the smallest vector.
 */
import { PairMemo } from '../../interning/index.js'
import { type Model, slot, type VectorPair } from '../../semantics/index.js'
import { NumberedPairs } from '../reductions/numbered.js'
import type { RenamedObservers } from './renamedObservers.js'
import type { Renaming } from './renaming.js'
import type { Permutation, SymmetricNodes } from './symmetricNodes.js'

/** Properties of a node that depend only on its own local state and mailbox. */
interface NodeSignature {
  /** Id of the node's local state and mailbox with node ids erased. */
  readonly colour: number
  /**
   * Bit set of the nodes whose ids occur in the local state or mailbox. Includes the node itself if it has messages.
   */
  readonly mentioned: number
  /** For each node, an id for the pattern in which its name occurs; 0 if it does not occur. */
  readonly relations: Int32Array
}

export class Canonicaliser {
  /** Vectors of the representative that {@link of} has found. */
  readonly configuration: Int32Array
  readonly network: Int32Array
  /** Bit set of the representative's nodes that can be swapped with the previous node of their role without effect. */
  interchangeable = 0
  /** The renaming that leads to the representative. */
  readonly permutation: number[] = []
  readonly #pairs = new NumberedPairs()
  /** Index in `#allSignatures` for each pair of a local state and a mailbox. */
  readonly #signatureIndex = new PairMemo()
  readonly #allSignatures: NodeSignature[] = []
  readonly #count: number
  readonly #observers: number
  /** Name-independent description of each node in the current state. */
  readonly #signatures: NodeSignature[]
  /** Nodes whose local state or mailbox contains ids of other nodes. */
  readonly #referring: number[] = []
  readonly #noRelations: Int32Array
  readonly #terms: Int32Array
  /** Nodes sorted by colour, one class after the other. */
  readonly #order: Int32Array
  /** Index in `#order` at which each class of symmetric nodes starts. */
  readonly #starts: readonly number[]
  readonly #to: number[]
  /** Nodes whose role is not symmetric. */
  readonly #fixed: readonly number[]
  #locals: Int32Array
  #mailboxes: Int32Array
  #found = false

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
    readonly observers: RenamedObservers,
  ) {
    this.#observers = model.observers.all.length
    this.#count = model.nodes.length
    this.configuration = new Int32Array(model.width)
    this.network = new Int32Array(this.#count)
    this.#noRelations = new Int32Array(this.#count)
    this.#signatures = model.nodes.map(() => ({ colour: 0, mentioned: 0, relations: this.#noRelations }))
    this.#terms = new Int32Array(this.#count - 1)
    this.#order = new Int32Array(this.#count)
    let start = 0
    this.#starts = nodes.classes.map(({ length }) => (start += length) - length)
    this.#to = model.nodes.map((_, node) => node)
    this.#fixed = model.nodes.flatMap((_, node) => (nodes.classOf[node] < 0 ? [node] : []))
    this.#locals = this.configuration
    this.#mailboxes = this.network
  }

  get bytes(): number {
    return this.#pairs.bytes + this.#signatureIndex.bytes + this.#allSignatures.length * (64 + 4 * this.#count)
  }

  /** Finds the representative of a state. The given vectors do not change. */
  of(configuration: Int32Array, network: Int32Array): void {
    this.#locals = configuration
    this.#mailboxes = network
    this.#found = false
    const count = this.#count
    const inForce = this.model.environment.at(configuration[count], slot.partition)
    this.#referring.length = 0
    for (let node = 0; node < count; node++) {
      const own = this.#signatureOf(node)
      this.#signatures[node] = own
      if ((own.mentioned & ~(1 << node)) !== 0) this.#referring.push(node)
    }
    if (inForce !== 0) this.#addPartitionLinks(this.model.partitions[inForce - 1].links)
    const colours = this.#colours()
    // The initial colours often suffice, which saves the refinement.
    const open = this.#firstTiedClass(colours)
    if (open) this.#breakTies(this.#refine(colours))
    else this.#leaf(colours)
  }

  /** Renames a state. */
  image(configuration: Int32Array, network: Int32Array, to: Permutation, into: VectorPair): void {
    this.imageOfConfiguration(configuration, to, into)
    for (let node = 0; node < this.#count; node++) into.network[to[node]] = this.renaming.mailbox(network[node], to)
  }

  /** Renames a configuration. */
  imageOfConfiguration(configuration: Int32Array, to: Permutation, into: VectorPair): void {
    const { renaming } = this
    for (let node = 0; node < this.#count; node++) {
      into.configuration[to[node]] = renaming.local(configuration[node], to)
    }
    this.#imageOfOthers(configuration, to, into)
  }

  /** Renames the environment's state and the states of the observers. */
  #imageOfOthers(configuration: Int32Array, to: Permutation, into: VectorPair): void {
    into.configuration[this.#count] = this.renaming.environment(configuration[this.#count], to)
    for (let observer = 0; observer < this.#observers; observer++) {
      const at = this.#count + 1 + observer
      into.configuration[at] = this.observers.state(observer, configuration[at], to)
    }
  }

  /** Renames the current state node by node. Checkpoints depend on the order in which this interns new values. */
  #imageOfCurrent(to: Permutation, into: VectorPair): void {
    for (let node = 0; node < this.#count; node++) {
      into.configuration[to[node]] = this.renaming.local(this.#locals[node], to)
      into.network[to[node]] = this.renaming.mailbox(this.#mailboxes[node], to)
    }
    this.#imageOfOthers(this.#locals, to, into)
  }

  #colours(): Int32Array {
    const colours = new Int32Array(this.#count)
    for (let node = 0; node < this.#count; node++) {
      const { colour, relations } = this.#signatures[node]
      colours[node] = colour
      for (let i = 0; i < this.#fixed.length; i++) {
        const fixed = this.#fixed[i]
        const there = relations[fixed]
        const back = this.#signatures[fixed].relations[node]
        // Pair ids are never negative, so encoding `n` as `-1 - n` avoids clashes with other pairs.
        if (there !== 0) colours[node] = this.#pairs.of(-1 - colours[node], this.#pairs.of(-1 - there, -1 - back))
        else if (back !== 0) colours[node] = this.#pairs.of(-1 - colours[node], -1 - back)
      }
    }
    for (let observer = 0; observer < this.#observers; observer++) {
      const { support, relations } = this.observers.of(observer, this.#locals[this.#count + 1 + observer])
      for (const node of support) colours[node] = this.#pairs.of(-1 - colours[node], -1 - relations[node])
    }
    return colours
  }

  #signatureOf(node: number): NodeSignature {
    const local = this.#locals[node]
    const mailbox = this.#mailboxes[node]
    const place = this.#signatureIndex.get(local, mailbox)
    if (place >= 0) return this.#allSignatures[place]
    const { renaming, nodes } = this
    const here = this.#pairs.of(renaming.erasedLocal(local, -1), renaming.erasedMailbox(mailbox, -1))
    const own = {
      // A node whose role is not symmetric has a colour of its own.
      colour: this.#pairs.of(-1 - here, nodes.classOf[node] < 0 ? -1 - node : nodes.classOf[node]),
      mentioned: renaming.nodesMentionedIn(local, mailbox),
      relations: this.#relationsOf(local, mailbox),
    }
    this.#signatureIndex.add(local, mailbox, this.#allSignatures.push(own) - 1)
    return own
  }

  #relationsOf(local: number, mailbox: number): Int32Array {
    const { renaming } = this
    const inLocal = renaming.localSupport(local)
    const inMailbox = renaming.mailboxSupport(mailbox)
    if (inLocal.length + inMailbox.length === 0) return this.#noRelations
    const relations = new Int32Array(this.#count)
    for (const other of inLocal) relations[other] = 1 + renaming.erasedLocal(local, other)
    for (const other of inMailbox) {
      relations[other] = 1 + this.#pairs.of(relations[other], -2 - renaming.erasedMailbox(mailbox, other))
    }
    return relations
  }

  /** Adds the links that a partition cuts to the relations between nodes. */
  #addPartitionLinks(links: readonly (readonly [from: number, to: number])[]): void {
    for (let node = 0; node < this.#count; node++) {
      const own = this.#signatures[node]
      this.#signatures[node] = { ...own, relations: own.relations.slice() }
    }
    for (const [from, to] of links) {
      const { relations } = this.#signatures[from]
      relations[to] = 1 + this.#pairs.of(relations[to], -1)
    }
  }

  /** Refines the colours by the colours of the other nodes, until they distinguish no more nodes. */
  #refine(colours: Int32Array): Int32Array {
    const count = this.#count
    let classes = new Set(colours).size
    let now = colours
    for (;;) {
      if (classes === count) return now
      const next = new Int32Array(count)
      for (let node = 0; node < count; node++) next[node] = this.#refined(now, node)
      const refined = new Set(next).size
      if (refined === classes) return now
      classes = refined
      now = next
    }
  }

  #refined(colours: Int32Array, node: number): number {
    const count = this.#count
    const terms = this.#terms
    let at = 0
    for (let other = 0; other < count; other++) {
      if (other === node) continue
      const there = this.#signatures[node].relations[other]
      const back = this.#signatures[other].relations[node]
      const both = there === 0 && back === 0 ? 0 : 1 + this.#pairs.of(-1 - there, -1 - back)
      terms[at++] = this.#pairs.of(colours[other], -1 - both)
    }
    terms.sort()
    let colour = colours[node]
    for (const term of terms) colour = this.#pairs.of(-1 - colour, term)
    return colour
  }

  #breakTies(colours: Int32Array): void {
    const open = this.#firstTiedClass(colours)
    if (open === undefined) {
      this.#leaf(colours)
      return
    }
    const tried: number[] = []
    for (const node of open) {
      if (tried.some((other) => this.#isAutomorphism(other, node))) continue
      tried.push(node)
      const individual = colours.slice()
      individual[node] = this.#pairs.of(-1 - colours[node], -1)
      this.#breakTies(this.#refine(individual))
    }
  }

  /**
   * Sorts the nodes by colour.
   *
   * @returns the nodes of the smallest colour in which swapping two nodes changes the state; `undefined` if none
   */
  #firstTiedClass(colours: Int32Array): readonly number[] | undefined {
    const { classes } = this.nodes
    const order = this.#order
    let found: readonly number[] | undefined
    for (let index = 0; index < classes.length; index++) {
      const members = classes[index]
      const start = this.#starts[index]
      const last = start + members.length
      this.#sort(members, start, colours)
      for (let begin = start, end = start; begin < last; begin = end) {
        const colour = colours[order[begin]]
        let alike = true
        for (end = begin + 1; end < last && colours[order[end]] === colour; end++) {
          alike &&= this.#isAutomorphism(order[end - 1], order[end])
        }
        if (!alike && !(found && colours[found[0]] < colour)) found = Array.from(order.subarray(begin, end))
      }
    }
    return found
  }

  /** Sorts the nodes of a class by colour into `#order`. Nodes of the same colour keep their order. */
  #sort(members: readonly number[], start: number, colours: Int32Array): void {
    const order = this.#order
    for (let i = 0; i < members.length; i++) {
      const node = members[i]
      let at = start + i
      for (; at > start && colours[order[at - 1]] > colours[node]; at--) order[at] = order[at - 1]
      order[at] = node
    }
  }

  /** Whether swapping two nodes of the same colour leaves the state unchanged. */
  #isAutomorphism(a: number, b: number): boolean {
    const { renaming } = this
    const locals = this.#locals
    const mailboxes = this.#mailboxes
    const to = this.nodes.exchange(a, b)
    const moved = (1 << a) | (1 << b)
    // If `a` and `b` mention no other node, equal colours mean that they are equal up to ids. Otherwise it suffices to
    // rename `a`, because a swap is its own inverse.
    const { mentioned } = this.#signatures[a]
    if ((mentioned & ~(1 << a)) !== 0) {
      if (renaming.local(locals[a], to) !== locals[b] || renaming.mailbox(mailboxes[a], to) !== mailboxes[b])
        return false
    }
    for (let i = 0; i < this.#referring.length; i++) {
      const node = this.#referring[i]
      if (node === a || node === b || (this.#signatures[node].mentioned & moved) === 0) continue
      if (renaming.local(locals[node], to) !== locals[node]) return false
      if (renaming.mailbox(mailboxes[node], to) !== mailboxes[node]) return false
    }
    for (let observer = 0; observer < this.#observers; observer++) {
      const state = locals[this.#count + 1 + observer]
      const { bits } = this.observers.of(observer, state)
      if ((bits & moved) !== 0 && this.observers.state(observer, state, to) !== state) return false
    }
    const environment = locals[this.#count]
    return renaming.environment(environment, to) === environment
  }

  /** Handles a leaf of the search tree: renames the state by the node order, and keeps it if it is the smallest yet. */
  #leaf(colours: Int32Array): void {
    const to = this.#to
    const order = this.#order
    const { classes } = this.nodes
    let alike = 0
    for (let index = 0; index < classes.length; index++) {
      const members = classes[index]
      const start = this.#starts[index]
      for (let i = 0; i < members.length; i++) {
        to[order[start + i]] = members[i]
        if (i > 0 && colours[order[start + i]] === colours[order[start + i - 1]]) alike |= 1 << members[i]
      }
    }
    if (!this.#found) {
      this.#found = true
      this.#choose(alike)
      this.#imageOfCurrent(to, this)
      return
    }
    const other = { configuration: new Int32Array(this.configuration.length), network: new Int32Array(this.#count) }
    this.#imageOfCurrent(to, other)
    const before = compare(other.configuration, this.configuration) || compare(other.network, this.network)
    if (before >= 0) return
    this.#choose(alike)
    this.configuration.set(other.configuration)
    this.network.set(other.network)
  }

  #choose(alike: number): void {
    this.interchangeable = alike
    for (let node = 0; node < this.#count; node++) this.permutation[node] = this.#to[node]
  }
}

function compare(a: Int32Array, b: Int32Array): number {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i] - b[i]
  return 0
}
