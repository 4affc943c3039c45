/** What the manual says of `asIfSerial()`, by plain execution. */
import {
  type Data,
  execute,
  initialData,
  operations,
  type Plan,
  type Request,
} from '../../../oracles/laws/random/serialRuns.js'

/** The data, and the answers that each run has had. */
interface World {
  readonly data: Data
  readonly answers: readonly (readonly number[])[]
  /** For each run that has begun, those that had ended by then. */
  readonly after: readonly (readonly number[] | null)[]
}

const failed = 'failed'

export function judge({ programs, runs, processes }: Plan): 'serial' | 'gives up' | 'race' | 'hang' {
  const all = [...runs.keys()]
  const progressOf = ({ answers }: World, run: number): IteratorResult<Request, unknown> => {
    const calls = execute(programs[runs[run]])
    try {
      return answers[run].reduce((_, answer) => calls.next(answer), calls.next())
    } catch {
      return { done: true, value: failed }
    }
  }
  const stepsOf = (world: World, run: number): World[] => {
    const progress = progressOf(world, run)
    if (progress.done || (progress.value[0] === 'lock' && world.data.isLocked)) return []
    const [name, ...args] = progress.value
    const data = { ...world.data }
    const answers: number[] = name === 'choose' ? [0, 1] : [Reflect.apply(operations[name], undefined, [data, ...args])]
    // A run may as well begin with its first call: the later it does, the fewer orders are left.
    const ended = all.filter((each) => processes === 'one' && progressOf(world, each).done)
    const after = world.after.with(run, world.after[run] ?? ended)
    return answers.map((answer) => ({ data, after, answers: world.answers.with(run, [...world.answers[run], answer]) }))
  }
  /** The worlds in which none of these runs can go on. */
  const endsOf = (from: World, moving: readonly number[]): World[] => {
    const seen = new Map([[JSON.stringify(from), from]])
    const ends: World[] = []
    for (const world of seen.values()) {
      const next = moving.flatMap((run) => stepsOf(world, run))
      if (next.length === 0) ends.push(world)
      for (const each of next) seen.set(JSON.stringify(each), each)
    }
    return ends
  }
  const textOf = (world: World, ended: readonly number[]) =>
    JSON.stringify([world.data, all.map((run) => (ended.includes(run) ? progressOf(world, run).value : 'left out'))])
  const formOf = (result: unknown) => (typeof result === 'number' ? 'a number' : result)

  const start: World = { data: initialData, answers: runs.map(() => []), after: runs.map(() => null) }
  /** The orders that lead to each outcome. */
  const serial = new Map<string, (readonly number[])[]>()
  const successes = programs.map(() => new Set<unknown>())
  const permute = (world: World, ended: readonly number[]): void => {
    serial.set(textOf(world, ended), [...(serial.get(textOf(world, ended)) ?? []), ended])
    for (const run of all.filter((each) => !ended.includes(each))) {
      for (const after of endsOf(world, [run])) {
        const { done, value } = progressOf(after, run)
        if (!done) continue
        if (value !== failed && JSON.stringify(after.data) !== JSON.stringify(world.data))
          successes[runs[run]].add(formOf(value))
        permute(after, [...ended, run])
      }
    }
  }
  permute(start, [])

  const ends = endsOf(start, all)
  if (ends.some((world) => all.some((run) => !progressOf(world, run).done))) return 'hang'
  const isSerial = (world: World, kept: readonly number[]) =>
    serial
      .get(textOf(world, kept))
      ?.some((order) => order.every((run, turn) => !order.slice(turn).some((late) => world.after[run]?.includes(late))))
  if (ends.every((world) => isSerial(world, all))) return 'serial'
  const subsets = all.reduce<number[][]>((some, run) => some.flatMap((each) => [each, [...each, run]]), [[]])
  const hasGivenUp = (world: World, run: number) => {
    const [{ value }, forms] = [progressOf(world, run), successes[runs[run]]]
    return value === failed || (value !== null && forms.size > 0 && !forms.has(formOf(value)))
  }
  const isExcused = (world: World) =>
    subsets.some((kept) => isSerial(world, kept) && all.every((run) => kept.includes(run) || hasGivenUp(world, run)))
  return ends.every(isExcused) ? 'gives up' : 'race'
}
