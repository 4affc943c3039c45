/** The open `explore` sessions (walks) of a kernel, and the protocols from which new ones can start. */

import { isProtocol, type Protocol } from '../../../../protocols/model/index.js'
import type { WalkAnswer, WalkRequest } from '../../../common/report/exploring/exploring.js'
import { errorMessage } from '../../../common/util/errors.js'
import { holdingPatches, inTask } from '../../../engine/confinement/index.js'
import { adapted, breakFrom, readGoal, Walk } from '../../../tools/explorer/index.js'
import type { Exports } from '../modules/packages.js'

/** Largest number of remembered protocols. The latest protocols of the notebook are among them. */
const maxProtocols = 100
/** Maximum number of open `explore` sessions. The oldest are closed first. */
const maxWalks = 50

interface Open {
  readonly walk: Walk
  /** Stops the running search. */
  stop?: AbortController
}

export class Walks {
  /** Remembered protocols, the newest last. */
  #protocols: Protocol[] = []
  /** What the calls of each cell have got in its latest run, until a walk has been adapted to that. */
  readonly #subjects = new Map<string, readonly unknown[]>()
  readonly #open = new Map<string, Open>()
  /** Prefix of the ids of `explore` sessions. It differs from kernel to kernel. */
  readonly #kernel = `${process.pid.toString(36)}${Date.now().toString(36)}`
  #count = 0

  /** @param names returns the values that all cells declare, by name, because a walk's conditions may use them */
  constructor(readonly names: () => Exports) {}

  /** Remembers a value if it is a protocol. */
  remember(value: unknown): void {
    if (!isProtocol(value)) return
    this.#protocols = [...this.#protocols.filter((known) => known !== value), value].slice(-maxProtocols)
  }

  /** @param subjects the list may still grow */
  ran(cell: string, subjects: readonly unknown[]): void {
    this.#subjects.set(cell, subjects)
  }

  /** Registers an `explore` session. @returns the id by which requests refer to it */
  add(walk: Walk): string {
    const id = `${this.#kernel}-${++this.#count}`
    this.#open.set(id, { walk })
    for (const oldest of this.#open.keys()) if (this.#open.size > maxWalks) this.#open.delete(oldest)
    return id
  }

  /** Stops all searches. */
  interrupt(): void {
    for (const { stop } of this.#open.values()) stop?.abort()
  }

  async answer(request: WalkRequest): Promise<WalkAnswer> {
    try {
      return await inTask(() => {
        if (request.do === 'adapt') return this.#adapt(request)
        return request.do === 'open' ? this.#begin(request, this.#protocols) : this.#perform(request)
      })
    } catch (error) {
      // Return errors from machines and conditions as an answer, so that the author sees them.
      return { fault: errorMessage(error) }
    }
  }

  /**
   * Begins a walk along a trace. If several protocols have the name, the walk uses the one that can take most steps of
   * the trace, and the newest of these.
   */
  #begin(
    { protocol: name, trace, steps = trace?.steps.length ?? 0 }: Omit<WalkRequest & { do: 'open' }, 'do'>,
    protocols: readonly Protocol[],
  ): WalkAnswer {
    let best: { walk: Walk; taken: number } | undefined
    for (const protocol of protocols.filter((known) => known.name === name).reverse()) {
      const { walk, taken } = trace ? Walk.following(protocol, trace, steps) : { walk: new Walk(protocol), taken: 0 }
      if (!best || taken > best.taken) best = { walk, taken }
      if (taken === steps) break
    }
    if (!best) return { gone: `The kernel does not know the protocol "${name}". Run the cell that checks it.` }
    const { walk, taken } = best
    const exploration = walk.exploration(this.add(walk))
    if (taken === steps) return { exploration }
    const { text } = trace!.steps[taken]
    const why = trace!.simulated
      ? 'goes beyond the declared model'
      : 'is no longer possible, because the protocol has changed'
    return { exploration, said: `Step ${taken + 1} of the trace ${why}: ${text}.`, failed: true }
  }

  #adapt({ protocol: name, trace, call }: WalkRequest & { do: 'adapt' }): WalkAnswer {
    const all = (this.#subjects.get(call!.cell) ?? []).filter(isProtocol)
    // The only protocol of a cell may have been renamed.
    const named = all.length === 1 ? all : all.filter((each) => each.name === name)
    // The next run of the cell may fail before it gets here.
    this.#subjects.delete(call!.cell)
    const protocol = named[call!.nth] ?? named.at(-1)
    if (!protocol) return { gone: `The cell no longer has the protocol "${name}".` }
    // A simulated step that the model lacks would look like the effect of an edit.
    if (trace.simulated) return this.#begin({ protocol: protocol.name, trace }, [protocol])
    const { walk, changed } = adapted(protocol, trace)
    return { exploration: walk.exploration(this.add(walk)), ...(changed && { changed }) }
  }

  async #perform(request: Extract<WalkRequest, { walk: string }>): Promise<WalkAnswer> {
    const id = request.walk
    const open = this.#open.get(id)
    if (!open) return { gone: 'The kernel no longer knows this walk. Run the cell again.' }
    const { walk } = open
    switch (request.do) {
      case 'choose':
        if (request.at !== walk.at)
          return { exploration: walk.exploration(id), said: 'The walk has moved on in the meantime. Choose again.' }
        walk.choose(request.action)
        break
      case 'begin':
        walk.begin(request.start)
        break
      case 'undo':
        walk.undo()
        break
      case 'redo':
        walk.redo()
        break
      case 'go':
        walk.goTo(request.moment)
        break
      case 'bookmark':
        walk.bookmark(request.moment, request.name.trim())
        break
      case 'reach': {
        const signal = beginSearch(open)
        const goal = readGoal(request.condition, walk.protocol, this.names())
        const { steps, text } = await walk.reach(goal, { faults: request.faults, signal })
        return { exploration: await inTask(() => walk.exploration(id)), said: text, failed: steps === undefined }
      }
      case 'break': {
        const { found, text } = await holdingPatches(() => breakFrom(walk, beginSearch(open)))
        return { exploration: await inTask(() => walk.exploration(id)), said: text, ...(found && { found }) }
      }
      case 'map':
        return { exploration: walk.exploration(id), map: walk.map(request.depth, request.faults) }
      case 'goToState': {
        const found = await walk.goToState(request.state, { faults: request.faults })
        const exploration = await inTask(() => walk.exploration(id))
        return found ? { exploration } : { exploration, said: 'That state cannot be reached from here.', failed: true }
      }
      case 'stop':
        open.stop?.abort()
        break
      case 'close':
        open.stop?.abort()
        this.#open.delete(id)
        break
    }
    return { exploration: walk.exploration(id) }
  }
}

/** Stops the search that is running. */
function beginSearch(open: Open): AbortSignal {
  open.stop?.abort()
  open.stop = new AbortController()
  return open.stop.signal
}
