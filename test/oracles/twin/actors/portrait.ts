/** Describes a tree of actors as text. Two trees have the same text if they differ at most in generated ids. */
import type { EventObject } from 'xstate'

/** What a program can read of an actor. */
export interface Facts {
  readonly id: string
  readonly status: string
  readonly value?: unknown
  readonly context?: unknown
  readonly output?: unknown
  readonly error?: unknown
  readonly children?: object
  /** The node's own machine has none. */
  readonly parent?: object | undefined
}

/** Something that may happen to an actor: a timer that fires, or an outcome of a promise, callback or observable. */
export interface Possible {
  readonly owner: object
  readonly kind: 'timer' | 'resolves' | 'rejects' | 'hangs' | 'sends'
  readonly value?: unknown
  /** Receiver of a timer's event: an actor, or the id of a node. */
  readonly to?: unknown
}

/** A node after a step. */
export interface Scene {
  readonly root: object
  readonly sent: readonly EventObject[]
  readonly observed: readonly unknown[]
  readonly possible: readonly Possible[]
  /** @returns one object for all references to an actor; `undefined` if the value is none */
  actorOf(value: object): object | undefined
  factsOf(actor: object): Facts
}

export interface Portrait {
  readonly tree: string
  readonly sent: string
  readonly observed: string
  /** In the order of the scene. */
  readonly possible: readonly string[]
}

export function portraitOf(scene: Scene): Portrait {
  const painter = new Painter(scene, [], [])
  return {
    tree: painter.text(scene.root),
    sent: painter.copy().text(scene.sent),
    observed: painter.copy(true).text(scene.observed),
    // Their order means nothing, so each starts from the numbers of the tree.
    possible: scene.possible.map(({ owner, kind, value, to }) => painter.copy().text([owner, kind, value, to])),
  }
}

/** XState puts this before the error of a guard. The product reports the error itself, with its line. */
const ofGuard = /^Unable to evaluate guard .*\n/

/** Numbers actors and generated ids in the order in which it meets them. */
class Painter {
  constructor(
    readonly scene: Scene,
    readonly actors: object[],
    readonly ids: string[],
    /** Shows only the ids of actors, which may be gone. */
    readonly isShallow = false,
  ) {}

  copy(isShallow = false): Painter {
    return new Painter(this.scene, [...this.actors], [...this.ids], isShallow)
  }

  text(value: unknown): string {
    if (typeof value === 'string') return `'${value.replace(/x:\d+/g, (id) => `x:${numberIn(this.ids, id)}`)}'`
    if (typeof value !== 'object' || value === null) return String(value)
    if (Array.isArray(value)) return `[${value.map((item) => this.text(item)).join(', ')}]`
    if (value instanceof Error) return `Error(${this.text(value.message.replace(ofGuard, ''))})`
    if (this.isShallow && 'id' in value) return this.text(value.id)
    const actor = this.scene.actorOf(value)
    if (!actor && 'snapshot' in value) {
      const { type, snapshot } = value as { type: string; snapshot: Facts }
      return this.text([type, snapshot.status, snapshot.value, snapshot.context])
    }
    if (!actor) return this.#fields(Object.entries(value))
    const isNew = !this.actors.includes(actor)
    const name = `@${numberIn(this.actors, actor)}`
    if (!isNew) return name
    const { id, status, value: state, context, output, error, children, parent } = this.scene.factsOf(actor)
    const facts = { id, status, state, context, output, error, children, parent }
    return name + this.#fields(Object.entries(facts).filter(([, fact]) => fact !== undefined))
  }

  #fields(entries: readonly [string, unknown][]): string {
    return `{${entries.map(([key, part]) => `${key.includes(':') ? this.text(key) : key}: ${this.text(part)}`).join(', ')}}`
  }
}

const numberIn = <T>(list: T[], item: T): number => (list.includes(item) ? list.indexOf(item) : list.push(item) - 1)
