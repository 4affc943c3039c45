/**
 * Mistakes in a declaration that are certain. They are errors, unless a run decides the property: a counterexample or a
 * witness is real whatever else is wrong.
 */
import type { AnyStateMachine } from 'xstate'
import { idsByRole, type NodeId, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { propertyError } from '../../../protocols/model/refusal.js'
import { isOneList } from '../../../protocols/model/roles/oneOf.js'
import { nearest } from '../../../protocols/model/validation/nearest.js'
import type { CheckReport } from '../../common/report/report.js'
import { outsideWritesOf, readsOf } from '../../engine/code/effects/reader.js'
import type { AnyFunction } from '../../engine/code/functions.js'
import { consultedBy, stateNodes } from '../../engine/confinement/index.js'
import { type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import { monitorTags } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'
import { callbacksOf, isTestOrList } from './declared.js'

/** The candidates are sorted, because the order in which a search finds them depends on its threads. */
export const meantBy = (name: string, candidates: Iterable<string>): string | undefined =>
  nearest(name, [...candidates].sort())

export const suggestion = (meant: string | undefined): string => (meant ? ` Did you mean "${meant}"?` : '')

export class Slips {
  /** By property; `undefined` stands for `within`, `initially` and the conditions of inputs. */
  readonly #found = new Map<string | undefined, string>()

  constructor(readonly protocol: Protocol) {}

  /** @param text what follows the subject of the message */
  note(property: string | undefined, text: string): void {
    if (!this.#found.has(property)) this.#found.set(property, text)
  }

  /** @throws ProtocolError if a slip may be the reason why no run decides a property */
  refuse({ properties, assumed = [] }: CheckReport): void {
    const { protocol } = this
    const open = propertiesOf(protocol).filter(
      ([name]) => properties[name] && properties[name].verdict !== 'violated' && !properties[name].trace,
    )
    if (open.length === 0) return
    for (const [name, property] of open) {
      const text =
        this.#found.get(name) ??
        replacedSender(name, assumed) ??
        untaggedMonitor(property) ??
        missingReturn(property) ??
        sharedMemory(property, protocol)
      if (text) throw propertyError(name, ` ${text}`)
    }
    const ofBounds = this.#found.get(undefined)
    if (ofBounds) throw new ProtocolError(`In "${protocol.name}", \`within\`, \`initially\` or a \`when\` ${ofBounds}`)
    const role = roleWithListAsInput(protocol)
    if (role === undefined) return
    throw new ProtocolError(
      `In "${protocol.name}", \`oneOf\` has got one list, which is then the only input of ${role}. To start with any of its items, write \`oneOf(...list)\`. If the list is the input, leave out \`oneOf\`.`,
    )
  }
}

function replacedSender(name: string, assumed: NonNullable<CheckReport['assumed']>): string | undefined {
  const [type] = assumed.flatMap((each) =>
    each.kind === 'replacedSender' && each.role === `monitor "${name}"` ? each.names : [],
  )
  return (
    type &&
    `reads \`from\`, which is the id of the emitting node. That replaces the field \`from\` of "${type}". Give that field another name.`
  )
}

const untaggedMonitor = (property: KnownProperty): string | undefined =>
  property.kind === 'monitor' && !canFail(property.machine)
    ? "cannot fail, because no state of its monitor has the tag `violation`. Add `tags: 'violation'` to the bad state."
    : undefined

function canFail({ root }: AnyStateMachine): boolean {
  const tags = stateNodes(root).flatMap((node) => node.tags)
  const isMisspelt = tags.some((tag) => /^violat/i.test(tag))
  return tags.includes(monitorTags.violation) || (tags.includes(monitorTags.pending) && !isMisspelt)
}

function missingReturn(property: KnownProperty): string | undefined {
  const found = callbacksOf(property).find((each) => isTestOrList(each) && each.results.length === 0)
  return found && `gives \`${found.method}\` a callback that returns nothing. Add \`return\`, or remove the braces.`
}

const codeOf = (property: KnownProperty): AnyFunction[] =>
  'spec' in property && 'apply' in property.spec ? [property.spec.apply] : functionsOf(property).map(([, own]) => own)

/** What no property reads, such as a counter of calls, changes no verdict. */
function sharedMemory(property: KnownProperty, protocol: Protocol): string | undefined {
  const writes = codeOf(property).flatMap((each) => [...outsideWritesOf(each)])
  if (writes.length === 0) return undefined
  const readers = propertiesOf(protocol).flatMap(([, each]) => codeOf(each))
  const { state } = consultedBy(readers)
  // An object may have a counter beside the fields that are read.
  const { noticed, passed } = readsOf(readers)
  const isNoticed = writes.some((write) => noticed.has(write) || passed.has(write as object))
  const variable = isNoticed ? writes.map((write) => state.get(write)).find(Boolean) : undefined
  return (
    variable &&
    `changes \`${variable}\`, which all runs share: a check calls it for their states in no particular order. Keep the history in a node's context, or in a monitor.`
  )
}

function roleWithListAsInput(protocol: Protocol): string | undefined {
  const byRole = idsByRole(protocol)
  return Object.keys(protocol.nodes).find((role) => {
    const peersOf = (id: NodeId) => byRole[role].filter((other) => other !== id)
    return byRole[role].some((id) => isOneList(protocol.nodes[role].input?.(id, peersOf(id), byRole)))
  })
}
