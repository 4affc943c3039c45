/** Finds written steps that fit two runs with different pasts. It merges no runs, unlike the code that it tests. */
import type { RunStep } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { EntryPaths, hiddenStepsOf, type PathStep } from '../../../../server/engine/following/index.js'
import { StateSpace } from '../../../../server/engine/properties/index.js'
import { Model, Views, vectorsOf } from '../../../../server/engine/semantics/index.js'
import { Replay } from '../../../../server/engine/traces/writer.js'
import { summarizer } from '../random/properties.js'
import { type ProtocolSpec, protocolOf, traitsOf } from '../random/protocols.js'

export interface AmbiguousSteps {
  readonly steps: readonly RunStep[]
  /** Two of the runs that fit. If possible, they end in the same state. */
  readonly runs: readonly Trace[]
  /** Summaries of the states that only one of the two passes. */
  readonly apart: readonly string[]
}

interface Run {
  readonly start: number
  readonly path: readonly PathStep[]
}

const maxSteps = 5
/** A check follows all runs that fit, and a few vague steps can fit many thousands. */
const maxRuns = 40
/** Limit on the lists of steps that are tried. */
const maxTries = 150

const endOf = ({ start, path }: Run): number => path.at(-1)?.end ?? start

export function ambiguousSteps(spec: ProtocolSpec, choice: number): AmbiguousSteps | undefined {
  const protocol = protocolOf({ ...spec, properties: [] })
  return pure(() => {
    const model = new Model(protocol, undefined, undefined, true)
    const space = new StateSpace(model)
    const paths = new EntryPaths(space, model, hiddenStepsOf(model, [], []), false, maxRuns)
    const summariesOf = summariser(space, spec)
    const apartIn = (pair: readonly Run[]) => {
      const [one, other] = pair.map(summariesOf) as [string[], string[]]
      return [...new Set([...one, ...other])].filter((summary) => one.includes(summary) !== other.includes(summary))
    }
    const vague = vagueSteps(model, choice)
    const tried = [{ steps: [] as RunStep[], runs: space.initial.map((start): Run => ({ start, path: [] })) }]
    let found: { steps: RunStep[]; pair: Run[] } | undefined
    for (let next = 0; next < Math.min(tried.length, maxTries); next++) {
      const { steps, runs } = tried[next]!
      const pairs = runs.flatMap((one, index) => runs.slice(0, index).map((other) => [other, one]))
      const different = steps.length > 0 ? pairs.filter((pair) => apartIn(pair).length > 0) : []
      const meeting = different.find(([one, other]) => endOf(one!) === endOf(other!))
      if (different.length > 0) found = { steps, pair: meeting ?? different[0]! }
      if (meeting) break
      for (const step of steps.length < maxSteps ? vague : []) {
        const longer = runs.flatMap((run) =>
          paths.all(endOf(run), step).map((path) => ({ ...run, path: [...run.path, ...path] })),
        )
        if (longer.length > 0 && longer.length <= maxRuns) tried.push({ steps: [...steps, step], runs: longer })
      }
    }
    return (
      found && { steps: found.steps, runs: found.pair.map((run) => traceOf(space, run)), apart: apartIn(found.pair) }
    )
  })
}

/** Steps that say as little as possible, in an order that depends on the choice. */
function vagueSteps({ nodes }: Model, choice: number): RunStep[] {
  const all = [...nodes.flatMap(({ id }) => [{ at: id }, { crash: id }, { restart: id }]), { tick: true }] as RunStep[]
  return [...all.slice(choice % all.length), ...all.slice(0, choice % all.length)]
}

function summariser(space: StateSpace, spec: ProtocolSpec): (run: Run) => string[] {
  const views = new Views(space.model)
  const summaryOf = summarizer(traitsOf(spec))
  const known: string[] = []
  const summaryAt = (state: number) => {
    const { locals, network } = vectorsOf(space, state)
    return summaryOf(views.of(locals, network) as never)
  }
  return ({ start, path }) => [start, ...path.map(({ end }) => end)].map((state) => (known[state] ??= summaryAt(state)))
}

function traceOf(space: StateSpace, { start, path }: Run): Trace {
  const replay = new Replay(space, '')
  const initial = replay.initial(start)
  const steps = path.map(({ action }, index) => replay.step(path[index - 1]?.end ?? start, action))
  return { purpose: 'witness', property: '', text: '', shortest: false, nodes: [], initial, steps }
}
