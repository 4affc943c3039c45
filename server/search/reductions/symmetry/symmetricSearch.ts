/**
 * Breadth-first search with {@link Symmetry} in plain TypeScript: for models that the core cannot search so, and to
 * compare the core with in tests.
 */

import type { Finding } from '../../../properties/index.js'
import {
  actionOf,
  type CodedAction,
  type Model,
  mixPair,
  type Step,
  type Successors,
  type VectorPair,
} from '../../../semantics/index.js'
import type { ReductionReport } from '../../../wire/report.js'
import type { Limits } from '../../limits.js'
import { PlainSearch } from '../../plainSearch.js'
import { RealRun } from '../realRun.js'
import { LikeActions } from './likeActions.js'
import { PlainOrbits } from './plainOrbits.js'
import { SymmetricNodes } from './symmetricNodes.js'
import { Symmetry } from './symmetry.js'

export class SymmetricSearch extends PlainSearch {
  override readonly reductions: ReductionReport
  protected readonly symmetry: Symmetry
  readonly #plain: PlainOrbits
  /**
   * For each orbit of {@link PlainOrbits}, three numbers: the configuration and the network of the representative, and
   * its `Canonical.alike`.
   */
  readonly #representatives: number[] = []
  readonly #actions: LikeActions
  /** `Canonical.alike` of each state. */
  readonly #alike: number[] = []
  /**
   * Is one of the actions that differ only in names enough? Not if step properties, `within` or a limit on messages
   * need each action.
   */
  readonly #oneOfLike: boolean
  /** Configuration, network and `Canonical.alike` of the current successor's representative. */
  #configuration = 0
  #network = 0
  #alikeThere = 0
  /**
   * Cache of fixed size. An entry has five numbers: configuration and network of a state, configuration and network of
   * its representative, and `Canonical.alike`. A new entry replaces the old one in its place.
   */
  readonly #remembered = new Int32Array(5 * remembered).fill(-1)
  /** Vectors of the state that is expanded. */
  readonly #before: VectorPair

  /** @throws ReductionRefused if the nodes of a role are not interchangeable */
  constructor(
    model: Model,
    successors: Successors,
    limits: Limits,
    complete: boolean,
    wanted: true | readonly string[],
  ) {
    const nodes = new SymmetricNodes(model, wanted)
    super(model, successors, limits, complete)
    this.symmetry = new Symmetry(nodes, successors)
    const { renaming, report } = this.symmetry
    this.reductions = { symmetry: report }
    this.#plain = new PlainOrbits(model, nodes, renaming)
    this.#before = {
      configuration: new Int32Array(this.successors.configuration.length),
      network: new Int32Array(this.successors.network.length),
    }
    this.#actions = new LikeActions(model, nodes, renaming)
    this.#oneOfLike = !this.judge.judgesSteps && model.protocol.within === undefined && limits.inFlight === undefined
    this.#beginWithRepresentatives()
  }

  /** Does nothing, because the constructor first has to prepare what finds representatives. */
  protected override begin(): void {}

  #beginWithRepresentatives(): void {
    const { configuration, network } = this.successors
    this.addInitialStates(
      (plain) => {
        this.symmetry.properties.compare(plain, this.successors)
        this.symmetry.canonical.of(configuration, network)
        configuration.set(this.symmetry.canonical.configuration)
        network.set(this.symmetry.canonical.network)
        return this.find() >= 0
      },
      () => {
        this.addInitial()
        this.#alike.push(this.symmetry.canonical.alike)
      },
    )
  }

  override get bytes(): number {
    return super.bytes + this.symmetry.bytes + this.#plain.bytes + 8 * this.#representatives.length
  }

  override runTo(finding: Finding) {
    return new RealRun(this, this.symmetry, this.deferredFault).to(finding)
  }

  protected override verifyStuck({ configuration, network }: VectorPair): void {
    this.symmetry.equivariance.verify(configuration, network)
  }

  protected override advance(to: number): void {
    const { configuration, network } = this.successors
    for (; this.cursor < to; this.cursor++) {
      this.load(this.cursor)
      this.#before.configuration.set(configuration)
      this.#before.network.set(network)
      this.symmetry.equivariance.verify(configuration, network)
      this.expandLoaded()
      if (this.stopped) return
    }
  }

  /** Expands the state at the cursor, which is in the vectors of `successors`. */
  protected expandLoaded(): void {
    this.#actions.of(this.#alike[this.cursor])
    this.successors.expand(this, this.#oneOfLike ? this.#actions.others : 0)
    if (!this.stopped && !this.successors.progress) this.judgeStuck(this.cursor)
  }

  override successor(kind: number, a: number, b: number, step?: Step): boolean {
    this.generated++
    if (step && step.observations !== 0) this.symmetry.observers.verify(this.#before.configuration, step.observations)
    if (this.#oneOfLike) {
      // Skipped actions count as generated, too.
      this.generated += this.#actions.likeOf(kind, a)
      if (this.#actions.isRepeated(kind, a)) return true
    }
    return this.reach(kind, a, b)
  }

  /** Adds the representative of the successor in the vectors of `successors`. @returns `false` if the search ends */
  protected reach(kind: number, a: number, b: number): boolean {
    const { states } = this
    this.#representative()
    const configuration = this.#configuration
    const network = this.#network
    const { configuration: locals, network: mailboxes } = this.symmetry.canonical
    const known = states.find(configuration, network) >= 0
    if (!known) {
      this.configurations.read(configuration, locals)
      this.networks.read(network, mailboxes)
      this.symmetry.properties.compare(configuration, this.symmetry.canonical)
    }
    if (!known && !this.judge.inside(configuration, locals, mailboxes)) {
      this.outside++
      return true
    }
    if (!this.isWithinLimits(known)) return !this.stopped
    const fresh = states.add(configuration, network, this.cursor)
    if (this.judge.judgesSteps) this.#judgeTransition({ kind, a, b })
    if (fresh) this.#alike.push(this.#alikeThere)
    if (fresh) this.judgeState(states.size - 1, configuration, network)
    return !this.stopped
  }

  /** Is the representative of the successor in the vectors of `successors` a state that is not expanded yet? */
  protected isOpen(): boolean {
    this.#representative()
    const state = this.states.find(this.#configuration, this.#network)
    return state < 0 || state > this.cursor
  }

  /**
   * Finds the representative of the successor in the vectors of `successors`. It is cached, because the same successors
   * occur many times.
   */
  #representative(): void {
    const { configuration, network, changedLocals, changedMailboxes } = this.successors
    const locals = this.configurations.internChanged(configuration, changedLocals)
    const mailboxes = this.networks.internChanged(network, changedMailboxes)
    const place = 5 * (mixPair(locals, mailboxes) & (remembered - 1))
    const known = this.#remembered
    if (known[place] === locals && known[place + 1] === mailboxes) {
      this.#configuration = known[place + 2]
      this.#network = known[place + 3]
      this.#alikeThere = known[place + 4]
      return
    }
    this.#representativeOf(configuration, network)
    known[place] = locals
    known[place + 1] = mailboxes
    known[place + 2] = this.#configuration
    known[place + 3] = this.#network
    known[place + 4] = this.#alikeThere
  }

  #representativeOf(configuration: Int32Array, network: Int32Array): void {
    const orbit = 3 * this.#plain.of(configuration, network)
    const known = this.#representatives
    if (orbit >= 0 && known[orbit] !== undefined) {
      this.#configuration = known[orbit]
      this.#network = known[orbit + 1]
      this.#alikeThere = known[orbit + 2]
      return
    }
    this.symmetry.canonical.of(configuration, network)
    this.#configuration = this.configurations.intern(this.symmetry.canonical.configuration)
    this.#network = this.networks.intern(this.symmetry.canonical.network)
    this.#alikeThere = this.symmetry.canonical.alike
    if (orbit < 0) return
    known[orbit] = this.#configuration
    known[orbit + 1] = this.#network
    known[orbit + 2] = this.#alikeThere
  }

  /** Judges the real transition, whose last state is the successor itself, not its representative. */
  #judgeTransition(action: CodedAction): void {
    const { successors } = this
    const before = this.#before
    this.symmetry.properties.compareStep(
      before,
      successors,
      actionOf(this.model, action, before.configuration[action.a]),
    )
    const after = this.configurations.intern(successors.configuration)
    this.judgeStep(this.cursor, action, after, this.networks.intern(successors.network))
  }
}

/** Number of entries in the cache of representatives. */
const remembered = 1 << 15
