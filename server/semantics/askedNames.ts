/** Notices when a function of the state asks for a state or a tag that the machine does not have, so that the answer is always no. */
import { pathToStateValue, type StateValue } from 'xstate'
import type { Protocol } from '../../protocols/model/index.js'
import { withDescendants } from '../../protocols/model/validation/machineNames.js'
import { nearest } from '../../protocols/model/validation/nearest.js'
import { getOrMake } from '../wire/collections.js'
import type { AnyStateNode } from './effects/stateNodes.js'
import { stateNodes } from './effects/stateNodes.js'
import { running } from './values/running.js'

export interface UnknownName {
  /** Name of the property or condition that has asked. */
  readonly by: string
  readonly kind: 'unknownState' | 'unknownTag'
  readonly name: string
  readonly meant?: string
}

/** The properties and conditions that have asked the machine of one role for one name. */
export class Question {
  readonly askers = new Set<string | undefined>()

  constructor(
    readonly kind: UnknownName['kind'],
    readonly name: string,
    readonly isKnown: boolean,
    readonly role: string | undefined,
  ) {}

  note(): void {
    this.askers.add(running.property)
  }
}

/** A {@link Question} as plain data. */
export type AskedName = Pick<Question, 'kind' | 'name' | 'isKnown' | 'role'> & { readonly askers: readonly string[] }

export class AskedNames {
  readonly #questions = new Map<string, Question>()
  /** By role. The machines of all children count as one more, `undefined`. */
  readonly #roots = new Map<string | undefined, readonly AnyStateNode[]>()

  constructor(roles: Protocol['nodes']) {
    for (const [role, { machine }] of Object.entries(roles)) this.#roots.set(role, [machine.root])
    const children = Object.values(roles).flatMap(({ machine }) => withDescendants(machine).slice(1))
    this.#roots.set(
      undefined,
      children.map(({ root }) => root),
    )
  }

  get #sorted(): Question[] {
    return [...this.#questions.keys()].sort().map((key) => this.#questions.get(key)!)
  }

  get all(): AskedName[] {
    return this.#sorted.map(({ askers, ...question }) => ({
      ...question,
      askers: [...askers].flatMap((by) => by ?? []),
    }))
  }

  /** Adds the questions that another model of the protocol has been asked. */
  learn(asked: readonly AskedName[]): void {
    for (const { role, kind, name, isKnown, askers } of asked) {
      const question = this.#question(role, kind, name, () => isKnown)
      for (const by of askers) question.askers.add(by)
    }
  }

  /** A function may ask the nodes of several roles for a state that only one of them has. */
  get unknown(): UnknownName[] {
    const all = this.#sorted
    const isExcused = ({ by, kind, name }: UnknownName) =>
      all.some((other) => other.isKnown && other.kind === kind && other.name === name && other.askers.has(by))
    return all
      .flatMap(({ askers, kind, name }) => [...askers].flatMap((by) => (by === undefined ? [] : { by, kind, name })))
      .filter((each) => !isExcused(each))
      .map((each) => this.#suggesting(each))
  }

  #suggesting(unknown: UnknownName): UnknownName {
    const states = [...this.#roots.values()].flat().flatMap(stateNodes)
    const names = states.flatMap(({ path, tags }) => (unknown.kind === 'unknownTag' ? tags : path.join('.') || []))
    const nested = names.find((name) => name.endsWith(`.${unknown.name}`))
    const meant = nested ?? nearest(unknown.name, names)
    return meant && meant !== unknown.name ? { ...unknown, meant } : unknown
  }

  /** The states for which a property has asked. */
  statesAskedBy(property: string): Question[] {
    return this.#sorted.filter(
      ({ kind, isKnown, askers }) => kind === 'unknownState' && isKnown && askers.has(property),
    )
  }

  state(role: string | undefined, value: StateValue): Question {
    const name = typeof value === 'string' ? value : JSON.stringify(value)
    return this.#question(role, 'unknownState', name, (root) => hasState(root, value))
  }

  tag(role: string | undefined, tag: string): Question {
    return this.#question(role, 'unknownTag', tag, (root) => stateNodes(root).some(({ tags }) => tags.includes(tag)))
  }

  #question(
    role: string | undefined,
    kind: UnknownName['kind'],
    name: string,
    has: (root: AnyStateNode) => boolean,
  ): Question {
    return getOrMake(
      this.#questions,
      `${kind} ${name} ${role}`,
      () => new Question(kind, name, this.#roots.get(role)!.some(has), role),
    )
  }
}

function hasState(node: AnyStateNode, value: StateValue | undefined): boolean {
  const has = (key: string) => Object.hasOwn(node.states, key)
  if (typeof value !== 'string')
    return Object.entries(value ?? {}).every(([key, inner]) => has(key) && hasState(node.states[key], inner))
  if (has(value) || has(value.replaceAll('\\.', '.'))) return true
  return value.includes('.') && hasState(node, pathToStateValue(value.split('.')))
}
