/** Chooses who takes the product's steps: XState, or the compiled chart. */
import { withCleanup } from '../../../protocols/model/cleanups.js'
import { Identities } from '../../../server/engine/semantics/locals/identities.js'
import { Chart, type Microstep } from '../../../server/engine/semantics/machine/chart/chart.js'
import { Macrosteps } from '../../../server/engine/semantics/machine/chart/macrosteps.js'

const never = Number.POSITIVE_INFINITY

function stepping<T>(compilesAfter: number, work: () => T): T {
  const before = Macrosteps.compilesAfter
  Macrosteps.compilesAfter = compilesAfter
  return withCleanup(work, () => {
    Macrosteps.compilesAfter = before
  })
}

/** Lets steps run on drafts, and be reused, from the first one on. @returns the function that ends this */
export function reuseStepsAtOnce(): () => void {
  const { maxWatched } = Identities
  Identities.maxWatched = -1
  return () => {
    Identities.maxWatched = maxWatched
  }
}

export const byXState = <T>(work: () => T): T => stepping(never, work)

/** @param note gets what each compiled step has shown */
export function byChart<T>(work: () => T, note: (feature: string) => void = () => {}): T {
  const [{ take }, { on, always }] = [Macrosteps.prototype, Chart.prototype]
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
    () => stepping(0, work),
    () => {
      Macrosteps.prototype.take = take
      Object.assign(Chart.prototype, { on, always })
    },
  )
}

/** The types of the states that a microstep aims at or ends in. */
const featuresOf = ({ transitions, to }: Microstep): string[] =>
  [...transitions.flatMap(({ target }) => target ?? []), ...to.snapshot._nodes].flatMap(({ type, path }) =>
    path.length > 1 ? [type, 'nested'] : [type],
  )
