/** Chooses who takes the product's steps: XState with the fast path, or the compiled chart alone. */
import { withCleanup } from '../../../protocols/model/cleanups.js'
import { workDone } from '../../../server/common/wire/workDone.js'
import { FastPath } from '../../../server/engine/semantics/locals/fastPath.js'
import { Chart, type Microstep } from '../../../server/engine/semantics/machine/chart/chart.js'
import { Macrosteps } from '../../../server/engine/semantics/machine/chart/macrosteps.js'

const never = Number.POSITIVE_INFINITY

function stepping<T>(compilesAfter: number, followsAfter: number, work: () => T): T {
  const before = [Macrosteps.compilesAfter, FastPath.start] as const
  Macrosteps.compilesAfter = compilesAfter
  FastPath.start = { steps: followsAfter, credit: never }
  return withCleanup(work, () => {
    ;[Macrosteps.compilesAfter, FastPath.start] = before
  })
}

/** The runs are too short to get as far as a check that follows code paths, so it does that from the start. */
export const byXState = <T>(work: () => T): T => stepping(never, 0, work)

/** @param note gets what each compiled step has shown, and `code path` if the fast path has hidden one */
export function byChart<T>(work: () => T, note: (feature: string) => void = () => {}): T {
  const [{ take }, { on, always }] = [Macrosteps.prototype, Chart.prototype]
  const { codePaths } = workDone
  const known = new Set<Microstep>()
  let events = 0
  const noted = (microstep: Microstep, cause: string) => {
    if (microstep.transitions.length === 0) return microstep
    for (const feature of [cause, ...featuresOf(microstep)]) note(feature)
    if (known.has(microstep)) note('known microstep')
    known.add(microstep)
    return microstep
  }
  Macrosteps.prototype.take = function (...args) {
    events = 0
    const after = take.apply(this, args)
    if (Object.values(after.children).some((child) => !Object.values(args[1].children).includes(child))) note('spawn')
    return after
  }
  Chart.prototype.on = function (...args) {
    return noted(on.apply(this, args), events++ > 0 ? 'raise' : 'event')
  }
  Chart.prototype.always = function (...args) {
    return noted(always.apply(this, args), 'always')
  }
  return withCleanup(
    () => stepping(0, never, work),
    () => {
      Macrosteps.prototype.take = take
      Object.assign(Chart.prototype, { on, always })
      if (workDone.codePaths > codePaths) note('code path')
    },
  )
}

/** The types of the states that a microstep aims at or ends in. */
const featuresOf = ({ transitions, to }: Microstep): string[] =>
  [...transitions.flatMap(({ target }) => target ?? []), ...to.snapshot._nodes].flatMap(({ type, path }) =>
    path.length > 1 ? [type, 'nested'] : [type],
  )
