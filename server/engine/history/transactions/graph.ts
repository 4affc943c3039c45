/** A directed graph, with algorithms that take linear time and do not recurse. */
export class Graph<Label> {
  /** By node: where its edges lead. */
  readonly targets: number[][] = []
  /** By node: the labels of its edges. An edge without a label does not count towards the length of a cycle. */
  readonly #labels: (Label | undefined)[][] = []

  /** Adds a node, and returns its number. */
  node(): number {
    this.#labels.push([])
    return this.targets.push([]) - 1
  }

  edge(from: number, to: number, label?: Label): void {
    this.targets[from].push(to)
    this.#labels[from].push(label)
  }

  /** A copy without the edges whose labels fail the test. */
  filtered(keeps: (label: Label) => boolean): Graph<Label> {
    const graph = new Graph<Label>()
    this.targets.forEach((targets, from) => {
      graph.node()
      this.#labels[from].forEach((label, at) => {
        if (label === undefined || keeps(label)) graph.edge(from, targets[at], label)
      })
    })
    return graph
  }

  /** The nodes in topological order (Kahn's algorithm). Nodes on a cycle or after one are missing. */
  sorted(): number[] {
    const blockers = new Int32Array(this.targets.length)
    for (const targets of this.targets) for (const to of targets) blockers[to]++
    const order = [...blockers.keys()].filter((node) => blockers[node] === 0)
    for (const node of order) for (const to of this.targets[node]) if (--blockers[to] === 0) order.push(to)
    return order
  }

  /** The edges of a short cycle; `undefined` if there is no cycle. */
  cycle(): Edge<Label>[] | undefined {
    const isSorted = new Uint8Array(this.targets.length)
    for (const node of this.sorted()) isSorted[node] = 1
    let node = isSorted.indexOf(0)
    if (node < 0) return undefined
    // Every unsorted node has an unsorted predecessor, so walking backwards ends on a cycle.
    const before = new Int32Array(this.targets.length)
    this.targets.forEach((targets, from) => {
      if (!isSorted[from]) for (const to of targets) before[to] = from
    })
    for (const passed = new Set<number>(); !passed.has(node); node = before[node]) passed.add(node)
    const lengthOf = (cycle: readonly Edge<Label>[]) => cycle.filter(({ label }) => label !== undefined).length
    const tried = new Set([node])
    let best = this.#shortestCycle(node)
    while (tried.size < maxStarts) {
      const start = best.find(({ from, label }) => label !== undefined && !tried.has(from))?.from
      if (start === undefined) break
      tried.add(start)
      const cycle = this.#shortestCycle(start)
      if (lengthOf(cycle) < lengthOf(best)) best = cycle
    }
    return best
  }

  /** Breadth-first search with edges of length 0 and 1. @param start lies on a cycle */
  #shortestCycle(start: number): Edge<Label>[] {
    const reachedBy = new Map<number, Edge<Label>>()
    const edgesOf = (from: number) => this.targets[from].map((to, at) => ({ from, to, label: this.#labels[from][at] }))
    for (let level = edgesOf(start); !reachedBy.has(start);) {
      const [near, far] = [level.filter(isFree), level.filter((edge) => !isFree(edge))]
      level = near.length > 0 ? far : []
      const queue = near.length > 0 ? near : far
      for (const edge of queue) {
        if (reachedBy.has(edge.to)) continue
        reachedBy.set(edge.to, edge)
        if (edge.to === start) break
        for (const next of edgesOf(edge.to)) (isFree(next) ? queue : level).push(next)
      }
    }
    const cycle = [reachedBy.get(start)!]
    while (cycle.at(-1)!.from !== start) cycle.push(reachedBy.get(cycle.at(-1)!.from)!)
    return cycle.reverse()
  }
}

export interface Edge<Label> {
  readonly from: number
  readonly to: number
  readonly label: Label | undefined
}

const isFree = ({ label }: Edge<unknown>): boolean => label === undefined

/** From this many nodes of a cycle, the search looks for a shorter one. */
const maxStarts = 16
