/**
 * Computes the representative of an orbit: the canonical form shared by a state and all its renamings.
 * Each node gets a colour, which depends on its local state and mailbox with ids erased, and on how other nodes refer
 * to it. Colours are refined by the other nodes' colours until they are stable. They do not depend on names, so if the
 * nodes of each role have distinct colours, sorting by colour gives the same vectors for every state of the orbit.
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
  /** Bit set of the nodes whose ids occur in the local state or mailbox. Includes a mailbox's own receiver. */
  readonly mentioned: number
  /** For each node, an id for the pattern in which that node's name occurs here; 0 if the name does not occur. */
  readonly relations: Int32Array
}

export class Canonicaliser {
  /** Vectors of the representative that {@link of} has found. */
  readonly configuration: Int32Array
  readonly network: Int32Array
  /** Bit set of the nodes that can be swapped with the previous node of their role, leaving the state unchanged. */
  interchangeable = 0
  /** The renaming that leads to the representative. */
  readonly permutation: number[] = []
  readonly #pairIds = new NumberedPairs()
  /** Index in `#allSignatures` for each pair of a local state and a mailbox. */
  readonly #signatureIndex = new PairMemo()
  readonly #allSignatures: NodeSignature[] = []
  readonly #nodeCount: number
  readonly #observerCount: number
  /** Name-independent description of each node in the current state. */
  readonly #signatures: NodeSignature[]
  /** Nodes whose local state or mailbox contains ids of other nodes. */
  readonly #referringNodes: number[] = []
  readonly #noRelations: Int32Array
  readonly #neighbourColourIds: Int32Array
  /** The nodes of each symmetric role, sorted by colour, one role after the other. */
  readonly #nodesByColour: Int32Array
  /** Index in `#nodesByColour` at which each symmetric role starts. */
  readonly #classStarts: readonly number[]
  readonly #candidatePermutation: number[]
  /** Nodes whose role is not symmetric. */
  readonly #asymmetricNodes: readonly number[]
  #locals: Int32Array
  #mailboxes: Int32Array
  #hasCandidate = false

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
    readonly observers: RenamedObservers,
  ) {
    this.#observerCount = model.observers.all.length
    this.#nodeCount = model.nodes.length
    this.configuration = new Int32Array(model.width)
    this.network = new Int32Array(this.#nodeCount)
    this.#noRelations = new Int32Array(this.#nodeCount)
    this.#signatures = model.nodes.map(() => ({ colour: 0, mentioned: 0, relations: this.#noRelations }))
    this.#neighbourColourIds = new Int32Array(this.#nodeCount - 1)
    this.#nodesByColour = new Int32Array(this.#nodeCount)
    let start = 0
    this.#classStarts = nodes.classes.map(({ length }) => (start += length) - length)
    this.#candidatePermutation = model.nodes.map((_, node) => node)
    this.#asymmetricNodes = model.nodes.flatMap((_, node) => (nodes.classOf[node] < 0 ? [node] : []))
    this.#locals = this.configuration
    this.#mailboxes = this.network
  }

  get bytes(): number {
    return this.#pairIds.bytes + this.#signatureIndex.bytes + this.#allSignatures.length * (64 + 4 * this.#nodeCount)
  }

  /** Finds the representative of a state. The given vectors do not change. */
  of(configuration: Int32Array, network: Int32Array): void {
    this.#locals = configuration
    this.#mailboxes = network
    this.#hasCandidate = false
    const count = this.#nodeCount
    const inForce = this.model.environment.at(configuration[count], slot.partition)
    this.#referringNodes.length = 0
    for (let node = 0; node < count; node++) {
      const own = this.#signatureOf(node)
      this.#signatures[node] = own
      if ((own.mentioned & ~(1 << node)) !== 0) this.#referringNodes.push(node)
    }
    if (inForce !== 0) this.#addPartitionLinks(this.model.partitions[inForce - 1].links)
    const colours = this.#initialColours()
    // The initial colours often suffice, which saves the refinement.
    const open = this.#firstTiedClass(colours)
    if (open) this.#breakTies(this.#refineColours(colours))
    else this.#visitLeaf(colours)
  }

  /** Renames the nodes in a state by the permutation `to`, and writes the result to `into`. */
  image(configuration: Int32Array, network: Int32Array, to: Permutation, into: VectorPair): void {
    this.imageOfConfiguration(configuration, to, into)
    for (let node = 0; node < this.#nodeCount; node++) into.network[to[node]] = this.renaming.mailbox(network[node], to)
  }

  /** Like {@link image}, but leaves out the mailboxes. */
  imageOfConfiguration(configuration: Int32Array, to: Permutation, into: VectorPair): void {
    const { renaming } = this
    for (let node = 0; node < this.#nodeCount; node++) {
      into.configuration[to[node]] = renaming.local(configuration[node], to)
    }
    this.#renameEnvironmentAndObservers(configuration, to, into)
  }

  #renameEnvironmentAndObservers(configuration: Int32Array, to: Permutation, into: VectorPair): void {
    into.configuration[this.#nodeCount] = this.renaming.environment(configuration[this.#nodeCount], to)
    for (let observer = 0; observer < this.#observerCount; observer++) {
      const at = this.#nodeCount + 1 + observer
      into.configuration[at] = this.observers.state(observer, configuration[at], to)
    }
  }

  /** Renames the current state node by node. Checkpoints depend on the order in which this interns new values. */
  #renameCurrentState(to: Permutation, into: VectorPair): void {
    for (let node = 0; node < this.#nodeCount; node++) {
      into.configuration[to[node]] = this.renaming.local(this.#locals[node], to)
      into.network[to[node]] = this.renaming.mailbox(this.#mailboxes[node], to)
    }
    this.#renameEnvironmentAndObservers(this.#locals, to, into)
  }

  #initialColours(): Int32Array {
    const colours = new Int32Array(this.#nodeCount)
    for (let node = 0; node < this.#nodeCount; node++) {
      const { colour, relations } = this.#signatures[node]
      colours[node] = colour
      for (let i = 0; i < this.#asymmetricNodes.length; i++) {
        const fixed = this.#asymmetricNodes[i]
        const there = relations[fixed]
        const back = this.#signatures[fixed].relations[node]
        // Ids from `#pairIds` are never negative, so encoding `n` as `-1 - n` avoids clashes with other keys.
        if (there !== 0) colours[node] = this.#pairIds.of(-1 - colours[node], this.#pairIds.of(-1 - there, -1 - back))
        else if (back !== 0) colours[node] = this.#pairIds.of(-1 - colours[node], -1 - back)
      }
    }
    for (let observer = 0; observer < this.#observerCount; observer++) {
      const { support, relations } = this.observers.of(observer, this.#locals[this.#nodeCount + 1 + observer])
      for (const node of support) colours[node] = this.#pairIds.of(-1 - colours[node], -1 - relations[node])
    }
    return colours
  }

  #signatureOf(node: number): NodeSignature {
    const local = this.#locals[node]
    const mailbox = this.#mailboxes[node]
    const place = this.#signatureIndex.get(local, mailbox)
    if (place >= 0) return this.#allSignatures[place]
    const { renaming, nodes } = this
    const here = this.#pairIds.of(renaming.erasedLocal(local, -1), renaming.erasedMailbox(mailbox, -1))
    const own = {
      // A node whose role is not symmetric has a colour of its own.
      colour: this.#pairIds.of(-1 - here, nodes.classOf[node] < 0 ? -1 - node : nodes.classOf[node]),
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
    const relations = new Int32Array(this.#nodeCount)
    for (const other of inLocal) relations[other] = 1 + renaming.erasedLocal(local, other)
    for (const other of inMailbox) {
      relations[other] = 1 + this.#pairIds.of(relations[other], -2 - renaming.erasedMailbox(mailbox, other))
    }
    return relations
  }

  /** Adds the links that a partition cuts to the relations between nodes. */
  #addPartitionLinks(links: readonly (readonly [from: number, to: number])[]): void {
    for (let node = 0; node < this.#nodeCount; node++) {
      const own = this.#signatures[node]
      this.#signatures[node] = { ...own, relations: own.relations.slice() }
    }
    for (const [from, to] of links) {
      const { relations } = this.#signatures[from]
      relations[to] = 1 + this.#pairIds.of(relations[to], -1)
    }
  }

  /** Refines the colours by the colours of the other nodes, until they distinguish no more nodes. */
  #refineColours(colours: Int32Array): Int32Array {
    const count = this.#nodeCount
    let classes = new Set(colours).size
    let now = colours
    for (;;) {
      if (classes === count) return now
      const next = new Int32Array(count)
      for (let node = 0; node < count; node++) next[node] = this.#refinedColourOf(now, node)
      const refined = new Set(next).size
      if (refined === classes) return now
      classes = refined
      now = next
    }
  }

  #refinedColourOf(colours: Int32Array, node: number): number {
    const count = this.#nodeCount
    const terms = this.#neighbourColourIds
    let at = 0
    for (let other = 0; other < count; other++) {
      if (other === node) continue
      const there = this.#signatures[node].relations[other]
      const back = this.#signatures[other].relations[node]
      const both = there === 0 && back === 0 ? 0 : 1 + this.#pairIds.of(-1 - there, -1 - back)
      terms[at++] = this.#pairIds.of(colours[other], -1 - both)
    }
    terms.sort()
    let colour = colours[node]
    for (const term of terms) colour = this.#pairIds.of(-1 - colour, term)
    return colour
  }

  #breakTies(colours: Int32Array): void {
    const open = this.#firstTiedClass(colours)
    if (open === undefined) {
      this.#visitLeaf(colours)
      return
    }
    const tried: number[] = []
    for (const node of open) {
      if (tried.some((other) => this.#isAutomorphism(other, node))) continue
      tried.push(node)
      const individual = colours.slice()
      individual[node] = this.#pairIds.of(-1 - colours[node], -1)
      this.#breakTies(this.#refineColours(individual))
    }
  }

  /**
   * Sorts the nodes by colour.
   *
   * @returns the nodes of the smallest colour in which swapping two nodes changes the state; `undefined` if none
   */
  #firstTiedClass(colours: Int32Array): readonly number[] | undefined {
    const { classes } = this.nodes
    const order = this.#nodesByColour
    let found: readonly number[] | undefined
    for (let index = 0; index < classes.length; index++) {
      const members = classes[index]
      const start = this.#classStarts[index]
      const last = start + members.length
      this.#sortByColour(members, start, colours)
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

  /** Sorts the nodes of a role into `#nodesByColour`. Nodes of the same colour keep their order. */
  #sortByColour(members: readonly number[], start: number, colours: Int32Array): void {
    const order = this.#nodesByColour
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
    for (let i = 0; i < this.#referringNodes.length; i++) {
      const node = this.#referringNodes[i]
      if (node === a || node === b || (this.#signatures[node].mentioned & moved) === 0) continue
      if (renaming.local(locals[node], to) !== locals[node]) return false
      if (renaming.mailbox(mailboxes[node], to) !== mailboxes[node]) return false
    }
    for (let observer = 0; observer < this.#observerCount; observer++) {
      const state = locals[this.#nodeCount + 1 + observer]
      const { bits } = this.observers.of(observer, state)
      if ((bits & moved) !== 0 && this.observers.state(observer, state, to) !== state) return false
    }
    const environment = locals[this.#nodeCount]
    return renaming.environment(environment, to) === environment
  }

  /** Handles a leaf of the search tree: renames the state by colour order, and keeps the smallest result so far. */
  #visitLeaf(colours: Int32Array): void {
    const to = this.#candidatePermutation
    const order = this.#nodesByColour
    const { classes } = this.nodes
    let alike = 0
    for (let index = 0; index < classes.length; index++) {
      const members = classes[index]
      const start = this.#classStarts[index]
      for (let i = 0; i < members.length; i++) {
        to[order[start + i]] = members[i]
        if (i > 0 && colours[order[start + i]] === colours[order[start + i - 1]]) alike |= 1 << members[i]
      }
    }
    if (!this.#hasCandidate) {
      this.#hasCandidate = true
      this.#adoptCandidate(alike)
      this.#renameCurrentState(to, this)
      return
    }
    const other = { configuration: new Int32Array(this.configuration.length), network: new Int32Array(this.#nodeCount) }
    this.#renameCurrentState(to, other)
    const before = compare(other.configuration, this.configuration) || compare(other.network, this.network)
    if (before >= 0) return
    this.#adoptCandidate(alike)
    this.configuration.set(other.configuration)
    this.network.set(other.network)
  }

  #adoptCandidate(alike: number): void {
    this.interchangeable = alike
    for (let node = 0; node < this.#nodeCount; node++) this.permutation[node] = this.#candidatePermutation[node]
  }
}

function compare(a: Int32Array, b: Int32Array): number {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i] - b[i]
  return 0
}
