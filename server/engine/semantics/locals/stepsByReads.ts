/**
 * Reuses steps across local states. A step mostly reads a small part of a large context, and does the same in each
 * context that has the same values there. So the steps of a machine that changes its context in place run on drafts,
 * which record the reads, and are kept in a decision tree over their reads and choices.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import { addDeeply } from '../../confinement/values/inPlace/copies.js'
import { Reads } from '../../confinement/values/inPlace/drafts.js'
import { type Patch, patchBetween } from '../../confinement/values/inPlace/patches.js'
import { Place, type Read } from '../../confinement/values/inPlace/places.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { running } from '../../confinement/values/running.js'
import { type Choice, Tape } from '../choices/tape.js'
import { beyondContext } from '../machine/snapshotKey.js'
import type { LocalState } from './localStateTable.js'
import type { StepMaker } from './stepMaker.js'
import { Step } from './steps.js'

/** Each reuse of a transition's steps pays for keeping one more, so steps that read too much cannot fill the memory. */
interface Credit {
  steps: number
}

const firstCredit = 1000

class KeptStep {
  /** @param patch what the step does to the context */
  constructor(
    readonly step: Step,
    readonly patch: Patch | undefined,
    readonly credit: Credit,
  ) {}
}

/** A choice counts as a read of the tape. */
class Choosing {
  /** @param place number of earlier choices in the step */
  constructor(
    readonly choice: Choice,
    readonly place: number,
  ) {}

  /** If the tape refuses the choice, the step is taken, so that the error names the step. */
  indexOn(tape: Tape | undefined): number | undefined {
    return tape && unlessThrown(() => tape.indexAt(this.place, this.choice), ImpureError)
  }
}

const resultOf = (read: Read | Choosing, context: object, tape: Tape | undefined): unknown =>
  read instanceof Choosing ? read.indexOn(tape) : read.resultIn(context)

type Tree = Branch | KeptStep

/** Most branches have one result, which needs no Map. */
class Branch {
  #others: Map<unknown, Tree> | undefined

  constructor(
    readonly read: Read | Choosing,
    readonly result: unknown,
    readonly first: Tree,
  ) {}

  after(context: object, tape: Tape | undefined): Tree | undefined {
    const result = resultOf(this.read, context, tape)
    return Object.is(result, this.result) ? this.first : this.#others?.get(result)
  }

  add(result: unknown, tree: Tree): void {
    this.#others ??= new Map()
    this.#others.set(result, tree)
  }
}

interface Recording {
  readonly reads: Reads<Choosing>
  /** By their places. */
  readonly choices: readonly Choosing[]
  readonly tape: Tape | undefined
}

export class StepsByReads {
  /** Estimate of the trees' size. */
  bytes = 0
  /** By shape and node, and then by the cause of the step. */
  readonly #trees: Map<number, Tree>[] = []
  readonly #root = new Place()
  readonly #credits = new Map<AnyTransition | undefined, Credit>()

  constructor(readonly maker: StepMaker) {}

  /** Does the context of a local state reach its steps only as the argument of the user's functions? */
  serves(local: number): boolean {
    const { all, nodes, values } = this.maker
    const { stepper, storage, breaksOff, kind } = nodes[all[local].node]
    // While the identities of objects are tracked, that must see every step.
    if (!stepper.mayRunOnDrafts || values.newObjects || kind.isGenerated || storage || breaksOff) return false
    return isOnlyContext(all[local])
  }

  /**
   * @param cause is the same for equal events
   * @param tape makes the choices. Without it, only a step that makes none is found.
   */
  reused(local: number, cause: number, tape?: Tape): Step | undefined {
    const { all, table, values, runs } = this.maker
    const { node, context, shape } = all[local]
    let tree = this.#trees[this.#indexOf(all[local])]?.get(cause)
    while (tree instanceof Branch) tree = tree.after(context, tape)
    if (!tree) return undefined
    const { step, patch, credit } = tree
    credit.steps++
    runs.skip(1)
    if (!patch && all[step.next].shape === shape) return new Step(local, step.effects)
    const after = patch ? patch.appliedTo(context, values) : values.of(context)
    return new Step(table.withContext(step.next, node, after), step.effects)
  }

  /** One outcome of a step. If it is not known, it is taken on drafts and kept. @param take may be called twice */
  outcome(local: number, cause: number, take: () => Step): Step {
    const tape = running.chooser instanceof Tape ? running.chooser : undefined
    const known = tape && this.reused(local, cause, tape)
    if (known) return known
    const state = this.maker.all[local]
    const inPlace = this.maker.nodes[state.node].stepper.inPlace!
    const reads = new Reads<Choosing>(state.context, this.#root)
    const choices: Choosing[] = []
    tape?.listen((options, place) => {
      // A trace shows the options, so they count as read.
      if (options.some((option) => typeof option === 'object')) addDeeply(new Set(), options)
      reads.add((choices[place] ??= new Choosing(tape.choices[place], place)))
    })
    try {
      const step = inPlace.onDrafts(reads, take)
      if (inPlace.kept.size === 0 && this.serves(local)) this.#keep(state, cause, step, { reads, choices, tape })
      return step
    } catch (error) {
      if (!reads.needsCopies) throw error
      inPlace.needsCopies = true
      tape?.reopen()
      return take()
    }
  }

  #indexOf({ shape, node }: LocalState): number {
    return shape.number * this.maker.nodes.length + node
  }

  #keep(state: LocalState, cause: number, step: Step, { reads, choices, tape }: Recording): void {
    const after = this.maker.all[step.next]
    const credit = getOrMake(this.#credits, step.transitions[0], () => ({ steps: firstCredit }))
    // A step that has not got a draft has not run the machine, and may have used the context in another way.
    if (credit.steps === 0 || !isOnlyContext(after) || !reads.has(this.#root) || reads.has(this.#root.whole)) return
    const { context } = state
    const trees = (this.#trees[this.#indexOf(state)] ??= new Map())
    let rest: Tree = new KeptStep(step, patchBetween(this.#root, after.context, reads), credit)
    let last: Branch | undefined
    // A step reads in a fixed order, so the tree has made its first reads. Any others there do no harm.
    for (let tree: Tree | undefined = trees.get(cause); tree; tree = last.after(context, tape)) {
      if (tree instanceof KeptStep || (tree.read instanceof Choosing && tree.read.place >= choices.length)) return
      reads.delete(tree.read instanceof Choosing ? choices[tree.read.place] : tree.read)
      last = tree
    }
    for (const read of [...reads].reverse()) rest = new Branch(read, resultOf(read, context, tape), rest)
    if (last) last.add(resultOf(last.read, context, tape), rest)
    else trees.set(cause, rest)
    credit.steps--
    this.bytes += 300 + 60 * reads.size
  }
}

/** Aliases, children and versions of durable keys depend on parts of a context that a step has not read. */
const isOnlyContext = ({ chart, survivors }: LocalState): boolean =>
  chart !== undefined && survivors === undefined && beyondContext(chart) === undefined
