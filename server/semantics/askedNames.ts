/** Notices when a function of the state asks for a state or a tag that no machine has, so that the answer is always no. */
import { type AnyStateMachine, pathToStateValue, type StateValue } from 'xstate'
import { withDescendants } from '../../protocols/model/validation/machineNames.js'
import { stateNodes } from './coverage.js'
import type { AnyStateNode } from './machine/stateNode.js'
import { evaluatedName } from './values/evaluate.js'

export interface UnknownName {
  /** Name of the property or condition that has asked. */
  readonly by: string
  readonly kind: 'unknownState' | 'unknownTag'
  readonly name: string
}

export class AskedNames {
  readonly #unknown = new Map<string, UnknownName>()
  readonly #roots: readonly AnyStateNode[]
  readonly #tags: ReadonlySet<string>
  /** Most functions ask with a string, and in every state. */
  readonly #knownPaths = new Set<string>()

  /** @param machines those of all roles, because a function may ask several roles for a state of one of them */
  constructor(machines: readonly AnyStateMachine[]) {
    this.#roots = machines.flatMap(withDescendants).map(({ root }) => root)
    this.#tags = new Set(this.#roots.flatMap(stateNodes).flatMap(({ tags }) => tags))
  }

  get unknown(): UnknownName[] {
    return [...this.#unknown.keys()].sort().map((key) => this.#unknown.get(key)!)
  }

  /** Does some machine have this state? */
  isKnown(value: StateValue): boolean {
    return this.#roots.some((root) => hasState(root, value))
  }

  /** @returns `true` if some machine has the state */
  askState(value: StateValue): boolean {
    if (typeof value === 'string' && this.#knownPaths.has(value)) return true
    const isKnown = this.isKnown(value)
    if (!isKnown) this.#note('unknownState', typeof value === 'string' ? value : JSON.stringify(value))
    else if (typeof value === 'string') this.#knownPaths.add(value)
    return isKnown
  }

  askTag(tag: string): void {
    if (!this.#tags.has(tag)) this.#note('unknownTag', String(tag))
  }

  #note(kind: UnknownName['kind'], name: string): void {
    const by = evaluatedName()
    if (by !== undefined) this.#unknown.set(JSON.stringify([by, kind, name]), { by, kind, name })
  }
}

function hasState(node: AnyStateNode, value: StateValue | undefined): boolean {
  const has = (key: string) => Object.hasOwn(node.states, key)
  if (typeof value !== 'string')
    return Object.entries(value ?? {}).every(([key, inner]) => has(key) && hasState(node.states[key], inner))
  if (has(value) || has(value.replaceAll('\\.', '.'))) return true
  return value.includes('.') && hasState(node, pathToStateValue(value.split('.')))
}
