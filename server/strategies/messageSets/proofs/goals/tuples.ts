import { getOrMake } from '../../../../common/util/collections.js'
import { hasBit } from '../tables/pairs.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from '../work.js'
import type { DecisionDiagram, EndPair, LocalClass, PathEnd } from './classes.js'

/** Flags for two nodes' classes. `fits`: compatible. `sought`: in some goal tuple. `harmless`: in some other tuple. */
const pairFlag = { fits: 1, sought: 2, harmless: 4 }
const limits = { classes: 5000, branches: 2_000_000 }

/** Enumerates the tuples of one local-state class per node in which all classes are pairwise compatible. */
export class ClassTuples {
  /** The `pairFlag` bits of two classes, indexed by a node, its class, a later node, and that node's class. */
  readonly #pairFlags: Uint8Array[][][] = []
  /** The decision diagram's inner nodes by hash, so that equal subdiagrams are shared. */
  readonly #diagramNodesByHash = new Map<number, Exclude<DecisionDiagram, boolean>[]>()
  #nextDiagramId = 2
  /** The tuple being enumerated, and the row of `#pairFlags` for each of its classes. */
  readonly #tuple: PathEnd[] = []
  readonly #flagsOfCurrentTuple: Uint8Array[][] = []
  /** The union of the `pairFlag` bits of all tuples that the last call of `#filterTuples` tested. */
  #flagsOfLastFilter = 0
  #branchCount = 0

  constructor(
    readonly ends: readonly (readonly PathEnd[])[],
    readonly meter: WorkMeter,
  ) {
    if (ends.flat().length > limits.classes) throw new ProofAbandoned('It tells too many local states apart.')
  }

  *findCompatible(atomsOf: (state: LocalClass) => number[]): Resumable {
    const atoms = this.ends.map((own) => own.map(({ state }) => atomsOf(state)))
    for (const [node, own] of this.ends.entries()) {
      this.#pairFlags.push([])
      for (const { compatible, next } of own) {
        const marks = this.ends.map((others, other) =>
          Uint8Array.from(other > node ? others : [], (end, index) => {
            this.meter.count('tuple')
            // A run has only one last step.
            return !(next && end.next) && atoms[other][index].some((atom) => hasBit(compatible, atom))
              ? pairFlag.fits
              : 0
          }),
        )
        this.#pairFlags[node].push(marks)
        yield
      }
    }
  }

  select(isSought: (tuple: readonly PathEnd[]) => boolean): Resumable<DecisionDiagram> {
    return this.#filterTuples(0, this.#allEnds(), true, isSought)
  }

  /** Splits off the pairs of classes that reach the goal whatever the other nodes do: pairs are easier to refute. */
  *extractPairs(selected: DecisionDiagram): Resumable<{ pairs: EndPair[]; diagram: DecisionDiagram }> {
    const pairs: EndPair[] = []
    for (const [node, byEnd] of this.#pairFlags.entries()) {
      for (let other = node + 1; other < this.ends.length; other++) {
        for (const [end, { [other]: marks }] of byEnd.entries()) {
          for (const otherEnd of marks.keys()) {
            if (marks[otherEnd] !== (pairFlag.fits | pairFlag.sought)) continue
            pairs.push([node, end, other, otherEnd])
            marks[otherEnd] = 0
          }
        }
      }
    }
    return {
      pairs,
      diagram: pairs.length > 0 ? yield* this.#filterTuples(0, this.#allEnds(), selected, () => true) : selected,
    }
  }

  #allEnds(): number[][] {
    return this.ends.map((own) => [...own.keys()])
  }

  /**
   * The compatible tuples of a diagram that extend the current one from `node` on, and pass a test. Marks their pairs.
   *
   * @param choices for this node and each later one, the classes that are compatible with the current prefix
   */
  *#filterTuples(
    node: number,
    choices: number[][],
    among: DecisionDiagram,
    test: (tuple: readonly PathEnd[]) => boolean,
  ): Resumable<DecisionDiagram> {
    const children = new Array<DecisionDiagram>(this.ends[node].length).fill(false)
    const later = choices.slice(1)
    let found = 0
    for (const end of choices[0]) {
      const rest = typeof among === 'object' && among.node === node ? among.children[end] : among
      if (rest === false) continue
      this.#tuple[node] = this.ends[node][end]
      if (later.length === 0) {
        children[end] = test(this.#tuple)
        this.#flagsOfLastFilter = children[end] ? pairFlag.sought : pairFlag.harmless
      } else {
        const rows = this.#pairFlags[node][end]
        this.#flagsOfCurrentTuple[node] = rows
        const compatible = later.map((ends, at) => ends.filter((each) => rows[node + 1 + at][each] !== 0))
        children[end] = yield* this.#filterTuples(node + 1, compatible, rest, test)
      }
      for (let other = 0; other < node; other++) this.#flagsOfCurrentTuple[other][node][end] |= this.#flagsOfLastFilter
      found |= this.#flagsOfLastFilter
    }
    this.#flagsOfLastFilter = found
    this.meter.count('tuple', children.length)
    if (this.meter.isPauseDue()) yield
    return this.#internDiagramNode(node, children)
  }

  #internDiagramNode(node: number, children: readonly DecisionDiagram[]): DecisionDiagram {
    if (children.every((child) => child === children[0])) return children[0]
    let hash = node
    for (const child of children) hash = (Math.imul(hash, 1_000_003) + idOf(child)) & 0x3fffffff
    const alike = getOrMake(this.#diagramNodesByHash, hash, () => [])
    const known = alike.find((each) => each.node === node && each.children.every((child, at) => child === children[at]))
    if (known) return known
    this.#branchCount += children.length
    if (this.#branchCount > limits.branches) throw new ProofAbandoned('Its decision diagram is too large.')
    const decision = { id: this.#nextDiagramId++, node, children }
    alike.push(decision)
    return decision
  }
}

const idOf = (diagram: DecisionDiagram): number => (typeof diagram === 'object' ? diagram.id : Number(diagram))
