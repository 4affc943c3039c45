/** The keys and texts that the runs of a protocol have, or that its code could give them. */
import { types } from 'node:util'
import { isFunction, nodesIn } from '../../engine/code/functions.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { isObject } from '../../engine/code/objects.js'
import { type AnyNode, assignedBy, memberOf, nameOf } from '../../engine/code/syntax.js'
import { stateNodes } from '../../engine/confinement/index.js'
import { ActionKind, type Model, treeOf, visitReached } from '../../engine/semantics/index.js'
import { actingCodeOf, literalsAt } from './literals.js'

class Words {
  readonly keys = new Set<string>()
  /** The keys, without those that only a context itself has. */
  readonly parts = new Set<string>()
  readonly texts = new Set<string>()

  /** A text may be SQL, or the part of a template, so its words count as well. */
  addText(text: unknown): void {
    if (typeof text !== 'string' || this.texts.has(text)) return
    for (const each of [text, ...(text.match(/[\p{ID_Continue}$]+/gu) ?? [])]) this.texts.add(each)
  }

  addKeys(keys: readonly string[], areOfContext: boolean): void {
    for (const key of keys) this.keys.add(key)
    if (!areOfContext) for (const key of keys) this.parts.add(key)
  }
}

const statuses = ['active', 'done', 'error', 'stopped']

export class Vocabulary {
  #ofRuns: Words | undefined
  #ofCode: Words | undefined

  readonly states: readonly string[]

  constructor(readonly model: Model) {
    this.states = model.nodes.flatMap(({ stepper }) => stateNodes(stepper.machine.root).map(({ key }) => key))
  }

  has(kind: 'keys' | 'parts' | 'texts', word: string): boolean {
    return this.states.includes(word) || this.#hasData(kind, word)
  }

  isOnlyState(word: string): boolean {
    return this.states.includes(word) && !this.#hasData('texts', word)
  }

  /** The code is read only if no run has the word. */
  #hasData(kind: 'keys' | 'parts' | 'texts', word: string): boolean {
    return this.ofRuns[kind].has(word) || (this.#ofCode ??= wordsOfCode(this.model))[kind].has(word)
  }

  get ofRuns(): Words {
    return (this.#ofRuns ??= wordsOfRuns(this.model))
  }
}

function wordsOfRuns({ localStates, envelopes, nodes, coverage }: Model): Words {
  const words = new Words()
  // A set is iterated to its end while it grows.
  const values = new Set<unknown>([...Object.keys(ActionKind), ...statuses, ...coverage.emitted])
  for (const { id } of nodes) values.add(id)
  for (const { sent } of envelopes.all) values.add(sent)
  for (const { context, chart } of localStates.all) {
    values.add(context)
    for (const { ref, snapshot } of treeOf(chart)?.actors ?? [])
      values.add(ref.id).add(snapshot.context).add(snapshot.output)
  }
  const contexts = new Set<unknown>(localStates.all.map(({ context }) => context))
  for (const value of values) {
    words.addText(value)
    if (!isObject(value) || types.isProxy(value)) continue
    words.addKeys(Object.keys(value), contexts.has(value))
    const members = Object.values(Object.getOwnPropertyDescriptors(value)).map((each) => each.value)
    for (const part of value instanceof Map || value instanceof Set ? value : members) values.add(part)
  }
  return words
}

/** A compiler may number the name. */
export const isOfContext = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && /^context\d*$/.test(nameOf(node.object))

function wordsOfCode({ protocol: { nodes, inputs, faults }, localStates }: Model): Words {
  const words = new Words()
  const roots = Object.values(nodes).map(({ machine, input, actors, effects }) => {
    const invoked = stateNodes(machine.root).map(({ config }) =>
      [config.invoke ?? []].flat().map(({ src, input }) => [src, input]),
    )
    const own = [actingCodeOf(machine), machine.config.context, kindOf(machine).source]
    return [own, invoked, input, actors, effects]
  })
  const events = Object.values(inputs).flatMap((all) => all.map(({ when: _, ...input }) => input))
  const ofContexts = new Set(localStates.all.flatMap(({ context }) => Object.keys(context)))
  const fitsContext = (keys: string[]) => keys.every((key) => ofContexts.has(key))
  const addObject = (keys: string[]) => words.addKeys(keys, fitsContext(keys))
  visitReached([roots, events, faults], (vertex) => {
    const { value, parts, code } = vertex
    const isForeign = code.maker?.kind === 'host' || code.maker?.kind === 'package'
    for (const each of isForeign ? parts.map((part) => part.value) : literalsAt(vertex)) words.addText(each)
    if (!isFunction(value)) addObject(types.isProxy(value) || ArrayBuffer.isView(value) ? [] : Object.keys(value))
    else if (!isForeign)
      for (const node of nodesIn(value)) {
        if (node.type === 'ObjectExpression') addObject(node.properties.map(nameOf))
        for (const target of assignedBy(node)) words.addKeys([memberOf(target)], isOfContext(target))
      }
    return undefined
  })
  return words
}
