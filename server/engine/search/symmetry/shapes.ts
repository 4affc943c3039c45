/** Describes and renames the values of state components for the core; see core/assembly/symmetry/shapes.ts. */

import { mixPair } from '../../interning/index.js'
import { emptyMailbox, slot } from '../../semantics/index.js'
import { hashOf, ValueHashes } from '../contentRuns/valueHashes.js'
import { field, type RenameArguments } from '../core/coreMemory.js'
import { type InterningJournal, StepMismatch } from '../core/journal.js'
import type { MoveLists } from '../core/moveLists.js'
import { NumberedPairs } from '../reductions/numbered.js'
import { type PartKind, RenamedParts } from './renamedParts.js'
import { keyWithIdsErased } from './renamedValues.js'
import type { Permutation } from './symmetricNodes.js'
import type { Symmetry } from './symmetry.js'

export class ValueShapes {
  /** The symmetric nodes, in the core's numbering. */
  readonly #symmetricNodes: readonly number[]
  readonly #renamers: readonly ComponentRenamer[]
  readonly #hashes: ValueHashes
  readonly #orbitIds = new NumberedPairs()
  /** Addresses of the core's hash tables that cache the descriptions and the renamings of values. */
  readonly #shapeTableAddress: number
  readonly #renamingTableAddress: number
  /** The 32-bit words that tell the core which nodes are interchangeable. */
  readonly #setupWords: number[]
  readonly #journalWriters: Record<'shape' | 'image', ReturnType<InterningJournal['registerKind']>>

  constructor(
    readonly symmetry: Symmetry,
    readonly moves: MoveLists,
  ) {
    const { memory, components } = moves
    const { classes } = symmetry.nodes
    const nodes = classes.flat()
    this.#symmetricNodes = nodes
    this.#renamers = componentRenamersOf(symmetry)
    this.#hashes = new ValueHashes(symmetry.model)
    this.#shapeTableAddress = memory.createMemo()
    this.#renamingTableAddress = memory.createMemo()
    const firsts = packNibbles(classes.flatMap((members) => members.map(() => nodes.indexOf(members[0]))))
    const places = nodes.flatMap((node) => [node, components.width + node])
    this.#setupWords = [...firsts, nodes.length, this.#shapeTableAddress, this.#renamingTableAddress, ...places]
    memory.set(field.symmetry, memory.store(this.#setupWords))
    this.#journalWriters = {
      shape: moves.journal.registerKind(([component, number]) => {
        if (!memory.core.memoGet(this.#shapeTableAddress, component, number, 0)) this.describe(component, number)
      }),
      image: moves.journal.registerKind(([component, number, toLow, toHigh, image]) => {
        if (this.#renameValue(component, number, toLow, toHigh).image !== image) throw new StepMismatch()
      }),
    }
  }

  /** @throws StepMismatch if the restored checkpoint has different sets of interchangeable nodes */
  restore(): void {
    const { memory } = this.moves
    const address = memory.get(field.symmetry)
    if (this.#setupWords.some((word, index) => memory.at(address + 4 * index) !== (word | 0))) throw new StepMismatch()
    memory.core.forgetShapes()
  }

  /** Tells the core how node ids occur in a component's value. See `describe` in assembly/imports.ts. */
  describe(component: number, number: number): number {
    const { memory, components } = this.moves
    const value = components.modelIdOf(component, number)
    const parts = this.#renamers[component]
    const owner = this.#symmetricNodes.indexOf(parts.own)
    const cells = parts.cells(value).filter((cell) => cell !== 0)
    // Nodes are sorted by these hashes, so a hash may depend on a value's owner only if the owner is never renamed.
    const place = owner < 0 ? component : -1 - parts.kind
    const weightOf = (cell: number, at: number) =>
      mixPair(place, parts.weight(value, at === 0 && owner >= 0 ? -1 : 31 - Math.clz32(cell)))
    const shape = memory.store([
      ...packNibbles(this.#symmetricNodes.map((node) => 1 + cells.findIndex((cell) => (cell & (1 << node)) !== 0))),
      ...this.#hashOf(component, value),
      this.#orbitIds.of(parts.kind, parts.root(value)),
      owner,
      Number(component >= components.width),
      ...cells.map(weightOf),
    ])
    memory.memoSet(this.#shapeTableAddress, component, number, 0, shape)
    this.#journalWriters.shape([component, number])
    return shape
  }

  /** Renames the nodes in a component's value, at the core's request. See `rename` in assembly/imports.ts. */
  rename(...[component, number, toLow, toHigh, family, low, high]: RenameArguments): number {
    const { place, image } = this.#renameValue(component, number, toLow, toHigh)
    this.#journalWriters.image([component, number, toLow, toHigh, image])
    return this.moves.record(place, image, [this.#renamingTableAddress, family, low, high])
  }

  /** @returns the component that holds the renamed value, and the value's id in the model */
  #renameValue(component: number, number: number, toLow: number, toHigh: number): { place: number; image: number } {
    const { own, renamed } = this.#renamers[component]
    const to = this.symmetry.model.nodes.map((_, node) => node)
    this.#symmetricNodes.forEach((node, at) => {
      to[node] = this.#symmetricNodes[((at < 8 ? toLow : toHigh) >>> (4 * (at % 8))) & 15]
    })
    const image = renamed(this.moves.components.modelIdOf(component, number), to)
    return { place: own < 0 ? component : component - own + to[own], image }
  }

  /** Content hash of a value. Renamable observer states have a hash too, because they contain no interned ids. */
  #hashOf(component: number, value: number): readonly number[] {
    const { all, first } = this.symmetry.model.observers
    const content = all[component - first]?.content(value)
    return content ? hashOf(keyWithIdsErased(content, () => undefined)) : this.#hashes.of(component, value)
  }
}

/** Packs up to 16 items of 4 bits each into two 32-bit words. */
function packNibbles(items: readonly number[]): readonly [low: number, high: number] {
  const wordOf = (half: readonly number[]) => half.reduce((word, item, at) => word | (item << (4 * at)), 0)
  return [wordOf(items.slice(0, 8)), wordOf(items.slice(8))]
}

/** Renaming operations for the values of one state component. */
interface ComponentRenamer {
  /** Index of the node that owns the component; -1 if there is none. */
  readonly own: number
  /** A code that is equal for components whose values can be renamings of each other. */
  readonly kind: number
  /** The sets of nodes that can be swapped without changing the value, as bit masks. See {@link RenamedParts.cells}. */
  cells(value: number): readonly number[]
  /** The id of the value that represents all renamings of `value`. See {@link RenamedParts.root}. */
  root(value: number): number
  /** Hash of a value with ids erased. @param marked node whose id gets a distinct placeholder; -1 for none */
  weight(value: number, marked: number): number
  renamed(value: number, to: Permutation): number
}

/** Renaming operations for each component of a state: local states, environment, observers and mailboxes. */
function componentRenamersOf(symmetry: Symmetry): readonly ComponentRenamer[] {
  const { nodes, observers } = symmetry.model
  return [
    ...nodes.map((_, node) => localStates(symmetry, node)),
    environment(symmetry),
    ...observers.all.map((_, observer) => observerStates(symmetry, observer)),
    ...nodes.map((_, node) => mailboxes(symmetry, node)),
  ]
}

const componentKinds = { local: 0, mailbox: 1, environment: 2, firstObserver: 3 } as const

const localStates = ({ renaming }: Symmetry, own: number): ComponentRenamer => ({
  own,
  kind: componentKinds.local,
  cells: (local) => renaming.locals.cells(local),
  root: (local) => renaming.locals.root(local),
  weight: (local, marked) => renaming.localHash(local, marked),
  renamed: (local, to) => renaming.local(local, to),
})

const mailboxes = ({ renaming, nodes }: Symmetry, own: number): ComponentRenamer => ({
  own,
  kind: componentKinds.mailbox,
  // All nodes share the empty mailbox, but the core gives it a separate id for each node.
  cells: (mailbox) =>
    mailbox === emptyMailbox ? [nodes.classOf[own] < 0 ? 0 : 1 << own] : renaming.mailboxes.cells(mailbox),
  root: (mailbox) => (mailbox === emptyMailbox ? mailbox : renaming.mailboxes.root(mailbox)),
  weight: (mailbox, marked) => renaming.mailboxHash(mailbox, marked),
  renamed: (mailbox, to) => renaming.mailbox(mailbox, to),
})

/** Renames the environment's state, which mentions nodes as crashed, in a partition's links and in input budgets. */
function environment(symmetry: Symmetry): ComponentRenamer {
  const { model, nodes, renaming } = symmetry
  const linksOf = (value: number) => model.partitions[model.environment.at(value, slot.partition) - 1]?.links ?? []
  const cutAt = (value: number, node: number, end: number) => linksOf(value).filter((link) => link[end] === node).length
  const budgetsOf = (node: number) => renaming.inputs.budgets.filter((budget) => budget.nodes.includes(node))
  const leftFor = (value: number, node: number) =>
    budgetsOf(node)
      .map((budget) => model.environment.at(value, budget.slot))
      .sort()
  const isDown = (value: number, node: number) => model.environment.isDown(value, node)
  return unownedComponent(symmetry, componentKinds.environment, {
    others: (value) =>
      nodes.classes
        .flat()
        .filter(
          (node) =>
            isDown(value, node) || budgetsOf(node).length > 0 || linksOf(value).some((link) => link.includes(node)),
        ),
    label: (value, node) =>
      [cutAt(value, node, 0), cutAt(value, node, 1), ...leftFor(value, node)].join(' ') +
      (isDown(value, node) ? ' down' : ''),
    renamed: (value, to) => renaming.environment(value, to),
  })
}

function observerStates(symmetry: Symmetry, observer: number): ComponentRenamer {
  const { observers } = symmetry
  return unownedComponent(symmetry, componentKinds.firstObserver + observer, {
    others: (state) => observers.of(observer, state).support,
    label: (state, node) => observers.texts.at(observers.of(observer, state).relations[node]),
    renamed: (state, to) => observers.state(observer, state, to),
  })
}

function unownedComponent({ nodes }: Symmetry, kind: number, values: Omit<PartKind, 'own'>): ComponentRenamer {
  const parts = new RenamedParts({ ...values, own: () => -1 }, nodes)
  return {
    own: -1,
    kind,
    cells: (value) => parts.cells(value),
    root: (value) => parts.root(value),
    weight: (value, marked) => hashOf(values.label(value, marked))[0],
    renamed: (value, to) => parts.of(value, to),
  }
}
