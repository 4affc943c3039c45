import { inTask, type SliceRunner, TimedOut } from '../../engine/confinement/index.js'
import type { Search } from '../../engine/search/search.js'
import { type Counters, coarsestTick } from '../../engine/semantics/index.js'
import { readsOnTicksOnly, TimeGrain } from './grain.js'
import { untakenBranchIn } from './untakenBranch.js'

/** The members of `SearchRunner` that probing for time constants needs. */
interface ProbeRunner {
  readonly search: Search
  complete(
    work: ReturnType<TimeGrain['probe']>,
    stage: () => undefined,
    isOver: undefined,
    run: SliceRunner,
  ): Promise<unknown>
}

/** Probes how the code uses counters and clocks, after a search. @returns the `ModelObservations` about clocks */
export async function probeNumbers(
  runner: ProbeRunner,
  open: readonly string[],
  knownGrain: number | undefined,
  speculate: SliceRunner,
) {
  const { search } = runner
  const { model } = search
  const { guess, gaps }: Partial<Counters> = model.protocol.growing ?? {}
  if (guess && !gaps?.hasCut) guess.untaken ??= await untakenBranchIn(search)
  if (!model.times || (knownGrain === undefined && (await inTask(() => readsOnTicksOnly(search, open)))))
    return undefined
  const { tick, timing } = model.clock!
  const declared = coarsestTick(model.protocol, timing)
  const grain = new TimeGrain(search, open, knownGrain ?? (declared > 0 && declared % tick === 0 ? declared : tick))
  const cut = tick > 1 && (await probeGrain(runner, grain, speculate))
  return { grain: cut ? 1 : grain.ms, isStrict: grain.isStrict, outlines: tick > 1 ? grain.untimedStates() : undefined }
}

/** @returns whether the probe was cut short, by a limit or because the user's code hangs with other times */
async function probeGrain(runner: ProbeRunner, grain: TimeGrain, speculate: SliceRunner): Promise<boolean> {
  try {
    return (await runner.complete(grain.probe(), () => undefined, undefined, speculate)) !== undefined
  } catch (error) {
    if (error instanceof TimedOut && error.isStuck) return true
    throw error
  }
}
