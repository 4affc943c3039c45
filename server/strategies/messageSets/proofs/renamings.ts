/** Renamings of nodes that map the tables onto themselves. Nothing is assumed of machines: all edges are compared. */
import { getOrMake } from '../../../common/util/collections.js'
import type { Model } from '../../../engine/semantics/index.js'
import type { Goal, Pair } from './goals/classes.js'
import type { Lemma } from './proof.js'
import { none } from './tables/localSteps.js'
import { isMessage, type Signal, type Table, type Tables } from './tables/tables.js'
import type { Work } from './work.js'

/** Any subset of the renamings is sound. */
const maxRenamings = 5040

type Mapping = readonly number[]

/** Maps each run through the tables to another one. */
export interface TableRenaming {
  readonly nodes: Mapping
  readonly signals: Mapping
  /** By node. */
  readonly vertices: readonly Mapping[]
}

/** One that also maps the classes of a goal to classes. */
export interface Renaming extends Omit<TableRenaming, 'vertices'> {
  /** By node. */
  readonly ends: readonly Mapping[]
}

/** Tries a swap and a rotation of each role, which generate all its renamings. */
export function* findGenerators(model: Model, tables: Tables): Work<TableRenaming[]> {
  const same = [...model.nodes.keys()]
  const found: TableRenaming[] = []
  for (const role of Object.keys(model.protocol.nodes)) {
    const own = same.filter((node) => model.nodes[node].role === role)
    for (const cycle of [own.slice(0, 2), own].slice(0, own.length - 1)) {
      const nodes = same.map((node) => (cycle.includes(node) ? cycle[(cycle.indexOf(node) + 1) % cycle.length] : node))
      const signals = mapSignals(model, tables.signals, nodes)
      if (!signals) continue
      const vertices: Mapping[] = []
      for (const [node, table] of tables.nodes.entries()) {
        const mapping = yield* mapVertices(table, tables.nodes[nodes[node]], signals)
        if (!mapping) break
        vertices.push(mapping)
      }
      if (vertices.length === nodes.length) found.push({ nodes, signals, vertices })
    }
  }
  return found
}

const isPermutation = (mapping: Mapping): boolean => !mapping.includes(none) && new Set(mapping).size === mapping.length

function mapSignals({ envelopes, values }: Model, signals: readonly Signal[], nodes: Mapping): Mapping | undefined {
  const keyOf = (signal: Signal, names: Mapping) =>
    isMessage(signal)
      ? `${names[signal.from]}>${names[signal.to]} ${values.of(envelopes.all[signal.envelope].sent).name}`
      : `${names[signal.to]} ${signal.budget} ${signal.use}`
  const numbers = new Map(signals.map((signal, index) => [keyOf(signal, [...nodes.keys()]), index]))
  const mapping = signals.map((signal) => numbers.get(keyOf(signal, nodes)) ?? none)
  return isPermutation(mapping) ? mapping : undefined
}

/** Edges with the same cause and messages are matched in their order. */
function* mapVertices(table: Table, image: Table, signals: Mapping): Work<Mapping | undefined> {
  if (table.locals.length !== image.locals.length || table.causes.length !== image.causes.length) return undefined
  const numbers = new Map<string, number>()
  const numberOf = (list: Mapping) => getOrMake(numbers, list.toSorted().join(), () => numbers.size)
  const lists = table.lists.map((list) => numberOf(list.map((message) => signals[message])))
  const imageLists = image.lists.map(numberOf)
  const labelOf = (cause: number, list: number) => (cause + 1) * numbers.size + list
  const mapping = table.locals.map((_, vertex): number => (vertex === 0 ? 0 : none))
  for (const [vertex, renamed] of mapping.entries()) {
    const targets = new Map<number, number[]>()
    for (let edge = image.firstEdges[renamed]; edge < image.firstEdges[renamed + 1]; edge++)
      getOrMake(targets, labelOf(image.causes[edge], imageLists[image.sent[edge]]), () => []).push(image.targets[edge])
    for (let edge = table.firstEdges[vertex]; edge < table.firstEdges[vertex + 1]; edge++) {
      const cause = table.causes[edge] === none ? none : signals[table.causes[edge]]
      const target = targets.get(labelOf(cause, lists[table.sent[edge]]))?.shift()
      if (target === undefined || !extend(mapping, table.targets[edge], target)) return undefined
    }
    yield
  }
  return isPermutation(mapping) ? mapping : undefined
}

/** @returns `false` if `from` has another image already */
function extend(mapping: number[], from: number, to: number): boolean {
  if (mapping[from] === none) mapping[from] = to
  return mapping[from] === to
}

/** The products of those generators that keep the classes of a goal together. The first is the identity. */
export function renamingsOf({ tables, ends, classOf }: Goal, generators: readonly TableRenaming[]): Renaming[] {
  const usable = generators.flatMap(({ nodes, signals, vertices }): Renaming[] => {
    const images = ends.map((own) => own.map(() => none))
    const keepsClasses = vertices.every((mapping, node) =>
      mapping.every(
        (image, vertex) => vertex === 0 || extend(images[node], classOf[node][vertex], classOf[nodes[node]][image]),
      ),
    )
    return keepsClasses && images.every(isPermutation) ? [{ nodes, signals, ends: images }] : []
  })
  const identity = {
    nodes: [...ends.keys()],
    signals: [...tables.signals.keys()],
    ends: ends.map((own) => [...own.keys()]),
  }
  const all = new Map<string, Renaming>([[identity.nodes.join(), identity]])
  for (const first of all.values()) {
    for (const second of usable) {
      const nodes = first.nodes.map((node) => second.nodes[node])
      if (all.has(nodes.join()) || all.size === maxRenamings) continue
      all.set(nodes.join(), {
        nodes,
        signals: first.signals.map((signal) => second.signals[signal]),
        ends: first.ends.map((own, node) => own.map((end) => second.ends[first.nodes[node]][end])),
      })
    }
  }
  return [...all.values()]
}

export const renameLemma = (lemma: Lemma, { nodes, signals, ends }: Renaming): Lemma => ({
  node: nodes[lemma.node],
  sends: lemma.sends.map((signal) => signals[signal]),
  needs: lemma.needs.map((signal) => signals[signal]),
  ends: lemma.ends.map((end) => ends[lemma.node][end]),
  original: lemma,
})

/** If no run ends in a pair, none ends in its renamings. So these are left out. */
export function* withoutRenamedPairs(pairs: readonly Pair[], renamings: readonly Renaming[]): Work<Pair[]> {
  const covered = new Set<string>()
  const kept: Pair[] = []
  for (const pair of pairs) {
    if (covered.has(pair.join())) continue
    kept.push(pair)
    const [node, end, other, otherEnd] = pair
    for (const { nodes, ends } of renamings) {
      const first = `${nodes[node]},${ends[node][end]}`
      const second = `${nodes[other]},${ends[other][otherEnd]}`
      covered.add(nodes[node] < nodes[other] ? `${first},${second}` : `${second},${first}`)
    }
    yield
  }
  return kept
}
