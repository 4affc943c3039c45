import { unlessThrown } from '../../common/util/errors.js'
import { runOnProxies } from '../../engine/confinement/index.js'
import { type Finding, propertiesOf } from '../../engine/properties/index.js'
import { NumberedPairs, NumberedTexts } from '../../engine/search/reductions/numbered.js'
import { ReductionRefused } from '../../engine/search/reductions/refusal.js'
import {
  contextIdentity,
  type InnerNodeView,
  type Model,
  type NodeFact,
  routeNode,
  Views,
  watchMessages,
  watchNode,
  wholeContext,
  withNodes,
} from '../../engine/semantics/index.js'

export interface NamedPredicate {
  readonly name: string
  readonly predicate: (state: object) => unknown
}

/** An action's effect: its node's local state before and after, and whether the messages in flight change. */
export interface ActionEffect {
  readonly before: number
  readonly after: number
  readonly messages: boolean
}

/** Reads of one predicate that are recorded, but take effect only at the next call of `applyNewReads`. */
interface NewReads {
  /** Facts read from nodes, keyed by role and fact id. */
  readonly ofNodes: Map<string, { readonly role: string; readonly fact: NodeFact }>
  ofMessages: boolean
}

/** The size in bytes at which the cache of already evaluated states is cleared. */
const maxCacheBytes = 1 << 24
/** After each new read, this many evaluations also test whether a predicate compares whole contexts with `===`. */
const maxIdentityProbes = 1000

export class PropertyReads {
  readonly #views: Views
  /** By role and fact id, the facts about nodes that the predicates have read. */
  readonly #factsRead = new Map<string, Map<string, NodeFact>>()
  #haveReadMessages = false
  /** The reads not yet applied, for each predicate that is still tracked. */
  readonly #newReads: Map<NamedPredicate, NewReads>
  /** Signature of each local state: an id for the values that the predicates read in it. */
  #signatures: (number | undefined)[] = []
  readonly #signatureIds = new NumberedTexts()
  /** Assigns an id to each tuple of the nodes' signatures. A tuple is *covered* if the predicates read nothing new. */
  #signatureTupleIds = new NumberedPairs()
  readonly #coveredTupleIds = new Set<number>()
  /** Whether the current evaluation has read no new fact and no messages, so that it need not be repeated. */
  #isEvaluationCacheable = false
  #hasNewRead = false
  #identityProbeCount = 0

  private constructor(
    readonly model: Model,
    readonly predicates: readonly NamedPredicate[],
  ) {
    this.#views = new Views(model)
    for (const { role } of model.nodes) this.#factsRead.set(role, new Map())
    this.#newReads = new Map(predicates.map((each) => [each, { ofNodes: new Map(), ofMessages: false }]))
  }

  /** Tracks what the properties read. @throws ReductionRefused if the reduction would not preserve a verdict */
  static ofProperties(model: Model): PropertyReads {
    const predicates = propertiesOf(model.protocol).flatMap(([name, property]): NamedPredicate[] => {
      switch (property.decidedBy) {
        case 'state':
          return [{ name, predicate: property.predicate as NamedPredicate['predicate'] }]
        case 'deadlock':
          return []
        case 'observations':
          // Ample sets preserve the order of observations, but `causally` also observes every message.
          return property.judges === 'pairs' ? refuse(name, 'follows every message, so no step is invisible to it') : []
        default:
          return refuse(name, 'is about single steps, and in another order the steps are different')
      }
    })
    return new PropertyReads(model, predicates)
  }

  /** Tracks what the protocol's `within` predicate reads. */
  static ofBound(model: Model): PropertyReads {
    const { within } = model.protocol
    return new PropertyReads(
      model,
      within ? [{ name: 'within', predicate: within as NamedPredicate['predicate'] }] : [],
    )
  }

  /**
   * Whether there is any predicate. Deadlock properties are not included: they only concern states without successors.
   */
  get hasPredicates(): boolean {
    return this.predicates.length > 0
  }

  /**
   * Applies the reads recorded since the last call. Deferring them makes results independent of the order of states.
   *
   * @param findings the search's findings. Reads of a decided property are no longer tracked.
   * @returns `true` if any read is new
   */
  applyNewReads(findings: readonly Finding[]): boolean {
    let grew = false
    for (const [named, { ofNodes, ofMessages }] of this.#newReads) {
      if (findings.some(({ property }) => property === named.name)) this.#newReads.delete(named)
      else {
        grew ||= ofNodes.size > 0 || (ofMessages && !this.#haveReadMessages)
        this.#haveReadMessages ||= ofMessages
        for (const { role, fact } of ofNodes.values()) this.#factsRead.get(role)?.set(fact.id, fact)
        ofNodes.clear()
      }
    }
    if (grew) {
      this.#signatures = []
      this.#identityProbeCount = 0
      this.#clearTupleCache()
    }
    return grew
  }

  /** Evaluates the predicates in a state and records their reads. @returns `true` if any read is new */
  note(configuration: Int32Array, network: Int32Array): boolean {
    if (this.#newReads.size === 0) return false
    const combination = this.#signatureTupleIdOf(configuration)
    if (this.#coveredTupleIds.has(combination)) return false
    this.#hasNewRead = false
    this.#isEvaluationCacheable = true
    const isProbed = this.#identityProbeCount++ < maxIdentityProbes
    for (const [{ name, predicate }, reads] of this.#newReads) {
      const view = this.#views.of(configuration, network)
      if (isProbed && comparesContexts(predicate, view)) {
        throw new ReductionRefused(
          'partialOrder',
          `"${name}" compares whole contexts by identity, which hides what it reads. Compare their fields.`,
        )
      }
      // Ignore errors: the search evaluates the same state, and reports them.
      unlessThrown(() => runOnProxies(() => predicate(this.#withReadTracking(view, reads))))
    }
    if (this.#isEvaluationCacheable) this.#coveredTupleIds.add(combination)
    return this.#hasNewRead
  }

  #signatureTupleIdOf(configuration: Int32Array): number {
    if (this.#signatureTupleIds.bytes > maxCacheBytes) this.#clearTupleCache()
    let number = -1
    for (let node = 0; node < this.model.nodes.length; node++) {
      number = this.#signatureTupleIds.of(number + 1, this.#signatureOf(configuration[node]))
    }
    return number
  }

  #clearTupleCache(): void {
    this.#signatureTupleIds = new NumberedPairs()
    this.#coveredTupleIds.clear()
  }

  /** Whether an action's effect is invisible to all predicates, judging by their reads so far. */
  isBlindTo({ before, after, messages }: ActionEffect): boolean {
    if (messages && this.#haveReadMessages) return false
    return before === after || this.#signatureOf(before) === this.#signatureOf(after)
  }

  #signatureOf(local: number): number {
    this.#signatures[local] ??= this.#signatureIds.of(this.#makeSignature(local))
    return this.#signatures[local]
  }

  #makeSignature(local: number): string {
    const view = this.#views.node(local)
    const { role } = this.model.nodes[this.model.localStates.all[local].node]
    return [...this.#factsRead.get(role)!.values()].map((fact) => this.model.values.of(fact.dataIn(view)).name).join()
  }

  #withReadTracking(view: object, reads: NewReads): object {
    const watched = (node: InnerNodeView, role: string) =>
      watchNode(
        () => node,
        ({ withoutGuards: fact }) => {
          if (this.#factsRead.get(role)?.has(fact.id) !== false) return
          this.#isEvaluationCacheable = false
          this.#hasNewRead ||= !reads.ofNodes.has(`${role} ${fact.id}`)
          reads.ofNodes.set(`${role} ${fact.id}`, { role, fact })
        },
      )
    return watchMessages(withNodes(view, watched), () => {
      // Do not cache this evaluation: with other messages in flight, the predicate may read other facts.
      this.#isEvaluationCacheable = false
      this.#hasNewRead ||= !reads.ofMessages
      reads.ofMessages = true
    })
  }
}

/**
 * Detects a predicate that compares two contexts with `===`. Equal contexts are interned to one object, so such a
 * comparison depends on all their fields, unseen by any proxy. The test replaces all contexts that the predicate
 * fetches but never reads by one object, and checks whether the predicate's reads or result change.
 */
function comparesContexts(predicate: NamedPredicate['predicate'], state: object): boolean {
  const { reads, unread } = probe(predicate, state, new Set())
  return unread.size > 1 && probe(predicate, state, unread).reads !== reads
}

/** Runs a predicate and logs its reads. @param merged ids of the nodes that share one empty context */
function probe(predicate: NamedPredicate['predicate'], state: object, merged: ReadonlySet<string>) {
  const empty = {}
  const taken = new Set<string>()
  const read = new Set<string>()
  let reads = ''
  const watch = (node: InnerNodeView) => {
    const report = (fact: NodeFact) => {
      reads += `${node.id} ${fact.id},`
      if (fact.kind === 'key' || fact === wholeContext) read.add(node.id)
    }
    const watched = watchNode(() => node, report)
    return routeNode(node, (fact) => {
      if (fact !== contextIdentity) return fact.valueIn(watched)
      report(fact)
      taken.add(node.id)
      return merged.has(node.id) ? empty : watched.context
    })
  }
  try {
    const result = Boolean(runOnProxies(() => predicate(withNodes(state, watch))))
    reads += result
  } catch {
    // Ignore errors: the search evaluates the same state, and reports them.
  }
  return { reads, unread: new Set([...taken].filter((id) => !read.has(id))) }
}

function refuse(name: string, reason: string): never {
  throw new ReductionRefused(
    'partialOrder',
    `"${name}" ${reason}. Check it separately without this reduction, with \`only\`.`,
  )
}
